/** A system together with what is checked of it. The exhaustive search, random runs and replays all step through this. */

import { errorText } from "../../base/support/index.ts";
import type { ModelFollower } from "../model/follower.ts";
import type { Observation } from "../model/projections.ts";
import { type Failure, messageOf, sourceOf } from "../outcome/violations.ts";
import { describeArguments, errorSite } from "../runtime/index.ts";
import { Condition } from "../scenario/conditions.ts";
import type { ConditionName, Settings } from "../scenario/options.ts";
import type { Learned, SearchPlan } from "../scenario/search-plan.ts";
import { awaitedStatement } from "../servers/index.ts";
import { UnexplorableError } from "../stores/index.ts";
import type { Progress } from "./enabled-moves.ts";
import type { NodeMove } from "./node-column.ts";
import { Observer } from "./observer.ts";
import { columns, type Row } from "./rows.ts";
import { Stalls } from "./stalls.ts";
import { System, type SystemOptions } from "./system.ts";

export class CheckedSystem {
  readonly system: System;
  readonly seed: number;
  readonly plan: SearchPlan;
  readonly learned: Learned;
  /** What the searches have seen of idle polls, and what they have left out (see `idle-rounds.ts`). */
  readonly polling = { mostIdleRounds: 0, hasFolded: false, hasSkipped: false, hasSkippedUserPolls: false };
  /** The time before which no `unref`ed timers are skipped, and whether a skip has left out faults (see `unref-skips.ts`). */
  readonly unrefSkips = { from: 0, hasOmittedFaults: false };
  /** Whether an exhaustive search has tried slow waits only with a bound on delays. */
  hasBoundedWaits = false;
  /** The first failure of `atEnd` in a row that `until` has cut. */
  unfinished: Failure | undefined;
  readonly stalls: Stalls;
  readonly observers: readonly Observer<unknown>[];
  /** The progress of the row that `examine` saw last. */
  progress: Progress = "running";
  readonly #always: Observer<Failure | null> | undefined;
  readonly #atEnd: Observer<Failure | null> | undefined;
  readonly #atUntil: Observer<Failure | null> | undefined;
  readonly #until: number;
  readonly #isReduced: boolean;
  readonly #projection: Observer<Observation> | undefined;
  readonly #follower: ModelFollower | undefined;

  constructor(settings: Settings, options: SystemOptions, follower: ModelFollower | undefined) {
    const system = new System(settings, options);
    const check = (kind: ConditionName) => {
      const fn = settings[kind];
      const condition = fn && new Condition(kind, fn);
      return condition && new Observer(kind, fn, system, options, (settled) => condition.failureOf(settled));
    };
    this.system = system;
    this.stalls = new Stalls(system.nodes, (row) => this.#deadlockIn(row));
    this.seed = options.seed;
    this.plan = options.plan;
    this.learned = options.learned;
    this.#always = check("always");
    this.#atEnd = check("atEnd");
    this.#atUntil = check("atUntil");
    this.#until = settings.until;
    this.#isReduced = options.isReduced;
    this.#follower = follower;
    this.#projection =
      follower &&
      new Observer("as", settings.as!, system, options, (settled) => {
        if (settled.ok) return follower.observationOf(settled.value);
        throw new UnexplorableError(`\`as\` throws ${errorText(messageOf(settled.error))}`, errorSite(settled.error));
      });
    this.observers = [this.#always, this.#atEnd, this.#atUntil, this.#projection].filter(
      (observer) => observer !== undefined,
    );
  }

  /** Whether `always` or `as` has read the clock. */
  get readsClockInEachRow(): boolean {
    return Boolean(this.#always?.readsClock || this.#projection?.readsClock);
  }

  initialRow(): Row {
    const row = this.system.newRow();
    if (this.#projection) this.#follow(row);
    return row;
  }

  /** Checks a row, and lists its moves unless it has a violation. */
  examine(row: Row): Failure | undefined {
    const { system } = this;
    if (row[columns.violation] !== 0) return system.failureOf(row);
    const failure = this.#always?.of(row);
    if (failure) return failure;
    this.progress = system.enabled.list(row);
    if (this.progress !== "end" && system.enabled.isStalled(row)) this.stalls.note(row);
    // A single run has no other outcome to fall back on.
    if (this.#isReduced) system.enabled.omitEarlyEnds(row);
    if (this.progress === "running") return undefined;
    if (this.progress === "cut") this.unfinished ??= this.#atEnd?.of(row) ?? undefined;
    if (this.progress === "cut") this.stalls.noteCut(row);
    const atEnd = this.progress === "end" ? (this.#deadlockIn(row) ?? this.#atEnd?.of(row)) : undefined;
    // Nothing happens between this row and `until`, except that keys expire.
    return atEnd ?? this.#atUntil?.of(system.clock.rowAt(row, this.#until)) ?? system.stages?.judge(row);
  }

  /** Like `Transitions.apply`, and the model follows the step. */
  apply(row: Row, move: NodeMove, branch: number, target: Row): number {
    const branches = this.system.transitions.apply(row, move, branch, target);
    if (this.#projection && target[columns.violation] === 0) this.#follow(target);
    return branches;
  }

  #follow(row: Row): void {
    const next = this.#follower!.after(row[columns.model]!, this.#projection!.of(row));
    if (typeof next === "number") row[columns.model] = next;
    else row[columns.violation] = this.system.violations.idOf(next);
  }

  #deadlockIn(row: Row): Failure | undefined {
    const { system } = this;
    const nodes = system.stages?.startedIn(row) ?? system.nodes;
    const looping = system.stages?.housekeeping.loopingIn(row) ?? [];
    const waiting = nodes.filter((node) => node.valueIn(row).state.status !== "returned" && !looping.includes(node));
    if (waiting.length === 0) return undefined;
    const lines = waiting.map((node) => {
      const { calls, timers, keepsTimers } = node.valueIn(row).state;
      if (calls.length === 0 && keepsTimers)
        return `${node.name} waits for a promise that its unref'ed timers have not settled`;
      if (calls.length === 0 && timers.some(({ site }) => !site.isInPackage))
        return `${node.name} waits for a promise, but all of its timers are unref'ed, so Node would exit`;
      const statements = calls.flatMap((call) => {
        const at = system.names.indexOf(call.target);
        return call.connection ? awaitedStatement(system.servers[at]!, row[columns.actors + at]!, call) : [];
      });
      if (statements.length > 0) return `${node.name} waits for ${statements.join(", and for ")}`;
      const awaited = calls.map(({ target, method, args }) => `${target}.${method}(${describeArguments(args, 60)})`);
      return calls.length > 0
        ? `${node.name} waits for the answer to ${awaited.join(", ")}`
        : `${node.name} waits for a promise that nothing can settle: it has no call in flight and no timer`;
    });
    const site = waiting.flatMap((node) => node.valueIn(row).state.calls)[0]?.site;
    return { kind: "deadlock", node: waiting[0]!.name, message: lines.join("\n"), ...sourceOf(site) };
  }
}
