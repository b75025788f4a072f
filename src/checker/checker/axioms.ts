/**
 * What became of the axioms of theories in a model that satisfies them. The model is checked with its first configuration;
 * an axiom that this one leaves out, or that can't fail in it, with the first other one that can tell.
 */

import type { PropertyDeclaration, Unit } from "../../language/syntax/tree.ts";
import { couldFail, type Verdict } from "../counterexample/index.ts";
import { createMachine } from "../interpreter/index.ts";
import { checkModel } from "./check-model.ts";
import type { SearchRequest } from "./request.ts";
import { type Job, looksFor } from "./selection.ts";
import type { World } from "./world.ts";

/** What became of an axiom in one model. */
export type AxiomVerdict =
  | { readonly kind: "holds" }
  /** It holds, but no state could make it false: nothing was found out. */
  | { readonly kind: "trivial" }
  /** `expected`: the file expects this configuration to violate something. */
  | { readonly kind: "violated"; readonly steps?: number; readonly expected: boolean }
  /** The model says that it does not satisfy this one, and why. */
  | { readonly kind: "excepted"; readonly because: string }
  /** The model does not speak of it: `satisfies … only { … }`. */
  | { readonly kind: "unclaimed" }
  | { readonly kind: "undecided" };

export interface CheckedAxiom {
  readonly axiom: PropertyDeclaration;
  /** The configuration that tells. */
  readonly job: Job;
  readonly statistics: Verdict["statistics"];
  readonly verdict: AxiomVerdict;
}

/** `jobs`: configurations of one model; `worldOf`: where each is checked. Behind a violation, only `continue` decides the rest. */
export async function checkAxioms(
  jobs: readonly Job[],
  theories: readonly Unit[],
  request: Omit<SearchRequest, "deadlock">,
  worldOf: (job: Job) => World,
): Promise<readonly CheckedAxiom[]> {
  const [first, ...others] = [...jobs].sort((a, b) => Number(isDefault(b)) - Number(isDefault(a)));
  if (!first) return [];
  const results = new Map<Job, Verdict>();
  const verdictOf = async (job: Job): Promise<Verdict> => {
    const known = results.get(job);
    if (known) return known;
    const asked = { ...request, deadlock: looksFor("deadlock", job) };
    const verdict = await checkModel(createMachine(job.model), asked, worldOf(job));
    results.set(job, verdict);
    return verdict;
  };
  const checked: CheckedAxiom[] = [];
  for (const theory of theories) {
    for (const axiom of axiomsOf(theory)) {
      const { job, isTrivial } = telling(axiom.name.text, theory.name.text, [first, ...others]);
      const verdict = await verdictOf(job);
      const became = becameOf(theory.name.text, axiom.name.text, job, verdict, isTrivial);
      checked.push({ axiom, job, statistics: verdict.statistics, verdict: became });
    }
  }
  return checked;
}

export const axiomsOf = (theory: Unit): readonly PropertyDeclaration[] =>
  theory.declarations.filter((item): item is PropertyDeclaration => item.kind === "property");

const isDefault = ({ configuration }: Job): boolean => configuration.name === "default";

/** The first configuration in which the axiom could fail. `isTrivial`: it can't, as far as anybody knows, and in one for sure. */
function telling(axiom: string, theory: string, jobs: readonly [Job, ...Job[]]) {
  const looking = jobs.filter((job) => looksFor(axiom, job));
  let isTrivial = false;
  for (const job of looking) {
    const could = couldFail(job.model, axiom, theory);
    if (could) return { job, isTrivial: false };
    isTrivial ||= could === false;
  }
  return { job: looking[0] ?? jobs[0], isTrivial };
}

const isKnownToHold = (property: string, { properties }: Verdict): boolean =>
  properties.some(({ name, verdict }) => verdict === "holds" && (name === property || name.endsWith(`.${property}`)));

function becameOf(
  theory: string,
  axiom: string,
  { model, configuration }: Job,
  verdict: Verdict,
  isTrivial: boolean,
): AxiomVerdict {
  const exception = model.exceptions.find((item) => item.theory === theory && item.axiom === axiom);
  if (exception) return { kind: "excepted", because: exception.because };
  const properties = [...model.properties, ...model.behaviours.properties];
  if (!properties.some((item) => item.theory === theory && item.name === axiom)) return { kind: "unclaimed" };
  switch (verdict.properties.find(({ name }) => name === axiom)?.verdict) {
    case "holds":
      return { kind: isTrivial ? "trivial" : "holds" };
    case "violated": {
      const finding = verdict.findings.find((item) => "property" in item && item.property?.name === axiom);
      const steps = finding && "trace" in finding ? finding.trace?.steps.length : undefined;
      // An expectation that is out of date excuses nothing.
      const expected = configuration.outcomes.some(
        (one) => one.kind === "violates" && one.properties.some(({ text }) => !isKnownToHold(text, verdict)),
      );
      return { kind: "violated", expected, ...(steps === undefined ? {} : { steps }) };
    }
    default:
      return { kind: "undecided" };
  }
}
