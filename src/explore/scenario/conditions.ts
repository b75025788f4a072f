/** Interprets what the conditions return. A condition returns a Boolean, or else only asserts. */
import { inspect } from "node:util";
import { shorten } from "../../base/support/index.ts";
import { returnsValue } from "../../instrumentation/javascript/index.ts";
import type { Counterexample } from "../outcome/outcome.ts";
import { type Failure, failureFrom } from "../outcome/violations.ts";
import type { Settled } from "../stores/index.ts";
import type { ConditionName, Settings, WorldFunction } from "./options.ts";

export class Condition {
  readonly #kind: ConditionName;
  readonly #fn: WorldFunction;
  #onlyAsserts: boolean | undefined;

  constructor(kind: ConditionName, fn: WorldFunction) {
    this.#kind = kind;
    this.#fn = fn;
  }

  failureOf(settled: Settled): Failure | null {
    const kind = this.#kind;
    if (!settled.ok) return failureFrom(kind, settled.error);
    const { value } = settled;
    if (this.#passes(value)) return null;
    // Test runners rewrite imported names.
    const source = String(this.#fn)
      .replace(/\(0,\s*__vi\w+\.(\w+)\)|__vi\w+\.(\w+)/g, "$1$2")
      .replace(/\s+/g, " ");
    const rule =
      value === false
        ? ""
        : `\nA condition must return true or false, or else assert and return nothing.${remedyFor(value)}`;
    return { kind, message: `${kind} returned ${textOf(value)}${source.length > 200 ? "" : `: ${source}`}${rule}` };
  }

  /** `undefined` passes only from a function that returns no value at all, since `order && assert(…)` gives it too. */
  #passes(value: unknown): boolean {
    if (value !== undefined) return value === true || isAssertion(value);
    this.#onlyAsserts ??= !returnsValue(this.#fn);
    return this.#onlyAsserts;
  }
}

const textOf = (value: unknown): string =>
  value === "" ? '""' : shorten(inspect(value, { depth: 0, breakLength: Number.POSITIVE_INFINITY }), 60);

/** In Vitest and Chai, `({ db }) => expect(db.size).toBe(1)` returns the assertion, so that more can be chained. */
const isAssertion = (value: unknown): boolean =>
  /Assertion$/.test(Object.getPrototypeOf(Object(value))?.constructor?.name);

/** What to write if the condition was meant to assert. */
function remedyFor(value: unknown): string {
  if (value === undefined) return "\nTo assert, put the body in braces, without `return`: `(…) => { assert(…); }`.";
  const isOfAssertions = Array.isArray(value) && value.every((item) => item === undefined || isAssertion(item));
  return isOfAssertions ? "\nTo wait for several assertions, write `async (…) => { await Promise.all(…); }`." : "";
}

/** Correct code may fail `atUntil` if a fault leaves it no time. That is suspected in the last quarter of a run. */
export function lateFaultNotes({ violation, steps }: Counterexample, { until }: Settings): readonly string[] {
  const last = steps.findLast(
    ({ event }) =>
      ["crash", "fail", "outage", "resume"].includes(event.kind) || (event.kind === "time" && event.isLate),
  );
  if (violation.kind !== "atUntil" || !last || last.time < 0.75 * until) return [];
  return [
    `a fault lasts until ${last.time.toLocaleString("en")} ms, shortly before \`until\`; if the code only needs more time to recover, limit the faults with \`faultsUntil\` and \`maxPause\``,
  ];
}
