/**
 * Looks for a counterexample to induction. The model of a query for all sizes cannot be read, so the same encoder runs
 * on small instances, whose queries have no quantifiers and always have an answer.
 */
import { cached } from "../../base/support/index.ts";
import { createMachine, type Machine, type State } from "../../checker/interpreter/index.ts";
import { type Action, cardinality, type Model } from "../../language/ir/index.ts";
import { Unsupported } from "../encoding/index.ts";
import { all, any, not, type Term } from "../logic/index.ts";
import { type Claim, orderedClaimsOf, propertyOf } from "./claims.ts";
import { breakAtStart, breakInStep, errorInStep, initialStatesOf, isTrue, shrunk } from "./confirmation.ts";
import { Instances, keyOf, type Values } from "./instances.ts";
import { type Hypothesis, type Obligation, Obligations, type Place } from "./obligations.ts";
import type { InductionCounterexample, InductionEnvironment } from "./result.ts";
import type { Effort, Solver } from "./solver.ts";
import { type StateParts, StateReader } from "./state-reader.ts";

export const instanceEffort: Effort = { units: 10_000_000, round: 0, instances: "models" };

/** The number of distinct envelopes is what makes the query of an instance large. */
const [maxCheapEnvelopes, maxEnvelopes] = [3000, 20_000];
const envelopeCount = ({ messages }: Model): number =>
  messages
    .map(({ from, to, fields }) => cardinality({ kind: "tuple", items: [from, to, ...fields.map(({ type }) => type)] }))
    .reduce((sum, count) => sum + count, 0);

interface Instance {
  readonly model: Model;
  readonly claims: ReadonlyMap<string, Claim>;
  readonly obligations: Obligations;
  readonly machine: () => Machine;
}

/** An obligation of the proof for all sizes, in one instance. */
interface Case {
  readonly instance: Instance;
  readonly claim: Claim;
  readonly place: Place;
  readonly hypotheses: readonly Hypothesis[];
  /** The assertions without the hypotheses. */
  readonly assertions: readonly Term[];
  readonly assumed: readonly Term[];
}

export class Counterexamples {
  readonly instances: Instances;
  readonly #instantiate: InductionEnvironment["instantiate"];
  readonly #solver: Solver;
  readonly #known = new Map<string, Instance | false>();

  constructor(model: Model, instantiate: InductionEnvironment["instantiate"], solver: Solver) {
    this.instances = new Instances(model);
    this.#instantiate = instantiate;
    this.#solver = solver;
  }

