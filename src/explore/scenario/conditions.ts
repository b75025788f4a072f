/** Interprets what the conditions return. A condition returns a Boolean, or else only asserts. */
import { inspect } from "node:util";
import { shorten } from "../../base/support/index.ts";
import { returnsValue } from "../../instrumentation/javascript/index.ts";
import type { Counterexample } from "../outcome/outcome.ts";
import { type Failure, failureFrom } from "../outcome/violations.ts";
import { Restart, type Runtime } from "../runtime/index.ts";
import type { Settled } from "../stores/index.ts";
import type { ConditionName, Settings, WorldFunction } from "./options.ts";
import type { Learned } from "./search-plan.ts";

export class Condition {
  readonly #kind: ConditionName;
  readonly #fn: WorldFunction;
  readonly #learned: Learned;
  readonly #runtime: Runtime;

  constructor(kind: ConditionName, fn: WorldFunction, learned: Learned, runtime: Runtime) {
    this.#kind = kind;
    this.#fn = fn;
    this.#learned = learned;
    this.#runtime = runtime;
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

  #passes(value: unknown): boolean {
    const kind = this.#kind;
    const { predicates, silentConditions } = this.#learned;
    if (value === undefined) {
      if (!silentConditions.has(kind) && this.#isPredicate()) predicates.add(kind);
      silentConditions.add(kind);
      return !predicates.has(kind);
    }
    if (value !== true) return isAssertion(value);
    const hasPassedInSilence = silentConditions.has(kind) && !predicates.has(kind);
    predicates.add(kind);
    // The states in which it has returned `undefined` must fail now.
    if (hasPassedInSilence) throw new Restart();
    return true;
  }

  #isPredicate(): boolean {
    const reached = this.#runtime.outerScopes.flatMap(({ reachable }) => [...reachable.references.keys()]);
    const functions = reached.filter((value) => typeof value === "function");
    return returnsValue(this.#fn, (name) => functions.filter((fn) => fn.name === name));
  }
}

const textOf = (value: unknown): string =>
  value === "" ? '""' : shorten(inspect(value, { depth: 0, breakLength: Number.POSITIVE_INFINITY }), 60);

/** In Vitest and Chai, `({ db }) => expect(db.size).toBe(1)` returns the assertion, so that more can be chained. */
const isAssertion = (value: unknown): boolean =>
  /Assertion$/.test(Object.getPrototypeOf(Object(value))?.constructor?.name);

/** What to write if the condition was meant to assert. */
function remedyFor(value: unknown): string {
  if (value === undefined) return "\nTo assert only in some states, write `{ if (…) assert(…); }`.";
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
