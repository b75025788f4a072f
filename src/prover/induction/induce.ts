/**
 * Proves claims by induction over the steps of a model, for all values of its arbitrary parameters. A claim is proved
 * only if its own obligations hold, and every claim that they assume is proved too.
 */

import { cached } from "../../base/support/index.ts";
import { type Action, propertyUsesHistory } from "../../language/ir/index.ts";
import { refuse, Unsupported } from "../encoding/index.ts";
import { withTerms } from "../logic/index.ts";
import { Attempts, costs, type Proof, type Staged, type Usable } from "./attempts.ts";
import { hasCapacities, isAboutCapacity } from "./capacities.ts";
import {
  type Claim,
  criticalErrors,
  definednessOf,
  loopInvariantsIn,
  orderedClaimsOf,
  otherErrors,
  propertyOf,
} from "./claims.ts";
import { unlessUnsupported } from "./counterexamples.ts";
import { isAboutSteps, nameOfPlace, type Obligation } from "./obligations.ts";
import { type OpenStep, OpenSteps } from "./open-steps.ts";
import { proveProgress } from "./progress.ts";
import {
  type ClaimOutcome,
  type ClaimResult,
  type Induction,
  type InductionEnvironment,
  type InductionRequest,
  mayLackLemma,
  type QueryCutShort,
  SolverError,
  type UndecidedClaim,
} from "./result.ts";
import { Solver } from "./solver.ts";

export const induce = (request: InductionRequest, environment: InductionEnvironment): Promise<Induction> =>
  withTerms(() => new Prover(request, environment).run());

/** The result of a claim's own obligations. */
interface Progress {
  /** Absent if they all hold. */
  readonly failure?: ClaimOutcome | undefined;
  /** The names of the claims that they assume. */
  readonly assumed: ReadonlySet<string>;
}

/** Undefined if a part of the work costs more than `maxCost`. */
async function finish<Result>(work: Staged<Result>, maxCost: number = costs.long): Promise<Result | undefined> {
  for (;;) {
    const { done, value } = await work.next();
    if (done) return value;
    if (value > maxCost) return undefined;
  }
}

/** The claims that were tried again in this round, those whose retry has failed, and how many of those it started with. */
const newRetries = () => ({ tried: new Set<string>(), failed: new Set<string>(), failedBefore: 0 });

const isNoModelError = ({ subject }: Claim): boolean => subject.kind === "errors" && subject.mode === "collect";

class Prover {
  readonly #request: InductionRequest;
  readonly #environment: InductionEnvironment;
  readonly #solver: Solver;
  readonly #claims: readonly Claim[];
  readonly #progress = new Map<string, Progress>();
  readonly #started = new Map<Claim, { readonly work: Staged<Progress>; cost: number }>();
  /** The retries without the failed claims, and those without the undecided ones too. */
  readonly #retries = { late: newRetries(), early: newRetries() };
  readonly #steps = new OpenSteps();
  /** The claims of which a query was cut short, with the limit that did it. */
  readonly #cuts = new Map<Claim, QueryCutShort["limit"]>();
  #hasTriedOtherErrors = false;
  #openErrorStep: string | undefined;
  #attempts: Attempts | undefined;

  constructor(request: InductionRequest, environment: InductionEnvironment) {
    this.#request = request;
    this.#environment = environment;
    this.#solver = new Solver(environment.solve, request);
    this.#claims = orderedClaimsOf(request.model, request.uses);
  }

