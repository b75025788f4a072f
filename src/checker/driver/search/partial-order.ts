/**
 * Tries the search with partial-order reduction when the full search reaches the planned sizes:
 *
 *     result of an attempt      the full search
 *     none                      continues, up to the next attempt
 *     no trace                  stops: everything holds, or a `reachable` claim is never met
 *     a trace                   looks for a shortest one, up to a fixed size
 *
 * An attempt is made in a pause of the full search, or else after it. Its result does not depend on that moment, and
 * the search for a shortest trace ends with a level. So the number of workers does not affect the result.
 */
import type { Verdict } from "../../counterexample/index.ts";
import type { Failure, Label, Machine, State, Step } from "../../interpreter/index.ts";
import { type ReducedOptions, type ReducedResult, searchReduced } from "../../partial-order/index.ts";
import type { LevelObserver, Outcome, SearchStatistics, Violation } from "../../search/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { PartialOrderPlan, SearchRequest } from "../request/request.ts";
import { withCutCounters } from "./cut-bounds.ts";

type Found = Outcome<State, Step, Label, Failure>;
type Problem = Violation<State, Step, Label, Failure>;

const tracedIn = (outcome: Found): readonly Problem[] =>
  outcome.kind === "violated" ? outcome.violations.filter(({ kind }) => kind !== "unreached") : [];

const subjectOf = (problem: Problem): string => ("property" in problem ? `property ${problem.property}` : problem.kind);

export class PartialOrderAttempt {
  readonly #plan: PartialOrderPlan;
  readonly #continues: boolean;
  readonly #maxStates: number;
  readonly #search: (work: ReducedOptions["work"]) => Promise<ReducedResult | string>;
  /** The full search may restart with fewer states before its next pause. */
  #mostStates = 0;
  /** The position of the next attempt in the plan. */
  #next = 0;
  /** Why the last attempt gave up. */
  #reason: string | undefined;
  result: ReducedResult | undefined;

  constructor(machine: Machine, plan: PartialOrderPlan, request: SearchRequest, watch: CheckerSupervisor) {
    this.#plan = plan;
    this.#continues = request.continue;
    this.#maxStates = request.maxStates ?? Number.POSITIVE_INFINITY;
    this.#search = (work) =>
      searchReduced(machine.model, {
        continueAfterViolation: request.continue,
        deadlock: request.deadlock,
        watch,
        initial: () => machine.initialStates(),
        counting: (searchable) => withCutCounters(searchable, machine),
        work,
        onPause: async () => "trying partial-order reduction",
      });
  }

  /** Observes the levels of the full search. */
  readonly observeLevel: LevelObserver = ({ total }) => {
    this.#mostStates = Math.max(this.#mostStates, total);
    const [first] = this.result ? tracedIn(this.result.outcome) : [];
    // The violation that a configuration expects is the shallowest one, which the reduced search need not find first.
    const { expects = first?.kind, shortensUntil } = this.#plan;
    return first && total >= shortensUntil && (this.#continues || first.kind === expects) ? "stop" : "continue";
  };

  /** Makes the largest attempt that is due, which decides all that a smaller one would. Called in the full search's pauses. */
  async makeIfDue({ states }: SearchStatistics): Promise<void> {
    const { attempts } = this.#plan;
    const size = Math.max(this.#mostStates, states);
    const due = attempts.findLastIndex(({ startsAt }) => startsAt <= size && startsAt < this.#maxStates);
    if (this.result || due < this.#next) return;
    this.#next = due + 1;
    const found = await this.#search(attempts[due]!.work);
    if (typeof found === "string") this.#reason = found;
    else this.result = found;
  }

  /** Makes an attempt that is due, and then does `work` only if there is still no result. */
  async unlessDecided(
    statistics: SearchStatistics,
    work: () => Promise<"continue" | "stop">,
  ): Promise<"continue" | "stop"> {
    await this.makeIfDue(statistics);
    return this.result ? "continue" : work();
  }

  /** Why there is no result. */
  get unused(): Verdict["partialOrderUnused"] {
    const next = this.#plan.attempts[this.#next];
    // The full search may report more states than this limit.
    const isCapped = next !== undefined && this.#maxStates <= next.startsAt;
    const reason = this.#reason ?? (isCapped ? "`--max-states` is too low" : "a limit came first");
    return { tried: this.#next > 0, reason, ...(next && { nextAttemptAt: next.startsAt }) };
  }

  /** Whether the full search has nothing left to find. */
  get isFinal(): boolean {
    return this.result !== undefined && tracedIn(this.result.outcome).length === 0;
  }

  /** Returns the result to report instead of the outcome of the full search, if any. */
  async resultAfter(full: Found): Promise<ReducedResult | undefined> {
    const shortest = tracedIn(full);
    const limit = full.kind === "holds" ? undefined : full.limit;
    if (shortest.length > 0 && (limit === undefined || !this.#continues)) return undefined;
    // The full search may have ended before its next pause.
    if (limit !== "time" && limit !== "interrupted") await this.makeIfDue(full.statistics);
    const result = this.result;
    if (result?.outcome.kind !== "violated") return shortest.length === 0 ? result : undefined;
    const others = result.outcome.violations.filter((one) => !shortest.map(subjectOf).includes(subjectOf(one)));
    const [first, ...rest] = [...shortest, ...others];
    return { ...result, outcome: { ...result.outcome, violations: [first!, ...rest] } };
  }
}
