/**
 * Holds the results of a log check so far. A time limit or an interrupt can terminate the check at any point without
 * unwinding the stack, so each result is stored here as soon as it is known, and the outcome is built from this object.
 */
import type { Advisor } from "./advisor.ts";
import type { LogErrors } from "./log/log-errors.ts";
import type { Survey } from "./log/survey.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { whyNotLocal } from "./model/locality.ts";
import type { Conformance, ConformanceOutcome, ConformancePhase, Stop } from "./outcome.ts";
import type { PathCheck } from "./path-check.ts";
import type { LogSearch, PreparedSearch } from "./prepare-search.ts";
import type { Rejection } from "./rejection.ts";
import type { Remedy } from "./remedies.ts";
import type { SearchNode } from "./search-node.ts";

/** One search from the start of the log, with the invariants along its path. Larger bounds need a new pass. */
export interface Pass {
  readonly survey: Survey;
  readonly fitted: FittedModel;
  readonly search: PreparedSearch;
  readonly path: PathCheck;
  readonly advisor: Advisor | undefined;
  recent: readonly SearchNode[];
}

export interface FinishedPass {
  readonly pass: Pass;
  readonly attempt: LogSearch;
}

const explainedBy = ({ search }: Pass): number => search.partial().result.furthest?.explained ?? 0;

export class Progress {
  readonly damage: LogErrors;
  phase: ConformancePhase = "reading";
  survey: Survey | undefined;
  /** The pass that determines the verdict. */
  decided: FinishedPass | undefined;
  rejection: Rejection | undefined;
  remedies: Remedy[] = [];
  #current: Pass | undefined;
  /** The earlier pass that got furthest. */
  #earlier: Pass | undefined;

  constructor(damage: LogErrors) {
    this.damage = damage;
  }

  /** The number of events that the latest pass has explained. */
  get explained(): number {
    return this.#current ? explainedBy(this.#current) : 0;
  }

  begin(pass: Pass): void {
    this.#earlier = this.#furthestPass();
    this.#current = pass;
    this.phase = "search";
  }

  /** Discards the verdict because the bounds turned out to be too small. */
  retract(): void {
    this.decided = undefined;
    this.rejection = undefined;
    this.remedies = [];
  }

  conformance({ pass: { survey, fitted, path, advisor, recent }, attempt }: FinishedPass): Conformance {
    const { damage, rejection, remedies } = this;
    const notLocal = whyNotLocal(fitted.lean);
    const { requests } = attempt.moves.context.matcher;
    return {
      survey,
      origins: damage.origins,
      sequences: [...(requests?.sequences.values() ?? [])],
      damage: damage.diagnostics,
      damageCount: damage.count,
      isContradictory: damage.isContradiction,
      fitted,
      attempt,
      result: attempt.result,
      path: path.report(),
      recent,
      remedies,
      ...(rejection ? { rejection } : {}),
      ...(notLocal === undefined ? {} : { notLocal }),
      ...(advisor ? { advice: advisor.advice() } : {}),
    };
  }

  /** The inconclusive outcome of a search that a limit of the model has ended. Undefined if none has begun. */
  limitedBy(limit: string): ConformanceOutcome | undefined {
    const pass = this.#furthestPass();
    if (!pass) return undefined;
    const attempt = pass.search.partial();
    const result = { ...attempt.result, limits: [limit] };
    return { kind: "held", conformance: this.conformance({ pass, attempt: { ...attempt, result } }) };
  }

  stoppedBy(limit: Stop["limit"]): ConformanceOutcome {
    const { damage, survey, phase } = this;
    const stop = { limit, phase };
    const pass = this.#furthestPass();
    const finished = this.decided ?? (pass && { pass, attempt: pass.search.partial() });
    if (finished) return { kind: "held", conformance: { ...this.conformance(finished), stop } };
    const isContradictory = survey !== undefined && damage.isContradiction;
    return {
      kind: "stopped",
      stop,
      diagnostics: damage.diagnostics,
      isContradictory,
      ...(survey && { events: survey.events }),
    };
  }

  /** A violation that an earlier pass found counts until a later pass has checked that state again. */
  #furthestPass(): Pass | undefined {
    const current = this.#current;
    const earlier = this.#earlier;
    if (!current || !earlier) return current;
    const violatedIn = earlier.path.violatedIn;
    if (current.path.hasViolation) return current;
    if (violatedIn !== undefined) return current.path.states > violatedIn ? current : earlier;
    return explainedBy(earlier) > explainedBy(current) ? earlier : current;
  }
}
