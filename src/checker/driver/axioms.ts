/**
 * Checks the axioms of theories in a model that claims to satisfy them. Each axiom is checked with the model's first
 * configuration. If that configuration skips the axiom or cannot violate it, the first configuration that could violate
 * it is used instead.
 */

import { type Diagnostic, isAboutUnusedPart, positionAt } from "../../base/source/index.ts";
import { expectedViolations, markAccepted } from "../../language/ir/index.ts";
import type { PropertyDeclaration, Unit } from "../../language/syntax/tree.ts";
import { couldFail, type Verdict } from "../counterexample/index.ts";
import { createMachine } from "../interpreter/index.ts";
import type { JobResult } from "./job/job-result.ts";
import type { CheckerSupervisor } from "./request/environment.ts";
import type { JobRequest, SearchRequest } from "./request/request.ts";
import { checkModel } from "./search/check-model.ts";
import { checksProperty, type Job } from "./selection/selection.ts";
import { warningsAfterSearch } from "./warnings/search-warnings.ts";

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
  /** The model claims this axiom, but the `checks` clauses of the selected configurations leave it out. */
  | { readonly kind: "unchecked" }
  /** The axiom holds, although the configuration expects it to be violated. */
  | { readonly kind: "stale" }
  /** A step of the model fails, so the states behind it were not explored. */
  | { readonly kind: "error"; readonly rule: "assertion" | "model-error"; readonly message: string }
  | { readonly kind: "undecided" };

export interface CheckedAxiom {
  readonly axiom: PropertyDeclaration;
  /** The configuration that the axiom was checked with. */
  readonly job: Job;
  readonly statistics: Verdict["statistics"];
  readonly verdict: AxiomVerdict;
  /** The warnings about the text of the configuration, and about its vacuous axioms. */
  readonly warnings: readonly Diagnostic[];
}

type Search = Pick<JobResult, "verdict" | "warnings">;

/**
 * Checks the axioms of `theories`. `jobs` are configurations of one model, and `supervisorOf` gives the supervisor under
 * which each is checked. After a violation, the remaining axioms are decided only with `continue`.
 * `withAllProperties` returns a job with the properties that its selection has left out.
 */
export async function checkAxioms(
  jobs: readonly Job[],
  theories: readonly Unit[],
  request: Omit<SearchRequest, "deadlock"> & Pick<JobRequest, "compares">,
  supervisorOf: (job: Job) => CheckerSupervisor,
  withAllProperties: (job: Job) => Job | undefined,
): Promise<readonly CheckedAxiom[]> {
  const [first, ...others] = [...jobs].sort((a, b) => Number(isDefault(b)) - Number(isDefault(a)));
  if (!first) return [];
  const unrestricted = oncePerJob((job) => (job.wanted && withAllProperties(job)) || job);
  const search = oncePerJob(async (job): Promise<Search> => {
    const watch = supervisorOf(job);
    const machine = createMachine(job.model);
    const verdict = await checkModel(machine, { ...request, deadlock: checksProperty("deadlock", job) }, watch);
    const axioms = verdict.properties.filter(({ name }) => theories.some((one) => hasAxiom(job, one.name.text, name)));
    const ofAxioms = { ...job, wanted: axioms.map(({ name }) => name) };
    const { warnings } = await warningsAfterSearch(
      ofAxioms,
      machine,
      { ...verdict, properties: axioms },
      request,
      watch,
    );
    const relevant = warnings.filter((one) => job.warnings.includes(one) || concernsAxioms(one, job));
    return { verdict, warnings: markAccepted(relevant, job.program().ignoreComments) };
  });
  const checked: CheckedAxiom[] = [];
  for (const unit of theories) {
    for (const axiom of axiomsOf(unit)) {
      const [theory, name] = [unit.name.text, axiom.name.text];
      const [sound, ...more] = jobs.filter(
        (one) => !expectedViolations(one.configuration) && checksProperty(name, one),
      );
      const add = async (candidates: readonly [Job, ...Job[]]): Promise<CheckedAxiom> => {
        const { job, isTrivial } = pickConfiguration(name, theory, candidates);
        const { verdict: found, warnings } = await search(job);
        let verdict = axiomVerdictOf(theory, name, job, found, isTrivial, sound !== undefined);
        if (verdict.kind === "unclaimed" && hasAxiom(unrestricted(job), theory, name)) verdict = { kind: "unchecked" };
        const holds = verdict.kind === "holds" || verdict.kind === "trivial";
        if (holds && (job.isAsWritten || request.compares) && isStale(name, job, found)) verdict = { kind: "stale" };
        const result = { axiom, job, statistics: found.statistics, verdict, warnings };
        checked.push(result);
        return result;
      };
      const { job, verdict } = await add([first, ...others]);
      // A violation that only an unrelated property excuses leaves the claim to be tested in another configuration.
      const excuses = verdict.kind === "violated" ? verdict.alongWith : undefined;
      if (sound && excuses?.every((other) => !hasAxiom(job, theory, other))) await add([sound, ...more]);
    }
  }
  return checked;
}

/**
 * Unused parts of the model may be meant for its other configurations. It is also normal that an implication is vacuous in
 * one member of a family.
 */
const concernsAxioms = (warning: Diagnostic, { member }: Job): boolean =>
  !isAboutUnusedPart(warning) || (warning.rule === "empty-implication" && member.length === 0);

function oncePerJob<T>(compute: (job: Job) => T): (job: Job) => T {
  const known = new Map<Job, T>();
  return (job) => {
    if (!known.has(job)) known.set(job, compute(job));
    return known.get(job)!;
  };
}

const hasAxiom = ({ model }: Pick<Job, "model">, theory: string, axiom: string): boolean =>
  [...model.properties, ...model.behaviours.properties].some((one) => one.theory === theory && one.name === axiom);

const holdsIn = ({ properties }: Verdict, name: string): boolean =>
  properties.some((one) => one.name === name && one.verdict === "holds");

/** Whether an `expect violates` names the axiom, although every property that it names holds. */
const isStale = (axiom: string, { configuration }: Job, verdict: Verdict): boolean =>
  configuration.outcomes.some((one) => {
    const names = one.kind === "violates" ? one.properties.map(({ text }) => text) : [];
    return names.includes(axiom) && names.every((name) => holdsIn(verdict, name));
  });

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
 * Returns the expected violations of `job` that also excuse one of an axiom. Any axiom of its theory does. Another
 * property does only if the model's claim is tested in a configuration that expects the axiom to hold.
 */
function excusesOf(theory: string, job: Job, verdict: Verdict, isTestedElsewhere: boolean): readonly string[] {
  const { model, configuration } = job;
  // An out-of-date expectation excuses nothing.
  return [...model.properties, ...model.behaviours.properties]
    .filter((one) => one.theory === theory || isTestedElsewhere)
    .map(({ name }) => name)
    .filter((name) => (expectedViolations(configuration) ?? []).includes(name) && !holdsIn(verdict, name));
}

function axiomVerdictOf(
  theory: string,
  axiom: string,
  job: Job,
  verdict: Verdict,
  isTrivial: boolean,
  isTestedElsewhere: boolean,
): AxiomVerdict {
  const { model } = job;
  const exception = model.exceptions.find((item) => item.theory === theory && item.axiom === axiom);
  if (exception) return { kind: "excepted", because: exception.because };
  if (!hasAxiom(job, theory, axiom)) return { kind: "unclaimed" };
  const found = verdict.properties.find(({ name }) => name === axiom)?.verdict;
  const excuses = excusesOf(theory, job, verdict, isTestedElsewhere);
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
