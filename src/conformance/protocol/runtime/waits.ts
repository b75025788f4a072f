/** Resolves a timer's `after` (a number, a range, or a name in `waits`) to a range of milliseconds. */
import { canonicalText, ImplementationError, UncheckableError } from "./plain-data.ts";

export type Wait = readonly [from: number, to: number];

interface Waits {
  readonly [name: string]: Wait;
}

export function waitOf(after: unknown, waits?: Waits): Wait {
  const wait = resolved(after, waits);
  if (isWait(wait)) return wait;
  throw invalidDelay("a timer", after, waits);
}

export const isDelay = (after: unknown, waits?: Waits): boolean => isWait(resolved(after, waits));

/** The error for an `after` that is not a delay. `timer` describes the timer. */
export function invalidDelay(timer: string, after: unknown, waits: Waits = {}): ImplementationError {
  if (typeof after !== "string")
    return new ImplementationError(
      `${timer} has \`after: ${canonicalText(after, "`after`")}\`, which is not a duration in milliseconds`,
    );
  const names = Object.keys(waits);
  const problem = names.includes(after)
    ? "whose entry in `waits` is not a range of milliseconds, such as [150, 300]"
    : `which \`waits\` does not define${names.length > 0 ? `; it defines ${names.join(", ")}` : ""}`;
  return new UncheckableError(`${timer} uses the delay \`${after}\`, ${problem}`);
}

const resolved = (after: unknown, waits: Waits | undefined): unknown =>
  typeof after === "string" ? waits?.[after] : typeof after === "number" ? [after, after] : after;

const isWait = (wait: unknown): wait is Wait =>
  Array.isArray(wait) &&
  wait.length === 2 &&
  wait.every((end) => typeof end === "number" && end >= 0) &&
  wait[0] <= wait[1];
