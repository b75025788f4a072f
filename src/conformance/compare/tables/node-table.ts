/**
 * The transition table of one implemented node. A look-up has up to three levels:
 *
 *     the local view  →  a trigger  →  what else its step read when it was learned  →  transitions
 *
 * Most steps read little or nothing beyond the local view, so one entry serves very many rows.
 */
import { cached } from "../../../base/support/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { CodeNode, Input } from "../code/node.ts";
import type { NodeState } from "../code/node-state.ts";
import type { ReadRecorder } from "../memo/read-recorder.ts";
import { type Reads, readSetOf } from "../memo/read-set.ts";
import type { Sides, Successor } from "../product/outcome.ts";
import { restart, type Successors, type Trigger, type Triggers } from "../product/successors.ts";
import { Dependencies, type Dependency, type RowClasses } from "./dependencies.ts";
import { ForgedInputs } from "./forged-inputs.ts";
import type { InboxColumn } from "./inbox-column.ts";
import { RowTable } from "./row-table.ts";
import type { Cursor, Transition, TransitionVisitor } from "./transition.ts";
import { type WithinTable, withinResultCount, withinResults } from "./within-table.ts";

/** The result of one trigger. */
interface Outcome {
  readonly transitions: readonly Transition[];
  /** See `Successors.preventsDelay`. */
  readonly preventsDelay: boolean;
}

const noOutcome: Outcome = { transitions: [], preventsDelay: false };

/** The results of a computation in the rows in which it had the same dependency. They form a linked list. */
interface Results<Result> {
  readonly dependency: Dependency;
  /** If the computation called the definition's `within`: the state of the node that it passed. */
  readonly after: NodeState | undefined;
  /** The most recently used entry. Neighbouring rows mostly need the same one. */
  key: number;
  result: Result;
  /** All entries, if there is more than one. */
  byKey: Map<number, Result> | undefined;
  readonly next: Results<Result> | undefined;
}

/** A computation in one local view. It has either one result for all rows, or results that depend on the row. */
interface Memo<Result> {
  always: Result | undefined;
  results: Results<Result> | undefined;
}

interface Reaction extends Memo<Outcome> {
  readonly trigger: Trigger;
}

/** What a node can do in a row. */
export interface Status {
  /** See `Successors.isRestarting`. */
  readonly isRestarting: boolean;
  /** Whether the model has an enabled urgent action for the node. */
  readonly hasUrgent: boolean;
  readonly isReceiving: boolean;
  readonly first: readonly Reaction[];
  last: readonly Reaction[];
  /** Whether the inputs that never have an effect have been removed from `last`. */
  isPruned: boolean;
  readonly view: View;
}

/** Everything that has been learned about one local view. */
interface View extends Memo<Status> {
  /** By the id of the message. */
  readonly messages: (Reaction | undefined)[];
  /** For each list of forged messages, by its id, and for each single one. */
  forged: { readonly lists: Map<number, readonly Reaction[]>; readonly single: Map<Input, Reaction> } | undefined;
}

/** The tables that serve all nodes. */
export interface SharedTables {
  readonly within: WithinTable | undefined;
  readonly classes: Map<Reads, RowClasses>;
}

/** The table is emptied when it has learned this many results, if that is more than the rows that it has expanded. */
const maxUnprofitableResults = 1 << 18;

export class NodeTable {
  /** Whether the last expansion found a step that the node takes before time passes. */
  preventsDelay = false;
  readonly #cursor: Cursor;
  readonly #sides: Sides;
  readonly #successors: Successors;
  readonly #recorder: ReadRecorder;
  readonly #within: WithinTable | undefined;
  readonly #at: number;
  readonly #node: CodeNode;
  readonly #dependencies: Dependencies;
  readonly #views: RowTable<View>;
  readonly #inboxColumn: number;
  readonly #inbox: InboxColumn | undefined;
  readonly #forged: ForgedInputs | undefined;
  /** The visitor of the current expansion. */
  #visit!: TransitionVisitor;
  #learned = 0;
  #expanded = 0;

  /** `at` is the index of the node. */
  constructor(
    cursor: Cursor,
    sides: Sides & { readonly recorder: ReadRecorder },
    successors: Successors,
    { within, classes }: SharedTables,
    at: number,
  ) {
    const { layout } = cursor;
    const { model } = sides.model.machine;
    this.#cursor = cursor;
    this.#sides = sides;
    this.#successors = successors;
    this.#recorder = sides.recorder;
    this.#within = within;
    this.#at = at;
    this.#node = sides.nodes[at]!;
    this.#dependencies = new Dependencies(cursor, sides, at, classes);
    this.#views = new RowTable(layout, readSetOf(model, this.#dependencies.local), [at]);
    this.#inboxColumn = layout.inboxColumnOf(this.#node.name);
    this.#inbox = layout.columns[this.#inboxColumn] as InboxColumn | undefined;
    this.#forged = (model.byzantine ?? model.attacker) && new ForgedInputs(cursor, sides, successors, this.#node);
  }

  /** Returns the node's status in the cursor's row. */
  status(): Status {
    if (this.#learned > Math.max(maxUnprofitableResults, ++this.#expanded)) {
      this.#views.clear();
      this.#learned = this.#expanded = 0;
    }
    const view = this.#views.get(this.#cursor.row, newView);
    return view.always ?? this.#find(view) ?? this.#learnStatus(view);
  }

