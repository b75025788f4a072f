/** Defines where the moves of `enabled-moves.ts` lead. */
import type { Interner } from "../../base/row-search/index.ts";
import { assertionIn, type Violations } from "../outcome/violations.ts";
import type { ServerTable } from "../servers/index.ts";
import { type Answer, type Request, type StoreStep, type StoreTable, UnexplorableError } from "../stores/index.ts";
import type { Effects } from "./effects.ts";
import type { SystemParts } from "./enabled-moves.ts";
import type { CallerEdit, NodeStep } from "./moves.ts";
import type { ColumnValue, NodeColumn, NodeMove } from "./node-column.ts";
import type { NumberedAnswer } from "./pending-calls.ts";
import { columns, type Row } from "./rows.ts";
import { slowOutcomes } from "./slow-waits.ts";
import type { Stages } from "./stages.ts";
import type { SystemFacts } from "./system-facts.ts";
import { isPromptTimer } from "./timer-keys.ts";

/** The parts of a `System` that a move reads or changes. */
interface MovedSystem extends SystemParts {
  readonly stores: readonly (StoreTable | ServerTable)[];
  readonly stages: Stages | undefined;
  readonly effects: Effects | undefined;
  readonly violations: Violations;
  readonly facts: SystemFacts;
  readonly requests: Interner<Request>;
  answerOf(answer: Answer): NumberedAnswer;
  timeOf(row: Row): number;
}

/** A store's step, with what the search derives from it. */
interface StoreEntry extends StoreStep {
  readonly answer: NumberedAnswer;
  readonly violation: number;
}

const hasWaits = ({ openings }: NodeStep): boolean => openings.length > 0;

export class Transitions {
  /** The node's step in the last move that `apply` made, if a node ran. */
  lastStep: NodeStep | undefined;
  /** How many outcomes of that move have a slow wait. They follow the others. */
  lastSlowCount = 0;
  /** The store's step in the last move that `apply` made, if a call reached a store. */
  lastStoreStep: StoreStep | undefined;
  readonly #system: MovedSystem;
  readonly #maxLate: number;
  readonly #storeEntries = new Map<StoreStep, StoreEntry>();

  constructor(system: MovedSystem, maxLate: number) {
    this.#system = system;
    this.#maxLate = maxLate;
  }

  /** The number of distinct steps that stores have taken. */
  get storeSteps(): number {
    return this.#storeEntries.size;
  }

  /**
   * Writes the row after a move to `target`. A move has several outcomes if it chooses `random` values or a slow
   * wait: `branch` selects one, and the result is their number.
   */
  apply(row: Row, move: NodeMove, branch: number, target: Row): number {
    const system = this.#system;
    target.set(row);
    this.lastStep = undefined;
    this.lastSlowCount = 0;
    this.lastStoreStep = undefined;
    const { owner, kind } = move;
    if (!owner) {
      this.#applyOwnerless(target, move);
      return 1;
    }
    const column = columns.actors + owner.index;
    const value = owner.values[row[column]!]!;
    switch (kind) {
      case "start":
        system.stages?.renewBudgets(target, owner);
        break;
      case "arrive": {
        system.facts.made.arrive = true;
        const receiver = system.nodeAt(move.call!.target);
        const { request } = move.call!;
        if (request.hasCallback) return this.#callStoreWithCallback(value, move, target);
        const entry = receiver ? undefined : this.#callStore(request, move, target);
        system.effects?.addArrival(row, move, entry, target);
        if (!entry?.isBlocked) target[column] = owner.after(value, move, entry?.answer);
        return receiver ? this.#run(receiver, move, branch, target) : 1;
      }
      case "lose":
        target[column] = owner.after(value, move);
        return 1;
      case "answer": {
        system.effects?.addAnswer(move);
        const server = move.ending?.refusalLimit !== undefined && system.nodeAt(move.call!.target);
        if (server) target[columns.actors + server.index] = server.refusing(server.valueIn(row), owner);
        break;
      }
      case "crash": {
        system.facts.made.crash = true;
        target[columns.crash]!++;
        target[column] = owner.after(value, move);
        const edit = owner.callerEdits.crash(value.state);
        if (edit) this.#editCallers(target, edit);
        return 1;
      }
      case "fail":
        system.facts.made.fail = true;
        target[columns.fail]!++;
        system.http.noteFailure(move.call!, value.state);
        break;
      case "connect":
      case "refuse":
        system.outages.answerAttempt(target, move, system.timeOf(row));
        break;
      case "timer":
      case "immediate":
      case "task":
        system.facts.made.timer = true;
        if (isPromptTimer(move, value)) system.clock.reachPromptTimer(target, value.loop.timers[0]!.due);
        break;
    }
    return this.#run(owner, move, branch, target);
  }

