/**
 * Decides the obligations of one claim. Whether Z3 finds a proof depends on the hypotheses that it is given and on its
 * seed, so there are several attempts. Any `unsat` is a proof, under the hypotheses of that attempt.
 *
 * The order is: short attempts, a counterexample in tiny and then in small instances, longer attempts, and larger instances.
 */
import { cached } from "../../base/support/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { atMost, literal, nodeCountOf } from "../logic/index.ts";
import type { Claim } from "./claims.ts";
import { Counterexamples, unlessUnsupported } from "./counterexamples.ts";
import { keyOf, type Values } from "./instances.ts";
import { loopsBehind } from "./loops.ts";
import { type Hypothesis, isAboutSteps, nameOfPlace, type Obligation, Obligations } from "./obligations.ts";
import type { ClaimOutcome, InductionCounterexample, InductionEnvironment } from "./result.ts";
import { type Answer, type Effort, type Solver, standardScript } from "./solver.ts";

/** The claims that a proof may assume. `isEarlier` says which of them precede the claim. */
export interface Usable {
  /** Those in its `using`, or else the same as `all`. */
  readonly named: readonly Claim[];
  readonly all: readonly Claim[];
  isEarlier(other: Claim): boolean;
}

type Unknown = Extract<ClaimOutcome, { status: "unknown" }>;

/** The hypotheses under which an obligation holds. */
export type Proof = readonly Hypothesis[];

/** Work that pauses before an expensive part, and yields the rank of its cost. */
export type Staged<Result> = AsyncGenerator<number, Result>;
export const costs = { triggers: 0, models: 1, counterexamples: 2, long: 3 } as const;

const short = (instances: Effort["instances"]): Effort => ({ units: 500_000, round: 0, instances });
const long = (instances: Effort["instances"], round: number): Effort => ({ units: 1_500_000, round, instances });

/** The sets of hypotheses to try. Each includes the one before it. */
function tiersOf({ claim, place }: Obligation, claims: readonly Claim[], { isEarlier }: Usable): readonly Proof[] {
  const at = (when: Hypothesis["when"], some: readonly Claim[]) => some.map((one) => ({ claim: one, when }));
  const invariants = claims.filter((one) => !isAboutSteps(one));
  // The obligations of a loop or of a model error are about the middle of a step, which may have no end.
  const earlier = claim.subject.kind === "loop" || claim.subject.kind === "errors" ? [] : claims.filter(isEarlier);
  const after = at(
    "after",
    earlier.filter((one) => !isAboutSteps(one)),
  );
  const before = [...at("before", invariants), ...at("after", earlier.filter(isAboutSteps))];
  const tiers = typeof place === "string" ? [after] : [before, [...before, ...after]];
  const withNone = claim.uses && place !== "the initial state" ? tiers : [[], ...tiers];
  return withNone.filter((tier, index) => tier.length !== withNone[index - 1]?.length);
}

/** Most claims do not depend on a guard with more nodes than this, and it can use up the solver's limit. */
const maxGuardNodes = 1000;

/** Undefined if the step has no such guard. */
function withoutLargeGuards(obligation: Obligation): Obligation | undefined {
  const large = obligation.transition?.run.assumed.filter((one) => nodeCountOf(one) > maxGuardNodes) ?? [];
  const context = obligation.context.filter((one) => !large.includes(one));
  return context.length < obligation.context.length ? { ...obligation, context } : undefined;
}

/** Receives a counterexample before it is minimized, which a limit may prevent. */
type OnRefuted = (outcome: ClaimOutcome) => void;

/** An instance in which the search for a counterexample to an obligation has failed. */
interface Miss {
  readonly values: Values;
  readonly reason: Extract<Awaited<ReturnType<Counterexamples["find"]>>, string>;
}