  async run(): Promise<Induction> {
    const decided = (): Induction => ({
      claims: this.#results(),
      obligations: this.#attempts?.count ?? 0,
      ...(this.#unproved().has(criticalErrors) && { hasCriticalError: true }),
    });
    const unfinished = (): Induction => ({
      ...decided(),
      isUnfinished: true,
      undecided: this.#undecided(),
      openErrorStep: this.#openErrorStep,
    });
    try {
      if (!(await this.#proveAll())) return unfinished();
    } catch (error) {
      if (!(error instanceof SolverError)) this.#environment.onStop?.(unfinished());
      throw error;
    }
    return decided();
  }

  /**
   * Always continues the proof whose next part is cheapest, so that a hard claim cannot use up the time of the easy ones.
   * Returns false if it ends early.
   */
  async #proveAll(): Promise<boolean> {
    const proofOf = (claim: Claim) => cached(this.#started, claim, () => ({ work: this.#prove(claim), cost: 0 }));
    let rest: ReadonlySet<string> | undefined;
    for (;;) {
      const open = this.#needed().filter(
        ({ name, partOf = name }) => !this.#progress.has(name) && (!rest || rest.has(partOf)),
      );
      if (rest && open.length === 0) return false;
      open.sort((a, b) => proofOf(a).cost - proofOf(b).cost);
      // Nearly every claim assumes this one, so a limit would otherwise leave them all undecided.
      const claim = open.find(({ name }) => name === criticalErrors) ?? open[0];
      const suspect = this.#environment.isLate?.() && this.#steps.of(open).find(({ stage }) => stage === "failed");
      if (suspect) {
        const failure = await this.#refuteInTinyInstances(suspect);
        if (failure) await this.#settle(suspect.obligation.claim, { assumed: new Set(), failure });
        continue;
      }
      if (!claim || proofOf(claim).cost === costs.long) {
        if (await this.#retryOne(open.filter((one) => !isNoModelError(one) && one.subject.kind !== "progress")))
          continue;
        await this.#tryOtherErrors();
        if (claim && open.every(isNoModelError) && this.#canPostponeErrors()) return false;
      }
      if (!claim) return true;
      const { cuts } = this.#solver;
      const earlierCuts = cuts.length;
      const { done, value } = await proofOf(claim).work.next();
      if (cuts.length > earlierCuts) this.#cuts.set(claim, cuts.at(-1)!);
      if (!done) proofOf(claim).cost = value;
      else {
        await this.#settle(claim, value);
        if (!value.failure || !this.#request.stopsAtFailure) continue;
        if (rest || claim.name === criticalErrors) return false;
        rest = this.#independentOf(claim.partOf ?? claim.name);
      }
    }
  }

  async #settle(claim: Claim, { assumed, failure }: Progress): Promise<void> {
    const cutShortBy = this.#cuts.get(claim);
    const outcome = cutShortBy && failure?.status === "unknown" ? { ...failure, cutShortBy } : failure;
    this.#progress.set(claim.name, { assumed, failure: outcome });
    if (failure && mayLackLemma({ ...claim, ...failure })) await this.#environment.onFailure?.();
  }

  #refuteInTinyInstances(step: OpenStep): Promise<ClaimOutcome | undefined> {
    const { obligation, usable } = step;
    const attempts = this.#attempts!;
    step.stage = "searched";
    this.#report(obligation.claim, nameOfPlace(obligation.place));
    return attempts.refute(obligation, usable, attempts.counterexamples.tiny(), (failure) =>
      this.#progress.set(obligation.claim.name, { assumed: new Set(), failure }),
    );
  }

  #undecided(): readonly UndecidedClaim[] {
    const decided = this.#results().map(({ name }) => name);
    const needed = this.#needed();
    return needed.flatMap(({ name, kind, partOf }): UndecidedClaim[] => {
      if (partOf || decided.includes(name)) return [];
      const unfinished = needed.filter((one) => (one.partOf ?? one.name) === name && !this.#progress.has(one.name));
      const open = this.#steps.of(unfinished);
      if (unfinished.length > 0 && open.length === 0) return [];
      const failed = open.filter(({ stage }) => stage !== "started");
      const steps = [...new Set([...failed, ...open].map(({ obligation }) => nameOfPlace(obligation.place)))];
      const tried = failed[0] ? this.#attempts!.missed(failed[0].obligation, "none") : [];
      return [{ name, kind, steps, hasFailedAttempt: failed.length > 0, tried }];
    });
  }

  #canPostponeErrors(): boolean {
    if (!this.#request.postponesErrors || this.#unproved().has(criticalErrors)) return false;
    // An error in the initial state is a real one, which makes lemmas useless.
    if (this.#openErrorStep === nameOfPlace("the initial state")) return false;
    const results = this.#results();
    return results.some(mayLackLemma) && results.every(({ kind }) => kind !== "no model error");
  }

  /** The properties other than lemmas whose `using` lists do not lead to this claim, and all that they lead to. */
  #independentOf(failed: string): ReadonlySet<string> {
    const groups = this.#needed().flatMap((claim) => {
      if (!propertyOf(claim) || propertyOf(claim)!.isLemma) return [];
      const names = new Set([claim.name]);
      for (const name of names)
        for (const used of this.#claims.find((one) => one.name === name)?.uses ?? []) names.add(used);
      return names.has(failed) ? [] : [...names];
    });
    return new Set(groups);
  }

  /**
   * A claim may have assumed a failed or `undecided` one without needing it. This tries one such claim again, and returns
   * whether there was any. As long as some are undecided, it makes only the cheapest attempts.
   */
  async #retryOne(undecided: readonly Claim[]): Promise<boolean> {
    const isEarly = undecided.length > 0;
    const retries = this.#retries[isEarly ? "early" : "late"];
    const causes = [...this.#failed(), ...retries.failed, ...undecided.filter(propertyOf).map(({ name }) => name)];
    const unproved = this.#withDependents(causes);
    const waiting = this.#needed().filter(
      ({ name, uses }) => unproved.has(name) && !causes.includes(name) && !uses && !retries.tried.has(name),
    );
    const [claim] = waiting;
    if (!claim) {
      // A retry may have assumed a claim whose own retry failed later. Undecided claims may yet make another round needless.
      if (retries.failed.size === retries.failedBefore || (isEarly && !this.#environment.isLate?.())) return false;
      retries.failedBefore = retries.failed.size;
      retries.tried.clear();
      return true;
    }
    retries.tried.add(claim.name);
    // What is open only because of a waiting claim stays usable, since the two may need each other.
    const failed = new Set(causes);
    for (const name of failed)
      for (const [other, { assumed }] of this.#progress)
        if (assumed.has(name) && !waiting.some((one) => one.name === other)) failed.add(other);
    const again = await finish(this.#prove(claim, failed), isEarly ? costs.triggers : costs.long);
    if (again && !again.failure) this.#progress.set(claim.name, again);
    else retries.failed.add(claim.name);
    return true;
  }

  /** Finds out whether only a capacity is open, once `noModelError` is the last safety claim without a proof. */
  async #tryOtherErrors(): Promise<void> {
    const { onOnlyCapacity } = this.#environment;
    if (!onOnlyCapacity || this.#hasTriedOtherErrors || this.#request.actions) return;
    const safety = this.#needed().filter(({ subject }) => subject.kind !== "progress");
    const open = safety.filter(({ name }) => !this.#progress.has(name) || this.#progress.get(name)!.failure);
    if (open.length !== 1 || !isNoModelError(open[0]!) || !hasCapacities(this.#request.model)) return;
    const failure = this.#progress.get(open[0]!.name)?.failure;
    if (failure?.status === "not inductive" && !isAboutCapacity(failure.counterexample)) return;
    this.#hasTriedOtherErrors = true;
    const unproved = new Set(this.#claims.filter((one) => !safety.includes(one)).map(({ name }) => name));
    const own = (await finish(this.#prove(this.#claims.find(({ name }) => name === otherErrors)!, unproved)))!;
    if (!own.failure && [...own.assumed].every((name) => !unproved.has(name))) onOnlyCapacity();
  }

  /** The requested claims, and all that their proofs have assumed so far. A failed proof needs nothing. */
  #needed(): readonly Claim[] {
    const names = new Set(this.#request.claims);
    // Progress always assumes these, so their failure should not wait for its long proof.
    if (this.#claims.some(({ name, subject }) => subject.kind === "progress" && names.has(name)))
      for (const { name, subject } of this.#claims)
        if (subject.kind === "errors" && name !== otherErrors) names.add(name);
    if (names.has(otherErrors)) {
      const whole = this.#claims.find(isNoModelError)!.name;
      for (const { name, partOf } of this.#claims) if (partOf === whole) names.add(name);
    }
    for (const { name, partOf } of this.#claims) if (partOf && names.has(partOf)) names.add(name);
    for (const name of names) {
      const progress = this.#progress.get(name);
      if (progress && !progress.failure) for (const other of progress.assumed) names.add(other);
    }
    return this.#claims.filter(({ name }) => names.has(name));
  }

  /** The claims that have failed, or that assume one that is not proved. */
  #unproved(): ReadonlySet<string> {
    return this.#withDependents(this.#failed());
  }

  #failed(): readonly string[] {
    return [...this.#progress].filter(([, { failure }]) => failure).map(([name]) => name);
  }

  /** These claims, and all that assume one of them, directly or not. */
  #withDependents(claims: readonly string[]): ReadonlySet<string> {
    const names = new Set(claims);
    for (const name of names)
      for (const [other, { assumed }] of this.#progress) if (assumed.has(name)) names.add(other);
    return names;
  }

  #results(): readonly ClaimResult[] {
    const [needed, unproved] = [this.#needed(), this.#unproved()];
    const undecided = this.#withDependents(needed.map(({ name }) => name).filter((name) => !this.#progress.has(name)));
    const progressOf = ({ name }: Claim) => this.#progress.get(name)!;
    return this.#claims.flatMap((claim): ClaimResult[] => {
      const { name, kind, span, subject, partOf } = claim;
      const isPart = (one: Claim) =>
        one.partOf === name || (subject.kind === "errors" && needed.includes(claim) && !!one.partOf);
      const parts = needed.filter((one) => one === claim || isPart(one)).reverse();
      const failures = parts.flatMap((one) => this.#progress.get(one.name)?.failure ?? []);
      const failure =
        (failures[0]?.status === "unknown" && failures.find(({ status }) => status === "not inductive")) || failures[0];
      // A part may be needed although the whole is not. The whole is then listed only if that part has failed.
      if (partOf || (!failure && !needed.includes(claim))) return [];
      if (failure) return [{ name, kind, span, ...failure }];
      if (parts.some((part) => undecided.has(part.name))) return [];
      if (!parts.some((part) => unproved.has(part.name)))
        return [{ name, kind, span, status: this.#request.actions ? "partial" : "proved" }];
      const causes = new Set(parts);
      for (const one of causes)
        if (one === claim || (one.partOf && !progressOf(one).failure))
          for (const other of needed)
            if (progressOf(one).assumed.has(other.name) && unproved.has(other.name)) causes.add(other);
      const on = [...causes].flatMap((one) => (!one.partOf ? one.name : progressOf(one).failure ? one.partOf : []));
      return [{ name, kind, span, status: "depends", on: [...new Set(on)].filter((one) => one !== name) }];
    });
  }

  /** With `failed`, it makes only the short attempts, without those claims. */
  async *#prove(claim: Claim, failed?: ReadonlySet<string>): Staged<Progress> {
    const assumed = new Set(propertyOf(claim) ? [definednessOf(claim.name)] : []);
    // A retry leaves the claim's earlier result in place, so its steps are not open.
    const steps = failed ? new OpenSteps() : this.#steps;
    const record = (proof: Proof, obligation: Obligation) => {
      steps.close(obligation);
      for (const hypothesis of proof) assumed.add(hypothesis.claim.name);
    };
    try {
      if (claim.subject.kind === "errors" && !claim.partOf) this.#refuseMonitors();
      const attempts = await this.#start();
      const usable = this.#usableBy(claim, failed);
      if (claim.subject.kind === "progress") {
        yield costs.long;
        return await this.#proveProgress(claim, usable, attempts);
      }
      const isQuick = this.#request.isQuick && !this.#request.thoroughFor?.includes(claim.partOf ?? claim.name);
      const startsCapped = this.#request.effort > 1 && !failed && !isQuick;
      const report = ({ place }: Obligation) => this.#report(claim, nameOfPlace(place));
      async function* quickly(obligation: Obligation, isCapped = startsCapped): Staged<boolean> {
        // If a claim does not follow from the earlier ones, the induction comes next.
        const step = obligation.place === "any state" ? undefined : steps.open(obligation, usable);
        const onFailure = (): void => {
          if (step?.stage === "started") step.stage = "failed";
        };
        const proof = yield* attempts.quickly(obligation, usable, isCapped, () => report(obligation), onFailure);
        if (proof) record(proof, obligation);
        return !!proof;
      }
      const mayFollow = this.#mayFollow(claim, usable);
      const [whole] = mayFollow ? attempts.obligations.at(claim, "any state") : [];
      if (mayFollow && (!whole || (yield* quickly(whole)))) return { assumed };
      // The encoding of a step relies on its loop invariants and critical checks, also where that makes an obligation trivial.
      const actions = this.#places().filter((place) => typeof place !== "string");
      for (const { name } of loopInvariantsIn(actions)) assumed.add(name);
      assumed.add(criticalErrors);
      const keep = (failure: ClaimOutcome) => this.#progress.set(claim.name, { assumed, failure });
      const suspected = this.#places()
        .filter((place) => !failed && nameOfPlace(place) === this.#request.firstSteps?.get(claim.name))
        .flatMap((place) => attempts.obligations.at(claim, place));
      if (suspected.length > 0) {
        const failure = await finish(
          attempts.thoroughly(suspected, usable, record, keep, report),
          costs.counterexamples,
        );
        if (failure) return { assumed, failure };
      }
      const open: Obligation[] = [];
      for (const obligation of this.#places().flatMap((place) => attempts.obligations.at(claim, place))) {
        if (yield* quickly(obligation)) continue;
        if (failed) return { assumed, failure: { status: "depends", on: [] } };
        if (isQuick) return { assumed, failure: attempts.unknown(obligation, usable, []) };
        const failure = await this.#refuteInTinyInstances(steps.open(obligation, usable));
        if (failure) return { assumed, failure };
        open.push(obligation);
      }
      if (open.length === 0) return { assumed };
      const reportOpen = (obligation: Obligation): void => {
        if (isNoModelError(claim)) this.#openErrorStep = nameOfPlace(obligation.place);
        report(obligation);
      };
      yield costs.counterexamples;
      reportOpen(open[0]!);
      if (startsCapped) {
        if (whole && (await finish(quickly(whole, false)))) return { assumed };
        for (const obligation of open.splice(0)) if (!(await finish(quickly(obligation, false)))) open.push(obligation);
      }
      return { assumed, failure: yield* attempts.thoroughly(open, usable, record, keep, reportOpen) };
    } catch (problem) {
      if (!(problem instanceof Unsupported)) throw problem;
      const { variables, actions } = this.#request.model;
      const at = problem.span ?? claim.span ?? (variables[0] ?? actions[0])!.span;
      return { assumed, failure: { status: "unsupported", construct: problem.message, at } };
    }
  }

  /** A property that is not requested may be hard to prove, so the first attempt does without those. */
  async #proveProgress(claim: Claim, { named }: Usable, attempts: Attempts): Promise<Progress> {
    const { actions, claims: requested } = this.#request;
    if (actions) refuse("a selection of actions for a claim about whole behaviours");
    this.#report(claim, "progress");
    const all = named.filter((one) =>
      unlessUnsupported(() => attempts.obligations.assume({ claim: one, when: "before" }, {})),
    );
    const few = all.filter((one) => claim.uses || propertyOf(one)!.isLemma || requested.includes(one.name));
    // A model error ends a run, and the encoding of an enabled step ignores it.
    const aboutSteps = this.#claims.filter(
      ({ name, subject }) =>
        (["errors", "loop"].includes(subject.kind) && name !== otherErrors) ||
        (subject.kind === "definedness" && !("formula" in subject.of)),
    );
    const attempt = async (hypotheses: readonly Claim[]): Promise<Progress> => ({
      assumed: new Set([...aboutSteps, ...hypotheses].map(({ name }) => name)),
      failure: await proveProgress(claim, hypotheses, attempts),
    });
    const first = await attempt(few);
    return first.failure && few.length < all.length ? attempt(all) : first;
  }

  /** A search for the same claims runs the monitor of a history, whose model errors the encoding lacks. */
  #refuseMonitors(): void {
    const { model, available } = this.#request;
    for (const property of model.properties) {
      if (!property.isLemma && !available.includes(property.name)) continue;
      if (model.histories.some((history) => propertyUsesHistory(property, history, model)))
        refuse("`linearizable`", property.span);
    }
  }

  /** Everything follows from a contradiction, so the solver must not find one in the assumptions and types. */
  async #start(): Promise<Attempts> {
    if (this.#attempts) return this.#attempts;
    const attempts = new Attempts(this.#request.model, this.#solver, this.#environment);
    const { system, before } = attempts.obligations;
    const given = [...system.assumptions(), ...system.wellTyped(before), ...system.initial("ignore").run.assumed];
    if ((await this.#solver.check(given, { units: 100_000, round: 0, instances: "triggers" })) === "unsat")
      throw new SolverError("the assumptions contradict each other, or the model has no initial state");
    this.#attempts = attempts;
    return attempts;
  }

  #places(): readonly (Action | "the initial state")[] {
    const { model, actions } = this.#request;
    return actions ? model.actions.filter(({ id }) => actions.includes(id)) : ["the initial state", ...model.actions];
  }

  /** Whether to try first if the claim holds in every state that satisfies the earlier claims. */
  #mayFollow(claim: Claim, { named, isEarlier }: Usable): boolean {
    if (isAboutSteps(claim) || claim.subject.kind === "errors") return false;
    if (claim.subject.kind === "definedness") return true;
    return claim.kind !== "refinement" && !!claim.uses && named.every((one) => isEarlier(one) && !isAboutSteps(one));
  }

  #usableBy(claim: Claim, failed: ReadonlySet<string> | undefined): Usable {
    const claims = this.#claims;
    const assumable = claims.filter(
      (one) => one !== claim && propertyOf(one) && one.kind !== "refinement" && !failed?.has(one.name),
    );
    const all = assumable.filter(
      (one) => propertyOf(one)!.isLemma || this.#request.available.includes(one.name) || claim.uses?.includes(one.name),
    );
    const named = claim.uses ? all.filter(({ name }) => claim.uses!.includes(name)) : all;
    return { named, all, isEarlier: (other) => claims.indexOf(other) < claims.indexOf(claim) };
  }

  #report({ name, partOf = name }: Claim, step: string): void {
    const shown = this.#needed().filter((one) => !one.partOf);
    const done = shown.filter((one) => this.#progress.has(one.name)).length;
    this.#environment.onProgress?.({ claim: partOf, step, done, total: shown.length });
  }
}