  /** Visits the node's transitions from the cursor's row. Returns false if the visitor has ended the expansion. */
  expand(status: Status, visit: TransitionVisitor): boolean {
    this.#visit = visit;
    const { first, isReceiving, last, view } = status;
    this.preventsDelay = false;
    if (!this.#followAll(first)) return false;
    if (!isReceiving) return true;
    if (!this.#receive(view) || !this.#receiveForged(view) || !this.#followAll(last)) return false;
    if (!status.isPruned) {
      status.last = last.filter(hasEffect);
      status.isPruned = true;
    }
    return true;
  }

  #receive({ messages }: View): boolean {
    if (!this.#inbox) return true;
    for (const { id, trigger } of this.#inbox.values[this.#cursor.row[this.#inboxColumn]!]!.deliverable) {
      while (messages.length <= id) messages.push(undefined);
      messages[id] ??= newReaction(trigger);
      if (!this.#follow(messages[id])) return false;
    }
    return true;
  }

  #receiveForged(view: View): boolean {
    const forged = this.#forged?.current();
    if (!forged || forged.messages.length === 0) return true;
    view.forged ??= { lists: new Map(), single: new Map() };
    const { lists, single } = view.forged;
    const known = lists.get(forged.id);
    if (known) return this.#followAll(known);
    const reactions = forged.messages.map(({ trigger, input }) => cached(single, input, () => newReaction(trigger)));
    if (!this.#followAll(reactions)) return false;
    // The code ignores most forged messages.
    lists.set(forged.id, reactions.filter(hasEffect));
    return true;
  }

  #followAll(reactions: readonly Reaction[]): boolean {
    for (let at = 0; at < reactions.length; at++) if (!this.#follow(reactions[at]!)) return false;
    return true;
  }

  #follow(reaction: Reaction): boolean {
    const outcome = reaction.always ?? this.#find(reaction) ?? this.#learnOutcome(reaction);
    if (outcome === noOutcome) return true;
    if (outcome.preventsDelay) this.preventsDelay = true;
    const { transitions } = outcome;
    for (let at = 0; at < transitions.length; at++) if (!this.#visit(transitions[at]!, reaction.trigger)) return false;
    return true;
  }

  #find<Result>(memo: Memo<Result>): Result | undefined {
    for (let results = memo.results; results; results = results.next) {
      const { dependency, after } = results;
      const within = after ? this.#within!.resultOf(this.#at, after) : 0;
      const key = dependency.classes.current() * withinResultCount + within;
      if (key === results.key) return results.result;
      const result = results.byKey?.get(key);
      if (!result) continue;
      results.key = key;
      results.result = result;
      return result;
    }
    return undefined;
  }

  // ------------------------------------------------------------------------------------------------------- learning

  #learnStatus(view: View): Status {
    const { state } = this.#cursor;
    const successors = this.#successors;
    const { clocks } = this.#sides.model;
    const compute = (): Status => {
      successors.detectLateStarts(state.states[0]!);
      const isRestarting = successors.isRestarting(state, this.#at);
      const { first, isReceiving, last } = isRestarting ? restarting : successors.triggersOf(state, this.#at);
      const hasUrgent = successors.hasUrgent && state.states.some((one) => clocks.urgent(one, this.#node));
      return {
        isRestarting,
        hasUrgent,
        isReceiving,
        first: first.map(newReaction),
        last: last.map(newReaction),
        isPruned: false,
        view,
      };
    };
    return this.#learn(view, compute, (status) => status);
  }

  #learnOutcome(reaction: Reaction): Outcome {
    const cursor = this.#cursor;
    const { state } = cursor;
    const { trigger } = reaction;
    const compute = () =>
      trigger.kind !== "message" || this.#isConnected(trigger.envelope)
        ? this.#successors.after(state, this.#at, trigger)
        : [];
    return this.#learn(reaction, compute, (all: readonly Successor[], { key }) => {
      // An input without effect adds nothing to the totals. It is counted once, as a call that was explored.
      for (const successor of all) if (successor.kind === "nothing") cursor.tally.counterOf(successor).count++;
      const successors = all.filter(({ kind }) => kind !== "nothing");
      if (successors.length === 0) return noOutcome;
      return {
        transitions: successors.map((successor) => cursor.learn(successor, key)),
        preventsDelay: successors.some((one) => this.#successors.preventsDelay(state, this.#at, trigger, one)),
      };
    });
  }

  #isConnected(envelope: Envelope): boolean {
    return this.#sides.model.inFlightMessages.isConnected(this.#cursor.state.states[0]!, envelope);
  }

  /** Runs a computation in the cursor's row, and stores its converted result under what it read. */
  #learn<Raw, Result>(memo: Memo<Result>, compute: () => Raw, convert: (raw: Raw, on: Dependency) => Result): Result {
    this.#learned++;
    this.#successors.steps.takeWithinCall();
    const recorded = this.#recorder.record(compute);
    const call = this.#successors.steps.takeWithinCall();
    const dependency = this.#dependencies.of(recorded.reads);
    const result = convert(recorded.result, dependency);
    if (dependency.isLocal && !call) memo.always = result;
    else if (!dependency.key.reads.isTotal) {
      const key = dependency.classes.current() * withinResultCount + (call ? withinResults.indexOf(call.result) : 0);
      let results = memo.results;
      while (results && (results.dependency !== dependency || results.after !== call?.after)) results = results.next;
      if (results) {
        results.byKey ??= new Map([[results.key, results.result]]);
        results.byKey.set(key, result);
      } else memo.results = { dependency, after: call?.after, key, result, byKey: undefined, next: memo.results };
    }
    return result;
  }
}

const restarting: Triggers = { first: [restart], isReceiving: false, last: [] };

const newView = (): View => ({ always: undefined, results: undefined, messages: [], forged: undefined });

const newReaction = (trigger: Trigger): Reaction => ({ always: undefined, results: undefined, trigger });

const hasEffect = ({ always }: Reaction): boolean => always !== noOutcome;
