/** Resolves a timer's `after` (a number, a range, or a name in `waits`) to a range of milliseconds. */
import { canonicalText, ImplementationError } from "./plain-data.ts";

export type Wait = readonly [from: number, to: number];

export function waitOf(after: unknown, waits: { readonly [name: string]: Wait } = {}): Wait {
  const wait = typeof after === "string" ? waits[after] : typeof after === "number" ? [after, after] : after;
  if (isWait(wait)) return wait;
  if (typeof after !== "string")
    throw new ImplementationError(
      `a timer has \`after: ${canonicalText(after, "`after`")}\`, which is not a duration in milliseconds`,
    );
  const names = Object.keys(waits);
  throw new ImplementationError(
    `a timer uses the delay \`${after}\`, which \`waits\` does not define${names.length > 0 ? `; it defines ${names.join(", ")}` : ""}`,
  );
}

const isWait = (wait: unknown): wait is Wait =>
  Array.isArray(wait) &&
  wait.length === 2 &&
  wait.every((end) => typeof end === "number" && end >= 0) &&
  wait[0] <= wait[1];
