/**
 * Tests the proved claims by short searches at other sizes than the default. These share nothing with the encoder. A
 * violation withdraws the proof. But the searches are shallow, and miss a wrong quorum in Raft or Paxos, so each
 * correction of the encoder needs a test of the induction alone.
 */
import type { Finding } from "../../checker/counterexample/index.ts";
import { isEvaluatorLimit } from "../../checker/interpreter/index.ts";
import { createGenerator } from "../../checker/search/index.ts";
import { allCodeIn, type Model } from "../../language/ir/index.ts";
import { type Induction, Instances, keyOf, provedIn } from "../induction/index.ts";
import type { ProofJob, Values } from "./job.ts";
import { claimedPartOf, claimOf, isFullNetwork, type Search, withLargerNetworks } from "./searches.ts";
import { ShortSearch } from "./short-search.ts";

/** A short search would not get far at a size beyond a larger constant. */
const maxConstant = 12;

/** The work for each size, in evaluated expressions. It grows with the cost of the proof. */
const workFor = ({ obligations }: Induction): number => 30_000 + 1000 * Math.min(obligations, 300);

/** The least size, some just above the default, and one beyond the model's small constants, as far as the proof covers them. */
export function otherSizesOf(model: Model): readonly Values[] {
  const instances = new Instances(model);
  const { defaults, counts } = instances;
  const names = [...defaults.keys()];
  // Neighbouring parameters grow by different amounts, since a claim may rest on their being equal.
  const grown = (turn: number) => (name: string) => defaults.get(name)! + 1 + ((names.indexOf(name) + turn) % 2);
  const beyond = Math.max(0, ...constantsOf(model).filter((value) => value > 2 && value <= maxConstant)) + 1;
  const targets = [
    () => 0,
    (name: string) => defaults.get(name)! + Number(counts.includes(name)),
    grown(0),
    grown(1),
    (name: string) => Math.max(grown(1)(name), beyond),
  ];
  const sizes = new Map(targets.map((target) => instances.closest(target)).map((one) => [keyOf(one), one]));
  sizes.delete(keyOf(defaults));
  return [...sizes.values()];
}

/** The sizes at which a temporal property or a deadlock is searched for, roughly smallest first. */
export function progressSizesOf(model: Model, isProved: boolean): readonly Values[] {
  const instances = new Instances(model);
  const sizes = [...otherSizesOf(model), ...(isProved ? [] : [...instances.small(), ...instances.large()])];
  const total = (values: Values) => [...values.values()].reduce((sum, value) => sum + value, 0);
  return [...new Map(sizes.map((one) => [keyOf(one), one])).values()].sort((a, b) => total(a) - total(b));
}

/** The numbers in code and claims, and the upper bounds of variables, that are the same at every size. */
function constantsOf({ actions, properties, variables, sizes, progress, terminal }: Model): readonly number[] {
  const code = allCodeIn([
    actions,
    properties.map(({ formula }) => formula),
    progress ? [...terminal, ...progress.properties.map(({ formula }) => formula)] : [],
    variables.map((one) => one.initial.value),
  ]);
  return [
    ...code.map((one) => one.kind === "literal" && !sizes!.ofLiteral(one) && one.value),
    ...variables.map(({ type }) => sizes!.boundsOf(type)?.high),
  ].filter((value) => typeof value === "number");
}

/** Searches breadth first, and then by random walks with larger networks. Undefined if it cannot visit a state. */
export function searchOtherSize(job: ProofJob, values: Values, induction: Induction, seed: number): Search | undefined {
  const instance = job.instantiate(values, true);
  if (!instance) return undefined;
  const model = claimedPartOf(instance, new Set(provedIn(induction)), job);
  let fillsNetwork = false;
  const matters = (finding: Finding): boolean => {
    fillsNetwork ||= isFullNetwork(finding);
    // The encoding of a step relies on its loop invariants, even if the induction does not list them.
    return contradicts(finding, model, job, provedIn(induction)) || claimOf(finding, job).kind === "loop invariant";
  };
  const work = workFor(induction);
  const first = new ShortSearch(model, work / 3, matters);
  const isComplete = first.breadthFirst() && !fillsNetwork;
  let last = first;
  if (!isComplete && !first.finding) {
    // Lemmas can cost far more than a step, and would keep the walks short.
    const properties = model.properties.filter(({ isLemma }) => !isLemma);
    last = new ShortSearch(withLargerNetworks({ ...model, properties }, "error"), (2 * work) / 3, matters);
    last.walk(createGenerator(seed, 0));
  }
  const { finding, machine } = last;
  const states = new Set([...first.visited, ...last.visited]).size;
  if (!finding)
    return states > 0 ? { values, states, fillsNetwork, limit: isComplete ? undefined : "states" } : undefined;
  const only = model.properties.map(({ name }) => name);
  const enlarged = machine.model.networks.filter((network) => !model.networks.includes(network));
  const violation = { claim: claimOf(finding, job), finding, machine, values, isShortest: false, only, enlarged };
  return { values, states, fillsNetwork, violation };
}

/** Whether a finding in `instance` shows that one of these claims is false. */
export function contradicts(finding: Finding, instance: Model, job: ProofJob, claims: readonly string[]): boolean {
  if (finding.kind === "error") {
    const { failure, property } = finding;
    // A proof covers neither full networks, nor the checker's limits, nor the monitor of a history.
    const canOverflow = instance.networks.some(({ capacity, overflow }) => capacity && overflow === "error");
    const mayBeOverflow = canOverflow && failure.cause === "some-orders";
    if (isFullNetwork(finding) || mayBeOverflow || isEvaluatorLimit(failure)) return false;
    if (property) return claims.includes(property.name);
    if (instance.variables.some(({ role }) => role === "monitor")) return false;
  }
  return claims.includes(claimOf(finding, job).name);
}
