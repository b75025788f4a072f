/**
 * The witnesses of claims. That of a `possible` claim comes from the liveness check. That of a `reachable` claim needs
 * a search of its own, so it is built only for a claim that the user names.
 */

import { bool, type Expr, type Model, type Property } from "../../language/ir/index.ts";
import type { Finding, Trace, Verdict } from "../counterexample/index.ts";
import type { CheckerSupervisor } from "./environment.ts";
import type { JobResult } from "./job-result.ts";
import type { JobRequest } from "./request.ts";
import type { Job } from "./selection.ts";
import { limitOf } from "./stopped.ts";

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

/** Returns the invariant that `formula` is never true. A search for it ends at the first state in which it is. */
export const denialOf = (claim: Property, formula: Expr = claim.formula): Property => ({
  ...claim,
  kind: "invariant",
  formula: { kind: "not", operand: formula, type: bool, span: claim.span },
});

/** The share of a time limit that these searches get before the main one, which may leave them none. */
const timeShare = 0.2;

type Search = (job: Job, request: JobRequest, watch: CheckerSupervisor) => Promise<{ readonly verdict: Verdict }>;

export class WitnessSearch {
  readonly #job: Job;
  readonly #request: JobRequest;
  readonly #search: Search;
  readonly #claims: readonly Property[];
  readonly #traces = new Map<string, Trace>();

  constructor(job: Job, request: JobRequest, search: Search) {
    this.#job = job;
    this.#request = { ...request, continue: false, isAuxiliary: true, audit: "off", storageFolder: undefined };
    this.#search = search;
    this.#claims = request.isAuxiliary ? [] : namedClaims(job);
  }

  /** Call it before the main search. */
  async start(watch: CheckerSupervisor): Promise<void> {
    if (!watch.secondsLeft) return;
    const share = watch.child({ maxTime: timeShare * watch.secondsLeft });
    for (const claim of this.#claims) await this.#find(claim, share);
  }

  /** Adds the witnesses to the verdict of the main search, whose model is `model`. */
  async addTo(verdict: Verdict, model: Model, watch: CheckerSupervisor): Promise<Verdict> {
    for (const claim of this.#claims)
      if (verdict.properties.some((one) => one.name === claim.name && one.verdict === "holds"))
        await this.#find(claim, watch);
    if (this.#traces.size === 0) return verdict;
    const properties = verdict.properties.map((one) => {
      const trace = this.#traces.get(one.name);
      return trace ? { name: one.name, verdict: "holds" as const, witness: { ...trace, model } } : one;
    });
    return { ...verdict, properties };
  }

  async #find(claim: Property, watch: CheckerSupervisor): Promise<void> {
    if (this.#traces.has(claim.name) || watch.poll()) return;
    const job = this.#job;
    const behaviours = { ...job.model.behaviours, properties: [], timelock: undefined };
    const model = { ...job.model, properties: [denialOf(claim)], behaviours };
    const denied = { ...job, model, wanted: [claim.name], configuration: { ...job.configuration, outcomes: [] } };
    try {
      const { findings } = (await this.#search(denied, this.#request, watch)).verdict;
      const found = findings.find((one) => one.kind === "violated");
      if (found) this.#traces.set(claim.name, found.trace);
    } catch (error) {
      if (limitOf(error) === undefined) throw error;
    }
  }
}
