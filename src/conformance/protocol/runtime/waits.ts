/** How long a timer runs: `after` of a step, a number, a range or the name of one, as milliseconds from and to. */
import { Complaint, dataText } from "./plain-data.ts";

export type Wait = readonly [from: number, to: number];

export function waitOf(after: unknown, waits: { readonly [name: string]: Wait } = {}): Wait {
  const wait = typeof after === "string" ? waits[after] : typeof after === "number" ? [after, after] : after;
  if (isWait(wait)) return wait;
  if (typeof after !== "string")
    throw new Complaint(`a timer has \`after: ${dataText(after, "`after`")}\`, which are no milliseconds`);
  const names = Object.keys(waits);
  throw new Complaint(
    `a timer runs for \`${after}\`, and \`waits\` does not say how long that is${names.length > 0 ? `: it has ${names.join(", ")}` : ""}`,
  );
}

const isWait = (wait: unknown): wait is Wait =>
  Array.isArray(wait) &&
  wait.length === 2 &&
  wait.every((end) => typeof end === "number" && end >= 0) &&
  wait[0] <= wait[1];