  /** The first of these instances, as long as searching one costs less than a longer attempt at the proof. */
  cheap(sizes = this.instances.small()): readonly Values[] {
    const firstCostly = sizes.findIndex((values) => !this.#isCheap(values));
    return firstCostly < 0 ? sizes : sizes.slice(0, Math.max(1, firstCostly));
  }

  /** The cheap instances with up to two processes. If 2 is too much for all parameters at once, each gets it in turn. */
  tiny(): readonly Values[] {
    const all = this.instances.tiny();
    const cheap = this.cheap(all);
    return cheap.length === all.length
      ? all
      : [...cheap, ...this.instances.narrow().filter((one) => this.#isCheap(one))];
  }

  #isCheap(values: Values): boolean {
    const instance = this.instanceFor(values);
    return instance && envelopeCount(instance.model) <= maxCheapEnvelopes;
  }

  /**
   * A confirmed counterexample in this instance. `skipped`: it is too large or does not compile. `unconfirmed`: the solver
   * has one, but the interpreter cannot repeat it. With `acceptsError`, a model error that prevents that counts too.
   */
  async find(
    open: Obligation,
    hypotheses: readonly Hypothesis[],
    values: Values,
    acceptsError = false,
  ): Promise<InductionCounterexample | "none" | "skipped" | "unconfirmed"> {
    const found = this.#caseOf(open, hypotheses, values);
    if (typeof found === "string") return found;
    const { instance, claim, place } = found;
    const assertions = [...found.assumed, ...found.assertions];
    const answer = await this.#solver.check(assertions, instanceEffort);
    if (answer !== "sat") return answer === "unsat" ? "none" : "skipped";
    const machine = instance.machine();
    if (typeof place === "string") {
      const finding = breakAtStart(machine, claim);
      return finding ? { values, finding, isInitial: true, assumed: [], omitted: [] } : "unconfirmed";
    }
    const reader = unlessUnsupported(
      () => new StateReader(instance.obligations.before, instance.obligations.system.evaluator),
    );
    if (!reader) return "unconfirmed";
    const assumed = found.hypotheses.flatMap((one) => (one.when === "before" ? [one.claim] : []));
    const confirm = (parts: StateParts) =>
      (acceptsError ? errorInStep : breakInStep)(machine, claim, place, assumed, parts);
    const stateWith = async (more: readonly Term[] | undefined): Promise<StateParts | undefined> => {
      const answers = more && (await this.#solver.valuesOf([...assertions, ...more], reader.terms, instanceEffort));
      const read = answers && reader.read(answers);
      return read && confirm(read) ? read : undefined;
    };
    const first =
      (await stateWith([])) ??
      (await stateWith(unlessUnsupported(() => instance.obligations.withoutErrors(claim, place, assumed))));
    if (!first) return "unconfirmed";
    const parts = shrunk(machine, first, initialStatesOf(machine).states[0], (one) => !!confirm(one));
    const state = machine.stateWith(parts.values, parts.envelopes);
    return {
      values,
      finding: confirm(parts)!,
      isInitial: false,
      assumed: assumed.map(({ name }) => name),
      omitted: falseLemmasIn(instance, state),
    };
  }

  /** Lowers each parameter in turn, as long as there is still a counterexample. */
  async smallest(
    open: Obligation,
    hypotheses: readonly Hypothesis[],
    first: InductionCounterexample,
  ): Promise<InductionCounterexample> {
    let best = first;
    for (const name of first.values.keys())
      for (const values of this.instances.smallerThan(best.values, name)) {
        const found = await this.find(open, hypotheses, values);
        if (typeof found === "string") continue;
        best = found;
        break;
      }
    return best;
  }

  /** The hypotheses that the obligation needs in one instance. Without the others, the general query is much easier. */
  async needed(
    open: Obligation,
    hypotheses: readonly Hypothesis[],
    values: Values,
  ): Promise<readonly Hypothesis[] | undefined> {
    const found = this.#caseOf(open, hypotheses, values);
    const core =
      typeof found === "string"
        ? undefined
        : await this.#solver.coreOf(found.assertions, found.assumed, instanceEffort);
    return core && hypotheses.filter((_, at) => core.includes(at));
  }

  #caseOf(open: Obligation, general: readonly Hypothesis[], values: Values): Case | "none" | "skipped" {
    const instance = this.instanceFor(values);
    if (!instance) return "skipped";
    const { model, claims, obligations } = instance;
    const wanted = open.place;
    const place = typeof wanted === "string" ? wanted : model.actions.find((action) => isSameAction(action, wanted));
    const claim = claims.get(open.claim.name);
    if (!place || !claim || !general.every((one) => claims.has(one.claim.name))) return "skipped";
    const hypotheses = general.map((one) => ({ ...one, claim: claims.get(one.claim.name)! }));
    const built = unlessUnsupported((): Case | "none" => {
      const own = obligations.at(claim, place);
      if (!own[0]) return "none";
      const fails = any(own.map(({ context, goal }) => all([...context, not(goal)])));
      return {
        instance,
        claim,
        place,
        hypotheses,
        assertions: [fails],
        assumed: hypotheses.map((one) => obligations.assume(one, own[0]!)),
      };
    });
    return built ?? "skipped";
  }

  instanceFor(values: Values): Instance | false {
    return cached(this.#known, keyOf(values), () => {
      const lowered = this.#instantiate(values);
      if (!lowered || envelopeCount(lowered) > maxEnvelopes) return false;
      // The proof is for any capacity. A network that drops messages keeps its own, so that it can be full.
      const networks = lowered.networks.map((one) => (one.overflow === "drop" ? one : { ...one, capacity: undefined }));
      const model = { ...lowered, networks };
      const obligations = unlessUnsupported(() => new Obligations(model));
      let machine: Machine | undefined;
      const claims = new Map(orderedClaimsOf(model).map((claim) => [claim.name, claim]));
      return obligations ? { model, claims, obligations, machine: () => (machine ??= createMachine(model)) } : false;
    });
  }
}

export const falseLemmasIn = ({ claims, machine }: Instance, state: State): readonly string[] =>
  [...claims.values()].flatMap((one) =>
    one.kind === "lemma" && !isTrue(machine().property(propertyOf(one)!, state)) ? one.name : [],
  );

/** Whether two actions of different instances are the same. */
export const isSameAction = (action: Action, other: Action): boolean =>
  action.name === other.name &&
  action.process?.name === other.process?.name &&
  action.span.start === other.span.start &&
  action.repairs === other.repairs;

export function unlessUnsupported<T>(encode: () => T): T | undefined {
  try {
    return encode();
  } catch (problem) {
    if (problem instanceof Unsupported) return undefined;
    throw problem;
  }
}
