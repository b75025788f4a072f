/**
 * Checks the axioms of theories in a model that claims to satisfy them. Each axiom is checked with the model's first
 * configuration. If that configuration skips the axiom or cannot violate it, the first configuration that could violate
 * it is used instead.
 */

import { positionAt } from "../../base/source/index.ts";
import { expectedViolations } from "../../language/ir/index.ts";
import type { PropertyDeclaration, Unit } from "../../language/syntax/tree.ts";
import { couldFail, type Verdict } from "../counterexample/index.ts";
import { createMachine } from "../interpreter/index.ts";
import { checkModel } from "./check-model.ts";
import type { CheckerEnvironment } from "./environment.ts";
import type { SearchRequest } from "./request.ts";
import { checksProperty, isListed, type Job } from "./selection.ts";

/** The verdict for one axiom in one model. */
export type AxiomVerdict =
  | { readonly kind: "holds" }
  /** The axiom holds trivially: no state could make it false, so the check proves nothing. */
  | { readonly kind: "trivial" }
  /**
   * `expected` is true if the file expects this configuration to violate the axiom, or else the properties `alongWith`.
   */
  | {
      readonly kind: "violated";
      readonly steps?: number;
      readonly expected: boolean;
      readonly alongWith?: readonly string[];
    }
  /** The model declares that it does not satisfy this axiom, and gives a reason. */
  | { readonly kind: "excepted"; readonly because: string }
  /** The model does not claim this axiom: it is not listed in `satisfies … only { … }`. */
  | { readonly kind: "unclaimed" }
  /** A step of the model fails, so the states behind it were not explored. */
  | { readonly kind: "error"; readonly rule: "assertion" | "model-error"; readonly message: string }
  | { readonly kind: "undecided" };

export interface CheckedAxiom {
  readonly axiom: PropertyDeclaration;
  /** The configuration that the axiom was checked with. */
  readonly job: Job;
  readonly statistics: Verdict["statistics"];
  readonly verdict: AxiomVerdict;
}

/**
 * Checks the axioms of `theories`. `jobs` are configurations of one model, and `environmentOf` gives the environment in
 * which each is checked. After a violation, the remaining axioms are decided only with `continue`.
 */
export async function checkAxioms(
  jobs: readonly Job[],
  theories: readonly Unit[],
  request: Omit<SearchRequest, "deadlock">,
  environmentOf: (job: Job) => CheckerEnvironment,
): Promise<readonly CheckedAxiom[]> {
  const [first, ...others] = [...jobs].sort((a, b) => Number(isDefault(b)) - Number(isDefault(a)));
  if (!first) return [];
  const results = new Map<Job, Verdict>();
  const verdictOf = async (job: Job): Promise<Verdict> => {
    const known = results.get(job);
    if (known) return known;
    const asked = { ...request, deadlock: checksProperty("deadlock", job) };
    const verdict = await checkModel(createMachine(job.model), asked, environmentOf(job));
    results.set(job, verdict);
    return verdict;
  };
  const checked: CheckedAxiom[] = [];
  for (const theory of theories) {
    for (const axiom of axiomsOf(theory)) {
      const { job, isTrivial } = pickConfiguration(axiom.name.text, theory.name.text, [first, ...others]);
      const verdict = await verdictOf(job);
      const axiomVerdict = axiomVerdictOf(theory.name.text, axiom.name.text, job, verdict, isTrivial, jobs);
      checked.push({ axiom, job, statistics: verdict.statistics, verdict: axiomVerdict });
    }
  }
  return checked;
}

export const axiomsOf = (theory: Unit): readonly PropertyDeclaration[] =>
  theory.declarations.filter((item): item is PropertyDeclaration => item.kind === "property");

const isDefault = ({ configuration }: Job): boolean => configuration.name === "default";

/**
 * Picks the first configuration in which the axiom could fail. `isTrivial` is true if none is known, and the axiom
 * provably cannot fail in at least one.
 */
function pickConfiguration(axiom: string, theory: string, jobs: readonly [Job, ...Job[]]) {
  const candidates = jobs.filter((job) => checksProperty(axiom, job));
  let isTrivial = false;
  for (const job of candidates) {
    const could = couldFail(job.model, axiom, theory);
    if (could) return { job, isTrivial: false };
    isTrivial ||= could === false;
  }
  return { job: candidates[0] ?? jobs[0], isTrivial };
}

/**
 * Returns the expected violations of `job` that also excuse one of `axiom`. Any axiom of the same theory does. Another
 * property does only if the model's claim is tested elsewhere: one of `jobs` must expect the axiom to hold.
 */
function excusesOf(theory: string, axiom: string, job: Job, verdict: Verdict, jobs: readonly Job[]): readonly string[] {
  const { model, configuration } = job;
  const isTestedElsewhere = jobs.some((one) => !expectedViolations(one.configuration) && checksProperty(axiom, one));
  // An out-of-date expectation excuses nothing.
  const holds = (name: string): boolean =>
    verdict.properties.some((one) => one.name === name && one.verdict === "holds");
  return [...model.properties, ...model.behaviours.properties]
    .filter((one) => one.theory === theory || isTestedElsewhere)
    .map(({ name }) => name)
    .filter((name) => isListed(name, expectedViolations(configuration) ?? []) && !holds(name));
}

function axiomVerdictOf(
  theory: string,
  axiom: string,
  job: Job,
  verdict: Verdict,
  isTrivial: boolean,
  jobs: readonly Job[],
): AxiomVerdict {
  const { model } = job;
  const exception = model.exceptions.find((item) => item.theory === theory && item.axiom === axiom);
  if (exception) return { kind: "excepted", because: exception.because };
  const properties = [...model.properties, ...model.behaviours.properties];
  if (!properties.some((item) => item.theory === theory && item.name === axiom)) return { kind: "unclaimed" };
  const found = verdict.properties.find(({ name }) => name === axiom)?.verdict;
  const excuses = excusesOf(theory, axiom, job, verdict, jobs);
  const expected = excuses.length > 0;
  const failure = verdict.findings.find((item) => item.kind === "error")?.failure;
  if (failure && (found !== "violated" || expected)) {
    const { source, start } = failure.span;
    const message = `${failure.message} (${source.path}:${positionAt(source, start).line})`;
    return { kind: "error", rule: failure.kind === "assertion" ? "assertion" : "model-error", message };
  }
  switch (found) {
    case "holds":
      return { kind: isTrivial ? "trivial" : "holds" };
    case "violated": {
      const finding = verdict.findings.find((item) => "property" in item && item.property?.name === axiom);
      const steps = finding && "trace" in finding ? finding.trace?.steps.length : undefined;
      return {
        kind: "violated",
        expected,
        ...(steps === undefined ? {} : { steps }),
        ...(expected && !excuses.includes(axiom) && { alongWith: excuses }),
      };
    }
    default:
      // An axiom that was not decided never counts as satisfied.
      return { kind: "undecided" };
  }
}
