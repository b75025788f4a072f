/**
 * Adds lemmas until some goals, and all that they need, are inductive in every scope. Each counterexample to induction
 * either gives a new lemma, or shows that no lemma of this level excludes its state. The state after the step must then
 * be admitted too, which refutes the lemma that the step breaks.
 */
import type { Claim } from "../../prover/index.ts";
import type { Counterexample, Scope } from "../bounded/index.ts";
import type { Clause } from "../clauses/index.ts";
import { Learner, type Level } from "../learning/index.ts";
import type { Candidates } from "./candidates.ts";
import type { Workspace } from "./workspace.ts";

interface Options {
  /**
   * The model's lemmas and invariants that are not claimed. A lemma is preferred to a new clause, and an invariant is
   * not.
   */
  readonly spare: readonly Claim[];
  isBanned(clause: Clause): boolean;
  prefersLaws(): boolean;
  onProgress(candidates: number): void;
}

/** A claim that no lemmas of the level make inductive. */
interface Stuck {
  readonly claim: string;
  readonly scope: Scope;
  /** The step before which a state could not be excluded. */
  readonly place: Counterexample["place"];
}

export class Strengthening {
  /** The clauses that exclude a counterexample to one of the model's own claims. */
  readonly learnedForClaims: Clause[] = [];
  readonly #workspace: Workspace;
  readonly #candidates: Candidates;
  readonly #options: Options;
  #spare = new Set<Claim>();
  #level: Level | undefined;
  #learner: Learner | undefined;

  constructor(workspace: Workspace, candidates: Candidates, options: Options) {
    this.#workspace = workspace;
    this.#candidates = candidates;
    this.#options = options;
  }

  /** Keeps the candidates, but forgets the states that the last level could not exclude. */
  startLevel(level: Level): void {
    if (level === this.#level) return;
    this.#level = level;
    this.#learner = new Learner({ ...this.#workspace, ...this.#options, level });
    this.#spare = new Set(this.#options.spare);
  }

  /** Returns undefined if all goals are inductive. */
  async run(goals: readonly string[]): Promise<Stuck | undefined> {
    const [candidates, learner] = [this.#candidates, this.#learner!];
    for (;;) {
      this.#options.onProgress(candidates.believed.size);
      const open = await candidates.nextCounterexample(goals);
      if (!open) return undefined;
      const { statement, scope, counterexample } = open;
      const lemma = counterexample.isInitial ? undefined : await this.#exclude(counterexample, scope);
      if (lemma) {
        candidates.believed.add(lemma);
        if (typeof lemma !== "string" && typeof statement === "string") this.learnedForClaims.push(lemma);
      } else if (typeof statement === "string") return { claim: statement, scope, place: counterexample.place };
      else {
        const isRefuted = learner.admit({ table: scope.table, cells: counterexample.after() });
        const refuted = [...candidates.believed].filter((one) => typeof one !== "string" && isRefuted(one));
        candidates.drop([statement, ...refuted]);
      }
    }
  }

  async #exclude({ before, slices, violates }: Counterexample, { table }: Scope): Promise<Clause | string | undefined> {
    const take = (kind: Claim["kind"]): string | undefined => {
      const claim = [...this.#spare].find((one) => one.kind === kind && violates(one.name));
      if (claim) this.#spare.delete(claim);
      return claim?.name;
    };
    return take("lemma") ?? (await this.#learner!.exclude({ table, cells: before }, slices)) ?? take("invariant");
  }
}
