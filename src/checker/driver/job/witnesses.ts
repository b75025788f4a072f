/**
 * The witnesses of claims. That of a `possible` claim comes from the liveness check. That of a `reachable` claim needs
 * a search of its own, so it is built only for a claim that the user names.
 */

import { bool, type Property } from "../../../language/ir/index.ts";
import type { Finding, Trace } from "../../counterexample/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { JobRequest } from "../request/request.ts";
import { limitOf } from "../request/stopped.ts";
import type { Job } from "../selection/selection.ts";
import type { WalkRequest } from "../walks/simulate.ts";
import type { JobResult } from "./job-result.ts";
import { prepareCheck, searchOrWalk } from "./search-job.ts";

export const witnessesOf = ({ job: { model }, verdict }: JobResult): readonly Finding[] =>
  verdict.properties.flatMap(({ name, witness: trace }): readonly Finding[] => {
    if (!trace) return [];
    const property = model.behaviours.properties.find((item) => item.name === name);
    return [
      property
        ? { kind: "liveness", property, trace }
        : { kind: "violated", property: model.properties.find((item) => item.name === name)!, trace },
    ];
  });

/** The `reachable` claims that get a witness. */
export const namedClaims = ({ model, isNarrowedByUser, member }: Job): readonly Property[] =>
  isNarrowedByUser && member.length === 0 ? model.properties.filter(({ kind }) => kind === "reachable") : [];

/** Returns the invariant that the claim is never true. A search for it ends at the first state or step in which it is. */
export const denialOf = ({ isStepClaim, ...claim }: Property): Property => ({
  ...claim,
  kind: isStepClaim ? "step invariant" : "invariant",
  formula: { kind: "not", operand: claim.formula, type: bool, span: claim.span },
});

/** The share of a time limit that these searches get before the main one, which may leave them none. */
const timeShare = 0.2;

export class WitnessSearch {
  readonly #job: Job;
  readonly #request: JobRequest & WalkRequest;
  readonly #watch: CheckerSupervisor;
  readonly #claims: readonly Property[];
  readonly #traces = new Map<string, Trace>();

  constructor(job: Job, request: JobRequest, watch: CheckerSupervisor) {
    this.#job = job;
    // Remote workers would walk the model as it is declared.
    this.#request = { ...request, continue: false, audit: "off", storageFolder: undefined, remoteWalks: undefined };
    this.#watch = watch;
    this.#claims = namedClaims(job);
  }

  /** Call it before the main search. */
  async start(): Promise<void> {
    const { secondsLeft } = this.#watch;
    if (!secondsLeft) return;
    const share = this.#watch.child({ maxTime: timeShare * secondsLeft });
    for (const claim of this.#claims) await this.#find(claim, share);
  }

  /** Adds the witnesses to the result of the main search. */
  async addTo(result: JobResult): Promise<JobResult> {
    const { verdict, machine } = result;
    for (const claim of this.#claims)
      if (verdict.properties.some((one) => one.name === claim.name && one.verdict === "holds"))
        await this.#find(claim, this.#watch);
    if (this.#traces.size === 0) return result;
    const properties = verdict.properties.map((one) => {
      const trace = this.#traces.get(one.name);
      return trace ? { name: one.name, verdict: "holds" as const, witness: { ...trace, model: machine.model } } : one;
    });
    return { ...result, verdict: { ...verdict, properties } };
  }

  async #find(claim: Property, watch: CheckerSupervisor): Promise<void> {
    if (this.#traces.has(claim.name) || watch.poll()) return;
    const job = this.#job;
    const behaviours = { ...job.model.behaviours, properties: [], timelock: undefined };
    const model = { ...job.model, properties: [denialOf(claim)], behaviours };
    const denied = { ...job, model, wanted: [claim.name], configuration: { ...job.configuration, outcomes: [] } };
    try {
      const { findings } = (await searchOrWalk(prepareCheck(denied, this.#request, watch))).verdict;
      const found = findings.find((one) => one.kind === "violated");
      if (found) this.#traces.set(claim.name, found.trace);
    } catch (error) {
      if (limitOf(error) === undefined) throw error;
    }
  }
}