export class Attempts {
  readonly obligations: Obligations;
  /** How many obligations have been sent to the solver. */
  count = 0;
  readonly solver: Solver;
  readonly counterexamples: Counterexamples;
  readonly #model: Model;
  readonly #environment: InductionEnvironment;
  readonly #misses = new Map<Obligation, Map<string, Miss>>();
  #counting: Obligations | undefined;
  #countingParts: Obligations | undefined;

  constructor(model: Model, solver: Solver, environment: InductionEnvironment) {
    this.obligations = new Obligations(model);
    this.#model = model;
    this.solver = solver;
    this.#environment = environment;
    this.counterexamples = new Counterexamples(model, environment.instantiate, solver);
  }

  /**
   * The encoding in which the majorities of a variable set are counted, if the formulas so far have any. It cannot show
   * that two of them intersect, but it knows, for example, that all of a set is a majority of it.
   */
  get countingParts(): Obligations | undefined {
    if (!this.obligations.system.evaluator.types.hasMajorityOfPart) return undefined;
    this.#countingParts ??= new Obligations(this.#model, "of parts");
    return this.#countingParts;
  }

  /** The short attempts alone. */
  async *quickly(
    obligation: Obligation,
    usable: Usable,
    isCapped: boolean,
    onResume: () => void,
    /** Called after all hypotheses have failed with one effort, or a query was cut short. */
    onFailure: () => void,
  ): Staged<Proof | undefined> {
    const byTriggers = { ...short("triggers"), isCapped };
    const tiers = this.#tiers(obligation, usable.named, usable);
    const lighter = withoutLargeGuards(obligation);
    if (lighter) for (const tier of tiers) if (await this.#proves(lighter, tier, byTriggers)) return tier;
    // A claim often does not follow from the earlier ones. Then the search for models would use its whole limit.
    const limit = obligation.place === "any state" ? { units: 100_000 } : {};
    for (const effort of [byTriggers, { ...short("models"), ...limit, isCapped }])
      for (const tier of tiers) {
        yield costs[effort.instances];
        onResume();
        const cuts = this.solver.cuts.length;
        if (await this.#provesEitherWay(obligation, tier, effort)) return tier;
        if (this.solver.cuts.length > cuts || tier === tiers.at(-1)) onFailure();
      }
    return undefined;
  }

  /** Looks for a counterexample at these sizes. It prefers a state that satisfies all lemmas, since no `using` helps then. */
  async refute(
    obligation: Obligation,
    usable: Usable,
    sizes: readonly Values[],
    onRefuted: OnRefuted,
  ): Promise<ClaimOutcome | undefined> {
    const search = async (among: readonly Values[], claims: readonly Claim[], misses: Map<string, Miss>) => {
      const hypotheses = this.#tiers(obligation, claims, usable).at(-1)!;
      for (const values of among) {
        if (misses.has(keyOf(values))) continue;
        const found = await this.counterexamples.find(obligation, hypotheses, values);
        if (typeof found === "string") misses.set(keyOf(values), { values, reason: found });
        else {
          onRefuted({ status: "not inductive", step: nameOfPlace(obligation.place), counterexample: found });
          return this.counterexamples.smallest(obligation, hypotheses, found);
        }
      }
      return undefined;
    };
    const found = await search(
      sizes,
      usable.named,
      cached(this.#misses, obligation, () => new Map()),
    );
    if (!found) return undefined;
    const better = found.omitted.length > 0 && (await search([found.values, ...sizes], usable.all, new Map()));
    return this.#failure(obligation, usable, { status: "not inductive", counterexample: better || found });
  }

  /** The sizes at which `refute` has failed for this reason. */
  missed(obligation: Obligation, reason: Miss["reason"]): readonly Values[] {
    return [...(this.#misses.get(obligation)?.values() ?? [])].flatMap((one) =>
      one.reason === reason ? one.values : [],
    );
  }

  /** Decides the obligations that the short attempts left open. It stops at the first that has no proof. */
  async *thoroughly(
    open: readonly Obligation[],
    usable: Usable,
    onProof: (proof: Proof, obligation: Obligation) => void,
    onRefuted: OnRefuted,
    onResume: (obligation: Obligation) => void,
  ): Staged<ClaimOutcome | undefined> {
    const { instances } = this.counterexamples;
    const refute = (obligation: Obligation, sizes: readonly Values[]) =>
      this.refute(obligation, usable, sizes, onRefuted);
    const cheap = this.counterexamples.cheap();
    for (const obligation of open) {
      const outcome = await refute(obligation, cheap);
      if (outcome) return outcome;
    }
    yield costs.long;
    for (const obligation of open) {
      onResume(obligation);
      const answer = await this.#retry(obligation, usable, cheap.at(-1));
      if (typeof answer !== "string") {
        onProof(answer, obligation);
        continue;
      }
      const hypotheses = this.#tiers(obligation, usable.named, usable).at(-1)!;
      const suggested = await this.suggestedValues(obligation, hypotheses);
      const outcome = await refute(obligation, [
        ...instances.small(),
        ...suggested,
        // The solver may choose a size at which the model has no initial state, because of a parameter that is irrelevant.
        ...(obligation.place === "the initial state" ? suggested.flatMap((one) => instances.eachTowards(one)) : []),
        ...instances.large(),
      ]);
      if (outcome) return outcome;
      // This comes last, because an instance of the size that the solver chooses can take minutes.
      const solved = answer === "sat" ? await this.#solvedValues(obligation, hypotheses) : [];
      const larger = await refute(obligation, solved);
      if (larger) return larger;
      const [values] = this.missed(obligation, "unconfirmed");
      const counterexample = values && (await this.counterexamples.find(obligation, hypotheses, values, true));
      if (typeof counterexample === "object")
        return this.#failure(obligation, usable, { status: "not inductive", counterexample });
      const refuted = values || answer === "sat" ? { values: values ?? solved[0] ?? suggested[0] } : undefined;
      return this.unknown(obligation, usable, this.missed(obligation, "none"), refuted);
    }
    return undefined;
  }

  /** Whether an obligation holds whose context has all its hypotheses. A guess gets one short attempt. */
  async holds(obligation: Obligation, isGuess: boolean): Promise<boolean> {
    const query = this.obligations.query(obligation, []);
    const efforts = isGuess
      ? [{ ...short("triggers"), units: 100_000 }]
      : [short("triggers"), short("models"), long("models", 1)];
    for (const effort of efforts) {
      const answer = await this.solver.check(query, effort);
      if (answer !== "unknown") return answer === "unsat";
    }
    return false;
  }

  /** Records an obligation that was given to `holds`, and that the result depends on. */
  record(obligation: Obligation, isProved: boolean): void {
    this.#report(obligation, this.obligations.query(obligation, []), isProved);
  }

  /** Gives up on an obligation. The instances in `tried` have no counterexample. */
  unknown(
    obligation: Obligation,
    usable: Usable,
    tried: readonly Values[],
    unconfirmed?: Unknown["unconfirmed"],
  ): ClaimOutcome {
    return this.#failure(obligation, usable, { status: "unknown", tried, unconfirmed, ...loopsBehind(obligation) });
  }

  /**
   * A proof, or else the answer to the most complete query. `sample` is an instance in which to find the hypotheses that
   * matter.
   */
  async #retry(obligation: Obligation, usable: Usable, sample: Values | undefined): Promise<Proof | Answer> {
    const tiers = this.#tiers(obligation, usable.named, usable).slice(-2);
    const whole = tiers.at(-1)!;
    const needed = sample && !obligation.claim.uses && (await this.counterexamples.needed(obligation, whole, sample));
    const likely = needed ? [needed, ...tiers] : tiers;
    for (const effort of [long("models", 1), long("triggers", 2)])
      for (const tier of likely) if (await this.#provesEitherWay(obligation, tier, effort)) return tier;
    // Some proofs need the exact meaning of `isQuorum`, such as that one vote is no majority of three.
    this.#counting ??= new Obligations(this.#model, true);
    let answer: Answer = "unknown";
    for (const tier of new Set([likely[0]!, whole])) {
      answer = await this.#askIn(this.#counting, obligation, tier, long("models", 3));
      if (answer === "unsat") return tier;
    }
    return answer;
  }

  /** The values of the parameters in the solver's candidate model. They find a bug that needs `N ≥ 20`, for example. */
  async suggestedValues(
    obligation: Obligation,
    hypotheses: Proof,
    effort = short("triggers"),
    limit?: number,
  ): Promise<readonly Values[]> {
    const { instances } = this.counterexamples;
    const names = [...instances.defaults.keys()];
    const parameters = names.map((parameter) => this.obligations.system.evaluator.types.size({ parameter }));
    const query = this.obligations.query(obligation, hypotheses);
    const limits = limit === undefined ? [] : parameters.map((one) => atMost(one, literal(limit)));
    const found = await this.solver.valuesOf([...query, ...limits], parameters, effort);
    const values = found && new Map(names.map((name, at) => [name, found[at] as number]));
    return values && instances.isAllowed(values) ? [values] : [];
  }

  /** The same for a query that is known to have a model. Small values are preferred, since the interpreter must run them. */
  async #solvedValues(obligation: Obligation, hypotheses: Proof): Promise<readonly Values[]> {
    for (const limit of [8, 16, 64, undefined]) {
      const found = await this.suggestedValues(obligation, hypotheses, long("models", 3), limit);
      if (found.length > 0) return found;
    }
    return [];
  }

  #tiers(obligation: Obligation, claims: readonly Claim[], usable: Usable): readonly Proof[] {
    const canAssume = (one: Hypothesis) => unlessUnsupported(() => this.obligations.assume(one, obligation));
    return tiersOf(obligation, claims, usable).map((tier) => tier.filter(canAssume));
  }

  async #proves(obligation: Obligation, hypotheses: Proof, effort: Effort): Promise<boolean> {
    return (await this.#ask(obligation, hypotheses, effort, this.obligations)) === "unsat";
  }

  /** Tries the hypotheses in both encodings of majorities. */
  async #provesEitherWay(obligation: Obligation, hypotheses: Proof, effort: Effort): Promise<boolean> {
    if (await this.#proves(obligation, hypotheses, effort)) return true;
    const { countingParts } = this;
    return !!countingParts && (await this.#askIn(countingParts, obligation, hypotheses, effort)) === "unsat";
  }

  /** Asks for all obligations of the same claim and place in another encoding. */
  async #askIn(source: Obligations, { claim, place }: Obligation, hypotheses: Proof, effort: Effort): Promise<Answer> {
    const all = unlessUnsupported(() => {
      const obligations = source.at(claim, place);
      for (const one of obligations) source.query(one, hypotheses);
      return obligations;
    });
    let answer: Answer = all ? "unsat" : "unknown";
    for (const one of all ?? []) if (answer === "unsat") answer = await this.#ask(one, hypotheses, effort, source);
    return answer;
  }

  async #ask(obligation: Obligation, hypotheses: Proof, effort: Effort, source: Obligations): Promise<Answer> {
    const query = source.query(obligation, hypotheses);
    const answer = await this.solver.check(query, effort);
    if (answer === "unsat") this.#report(obligation, query, true);
    return answer;
  }

  #failure(
    obligation: Obligation,
    usable: Usable,
    outcome: { status: "not inductive"; counterexample: InductionCounterexample } | Omit<Unknown, "step">,
  ): ClaimOutcome {
    this.#report(
      obligation,
      this.obligations.query(obligation, this.#tiers(obligation, usable.named, usable).at(-1)!),
      false,
    );
    return { ...outcome, step: nameOfPlace(obligation.place) };
  }

  #report({ claim, place }: Obligation, query: Parameters<typeof standardScript>[0], isProved: boolean): void {
    this.count += 1;
    this.#environment.onQuery?.({
      claim: claim.name,
      step: nameOfPlace(place),
      script: standardScript(query),
      isProved,
    });
  }
}
