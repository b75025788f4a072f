/** The client requests that lock-step uses for the model's abstract requests. */
import type { Invocation } from "./service.ts";

const kinds = ["cas", "get", "put"] as const;

/** The model's nth request. The first would return a different result if it were executed twice. */
export const invocation = (n: number): Invocation => ({
  client: `c${n}`,
  timestamp: 1,
  operation: { kind: kinds[(n - 1) % kinds.length]!, key: "x", value: n },
});