  #applyOwnerless(row: Row, move: NodeMove): void {
    const system = this.#system;
    switch (move.kind) {
      case "outage":
        system.facts.made.outage = true;
        system.outages.begin(row, move, system.timeOf(row));
        break;
      case "freeze":
      case "resume":
        system.facts.made.pause = true;
        system.pauses.apply(row, move, system.timeOf(row));
        break;
      case "skip":
        if (system.scheduling) system.scheduling.idleTimers.expectsPolls = true;
        for (const { node: index, timer, by } of move.shifts!) {
          const node = system.nodeAt(index)!;
          row[columns.actors + index] = node.postponed(node.valueIn(row), timer, by);
        }
        break;
      default:
        system.facts.made.late ||= system.clock.isLate(move);
        if (move.kind === "defer" && row[columns.paused] === 0) row[columns.heldStarts]!++;
        else if (move.kind === "defer") system.pauses.defer(row, system.leases.deferralIn(row));
        system.clock.pass(row, move);
        system.pauses.endDeferral(row, system.timeOf(row));
    }
  }

  /** The store and the node each run the method once, with a throwaway copy of the other. */
  #callStoreWithCallback(value: ColumnValue, move: NodeMove, target: Row): number {
    const system = this.#system;
    const { owner } = move as NodeMove & { readonly owner: NodeColumn };
    const { target: index, call, request: given } = move.call!;
    const store = system.stores[index] as StoreTable;
    const state = target[columns.actors + index]!;
    const now = system.timeOf(target);
    const input = {
      kind: "callback",
      call,
      key: `${index} ${state} ${given.method}`,
      prepare: () => store.methodIn(state, given.method),
    } as const;
    const request = system.requests.intern(`${owner.index} ${value.local} ${call}`, (id) => ({
      ...given,
      id,
      runInCaller: (method, time) => owner.table.tryCallback(value.local, { ...input, prepare: () => method }, time),
    }));
    const { answer } = this.#callStore(request, move, target);
    this.#takeStep(owner, owner.callbackStep(value, move, now, input, answer), target);
    return 1;
  }

  #callStore(request: Request, move: NodeMove, target: Row): StoreEntry {
    const { target: index } = move.call!;
    const store = this.#system.stores[index]!;
    const state = target[columns.actors + index]!;
    const now = this.#system.timeOf(target);
    let step: StoreStep;
    try {
      step = store.step(state, request, now);
    } catch (problem) {
      if (!request.connection || !(problem instanceof UnexplorableError)) throw problem;
      const made = move.owner!.valueIn(target).state.calls.find(({ call }) => call === move.call!.call);
      throw new UnexplorableError(problem.message, made?.site);
    }
    const entry = this.#storeEntries.get(step) ?? this.#entryOf(store, request, step);
    target[columns.actors + index] = entry.state;
    target[columns.violation] = entry.violation;
    this.lastStoreStep = step;
    return entry;
  }

  #entryOf(store: StoreTable | ServerTable, { method }: Request, step: StoreStep): StoreEntry {
    const system = this.#system;
    const assertion = assertionIn(store.name, step.error);
    const violation = assertion ? system.violations.idOf(assertion) : 0;
    const entry = { ...step, answer: system.answerOf(step.answer), violation };
    this.#storeEntries.set(step, entry);
    system.facts.addStoreStep(store, method, step);
    return entry;
  }

  #run(node: NodeColumn, move: NodeMove, branch: number, target: Row): number {
    const system = this.#system;
    const value = node.valueIn(target);
    const now = system.timeOf(target);
    const steps = node.stepsOf(value, move, now);
    const slow =
      steps.some(hasWaits) && !system.stages?.isPreparing(target, node)
        ? slowOutcomes(target, node, move, steps, {
            nodes: system.stages?.startedIn(target) ?? system.nodes,
            now,
            mayBeLate: target[columns.late]! < this.#maxLate || system.pauses.hasBudget(target),
          })
        : undefined;
    this.#takeStep(node, steps[branch] ?? node.slowStepOf(value, move, now, slow![branch - steps.length]!), target);
    this.lastSlowCount = slow?.length ?? 0;
    if (this.lastSlowCount > 0) system.facts.overtakenNode ??= node.name;
    return steps.length + this.lastSlowCount;
  }

  #takeStep(node: NodeColumn, step: NodeStep, target: Row): void {
    target[columns.actors + node.index] = step.value;
    for (let at = 0; at < step.edits.length; at++) this.#editCallers(target, step.edits[at]!);
    if (step.failure) target[columns.violation] = this.#system.violations.idOf(step.failure);
    this.lastStep = step;
  }

  #editCallers(row: Row, edit: CallerEdit): void {
    for (const node of this.#system.nodes) {
      const column = columns.actors + node.index;
      row[column] = node.edited(row[column]!, edit);
    }
  }
}
