/** Interprets what the conditions return. Only `false` fails, but other falsy values were probably meant to. */
import { inspect } from "node:util";
import { returnsValue } from "../../instrumentation/javascript/index.ts";
import type { Counterexample } from "../outcome/outcome.ts";
import { type Failure, failureFrom } from "../outcome/violations.ts";
import { Restart, type Runtime } from "../runtime/index.ts";
import type { Settled } from "../stores/index.ts";
import { type ConditionName, conditionNames, type Settings, type WorldFunction } from "./options.ts";
import type { Learned } from "./search-plan.ts";

export class Condition {
  readonly #kind: ConditionName;
  readonly #fn: WorldFunction;
  readonly #isStrict: boolean;
  readonly #learned: Learned;
  readonly #runtime: Runtime;

  constructor(kind: ConditionName, fn: WorldFunction, isStrict: boolean, learned: Learned, runtime: Runtime) {
    this.#kind = kind;
    this.#fn = fn;
    this.#isStrict = isStrict;
    this.#learned = learned;
    this.#runtime = runtime;
  }

  failureOf(settled: Settled): Failure | null {
    const kind = this.#kind;
    if (!settled.ok) return failureFrom(kind, settled.error);
    const { value } = settled;
    const results = this.#learned.results[kind];
    if (value && value !== true) return null;
    const isNew = results.size < results.add(value).size;
    if (isNew && value === undefined && this.#isPredicate()) this.#learned.predicates.add(kind);
    // The states in which it has returned `undefined` have passed, and must fail now.
    if (this.#isStrict && isNew && value === true && results.has(undefined)) throw new Restart();
    if (value === true || (value !== false && !(this.#isStrict && isSuspect(value, kind, this.#learned)))) return null;
    // Test runners rewrite imported names.
    const source = String(this.#fn)
      .replace(/\(0,\s*__vi\w+\.(\w+)\)|__vi\w+\.(\w+)/g, "$1$2")
      .replace(/\s+/g, " ");
    return { kind, message: `${kind} returned ${textOf(value)}${source.length > 200 ? "" : `: ${source}`}` };
  }

  #isPredicate(): boolean {
    const reached = this.#runtime.outerScopes.flatMap(({ reachable }) => [...reachable.references.keys()]);
    const functions = reached.filter((value) => typeof value === "function");
    return returnsValue(this.#fn, (name) => functions.filter((fn) => fn.name === name));
  }
}

const textOf = (value: unknown): string => (value === "" ? '""' : inspect(value));

/** A condition that only asserts returns `undefined` in every state, and its text returns no value. */
const isSuspect = (value: unknown, kind: ConditionName, { results, predicates }: Learned): boolean =>
  value === undefined ? results[kind].has(true) || predicates.has(kind) : typeof value !== "boolean";

/** Correct code may fail `atUntil` if a fault leaves it no time. That is suspected in the last quarter of a run. */
export function lateFaultWarnings({ violation, steps }: Counterexample, { until }: Settings): readonly string[] {
  const last = steps.findLast(
    ({ event }) =>
      ["crash", "fail", "outage", "resume"].includes(event.kind) || (event.kind === "time" && event.isLate),
  );
  if (violation.kind !== "atUntil" || !last || last.time < 0.75 * until) return [];
  return [
    `a fault lasts until ${last.time.toLocaleString("en")} ms, shortly before \`until\`; if the code only needs more time to recover, limit the faults with \`faultsUntil\` and \`maxPause\``,
  ];
}

/** The warnings for a search without `strict`. */
export const conditionWarnings = (learned: Learned): readonly string[] =>
  conditionNames.flatMap((kind) =>
    [...learned.results[kind]]
      .filter((value) => isSuspect(value, kind, learned))
      .map((value) =>
        value === undefined && learned.results[kind].has(true)
          ? "true in some states and undefined in others"
          : textOf(value),
      )
      .map(
        (what) =>
          `\`${kind}\` returned ${what}, which passes, because only false fails; return a boolean, or set \`strict: true\``,
      ),
  );
