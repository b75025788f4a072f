/**
 * The transition table of one implemented node. Its key is the node's view: the node's own column, and what its actions
 * and faults read of the other columns. For each view it holds the transitions of each trigger that has occurred there.
 */
import { cached } from "../../../base/source/index.ts";
import type { Envelope } from "../../../checker/interpreter/index.ts";
import type { CodeNode, Input, NodeState } from "../code/node.ts";
import { actionsOfNode, type ReadSet, readSetOf } from "../memo/read-set.ts";
import type { Sides } from "../outcome.ts";
import { restart, type Successors, type Trigger, type Triggers } from "../successors.ts";
import { ForgedInputs } from "./forged-inputs.ts";
import type { InboxColumn } from "./inbox-column.ts";
import { RowTable } from "./row-table.ts";
import type { Cursor, Transition, TransitionVisitor } from "./transition.ts";
import { type WithinTable, withinResults } from "./within-table.ts";

/** What one trigger does. */
interface Reaction {
  readonly transitions: readonly Transition[];
  /** See `Successors.preventsDelay`. */
  readonly preventsDelay: boolean;
  /**
   * Set if the transitions depend on the definition's `within`, which reads the other nodes too. They are then in
   * `byResult`, by the index of its result.
   */
  readonly within?: {
    readonly trigger: Trigger;
    readonly after: NodeState;
    readonly byResult: (Reaction | undefined)[];
  };
}

const noReaction: Reaction = { transitions: [], preventsDelay: false, within: undefined };

/** Everything that has been learned about one view. The lists of reactions leave out those without transitions. */
export interface View {
  /** See `Successors.isRestarting`. */
  readonly isRestarting: boolean;
  /** Whether the model has an enabled urgent action for the node. */
  readonly hasUrgent: boolean;
  readonly isReceiving: boolean;
  first: readonly Reaction[] | undefined;
  /** By message id. */
  readonly messages: (Reaction | undefined)[];
  /** For each list of forged inputs, by its id, and for each single input. */
  forged: { readonly lists: Map<number, readonly Reaction[]>; readonly single: Map<Input, Reaction> } | undefined;
  last: readonly Reaction[] | undefined;
}

export class NodeTable {
  /** Whether the last expansion found a step that the node takes before time passes. */
  preventsDelay = false;
  readonly #cursor: Cursor;
  readonly #sides: Sides;
  readonly #successors: Successors;
  readonly #within: WithinTable | undefined;
  readonly #at: number;
  readonly #node: CodeNode;
  readonly #table: RowTable<View>;
  readonly #inboxColumn: number;
  readonly #inbox: InboxColumn | undefined;
  readonly #forged: ForgedInputs | undefined;
  readonly #visit: TransitionVisitor;

  /** `at` is the index of the node. */
  constructor(
    cursor: Cursor,
    sides: Sides,
    successors: Successors,
    within: WithinTable | undefined,
    at: number,
    visit: TransitionVisitor,
  ) {
    const { layout } = cursor;
    this.#cursor = cursor;
    this.#sides = sides;
    this.#successors = successors;
    this.#within = within;
    this.#at = at;
    this.#node = sides.nodes[at]!;
    this.#table = new RowTable(layout, nodeReadSet(sides, this.#node), [at]);
    this.#inboxColumn = layout.inboxColumnOf(this.#node.name);
    this.#inbox = layout.columns[this.#inboxColumn] as InboxColumn | undefined;
    this.#forged = sides.model.machine.model.byzantine && new ForgedInputs(cursor, sides, successors, this.#node);
    this.#visit = visit;
  }

  /** Returns the node's view of the cursor's row. */
  view(): View {
    return this.#table.get(this.#cursor.row, this.#learnView);
  }

  /** Visits the node's transitions from the cursor's row. Returns false if the visitor has ended the expansion. */
  expand(view: View): boolean {
    this.preventsDelay = false;
    if (view.first) {
      if (!this.#followAll(view.first)) return false;
    } else {
      view.first = this.#learnAll(view.isRestarting ? [restart] : this.#triggers().first);
      if (!view.first) return false;
    }
    if (!view.isReceiving) return true;
    if (!this.#receive(view) || (this.#forged && !this.#receiveForged(view, this.#forged))) return false;
    if (view.last) return this.#followAll(view.last);
    view.last = this.#learnAll(this.#triggers().last);
    return view.last !== undefined;
  }

  #receive({ messages }: View): boolean {
    if (!this.#inbox) return true;
    for (const { id, envelope } of this.#inbox.values[this.#cursor.row[this.#inboxColumn]!]!.deliverable) {
      while (messages.length <= id) messages.push(undefined);
      messages[id] ??= this.#learnMessage(envelope);
      const reaction = messages[id];
      if (reaction !== noReaction && !this.#follow(reaction)) return false;
    }
    return true;
  }

  #receiveForged(view: View, forged: ForgedInputs): boolean {
    const { id, messages } = forged.current();
    if (messages.length === 0) return true;
    view.forged ??= { lists: new Map(), single: new Map() };
    const { lists, single } = view.forged;
    const known = lists.get(id);
    if (known) return this.#followAll(known);
    const reactions = this.#collect(messages, ({ envelope, input }) =>
      cached(single, input, () => this.#learnMessage(envelope)),
    );
    if (reactions) lists.set(id, reactions);
    return reactions !== undefined;
  }

  #followAll(reactions: readonly Reaction[]): boolean {
    for (const reaction of reactions) if (!this.#follow(reaction)) return false;
    return true;
  }

  #follow(reaction: Reaction): boolean {
    const { transitions, preventsDelay } = reaction.within ? this.#resolved(reaction.within) : reaction;
    if (preventsDelay) this.preventsDelay = true;
    for (const transition of transitions) if (!this.#visit(transition)) return false;
    return true;
  }

  #resolved({ trigger, after, byResult }: NonNullable<Reaction["within"]>): Reaction {
    const result = this.#within!.resultOf(this.#at, after);
    byResult[result] ??= this.#reactionTo(trigger);
    return byResult[result];
  }

  // ------------------------------------------------------------------------------------------------------- learning

  readonly #learnView = (): View => {
    const { state } = this.#cursor;
    const successors = this.#successors;
    const { clocks } = this.#sides.model;
    successors.detectLateStarts(state.states[0]!);
    const isRestarting = successors.isRestarting(state, this.#at);
    return {
      isRestarting,
      hasUrgent: successors.hasUrgent && state.states.some((one) => clocks.urgent(one, this.#node)),
      isReceiving: !isRestarting && this.#triggers().isReceiving,
      first: undefined,
      messages: [],
      forged: undefined,
      last: undefined,
    };
  };

  #triggers(): Triggers {
    return this.#successors.triggersOf(this.#cursor.state, this.#at);
  }

  #learnAll(triggers: readonly Trigger[]): readonly Reaction[] | undefined {
    return this.#collect(triggers, (trigger) => this.#learn(trigger));
  }

  /**
   * Learns and follows reactions one by one, so that the code is not called again after a divergence. Returns undefined
   * if the visitor has ended the expansion.
   */
  #collect<Item>(items: readonly Item[], learn: (item: Item) => Reaction): readonly Reaction[] | undefined {
    const reactions: Reaction[] = [];
    for (const item of items) {
      const reaction = learn(item);
      if (reaction === noReaction) continue;
      if (!this.#follow(reaction)) return undefined;
      reactions.push(reaction);
    }
    return reactions.slice();
  }

  #learnMessage(envelope: Envelope): Reaction {
    const isConnected = this.#sides.model.inFlightMessages.isConnected(this.#cursor.state.states[0]!, envelope);
    return isConnected ? this.#learn({ kind: "message", envelope }) : noReaction;
  }

  #learn(trigger: Trigger): Reaction {
    this.#successors.takeWithinCall();
    const reaction = this.#reactionTo(trigger);
    const call = this.#successors.takeWithinCall();
    if (!call) return reaction;
    const byResult = withinResults.map((result) => (result === call.result ? reaction : undefined));
    return { transitions: [], preventsDelay: false, within: { trigger, after: call.after, byResult } };
  }

  #reactionTo(trigger: Trigger): Reaction {
    const cursor = this.#cursor;
    const { state } = cursor;
    const all = this.#successors.after(state, this.#at, trigger);
    // An input without effect adds nothing to the totals. It is counted once, as a call that was explored.
    for (const successor of all) if (successor.kind === "nothing") cursor.tally.counterOf(successor).count++;
    const successors = all.filter(({ kind }) => kind !== "nothing");
    if (successors.length === 0) return noReaction;
    return {
      transitions: successors.map((successor) => cursor.learn(successor, this.#table)),
      preventsDelay: successors.some((one) => this.#successors.preventsDelay(state, this.#at, trigger, one)),
      within: undefined,
    };
  }
}

/** Returns everything that `Successors` reads when it computes the successors for a trigger of this node. */
function nodeReadSet({ model: side, values }: Sides, node: CodeNode): ReadSet {
  const { model } = side.machine;
  // Two messages that differ only in their extra payload must not be in flight together.
  const hasOwnPayload = ({ message, from }: Envelope) => message.name in values.views && node.isCalled(from);
  return readSetOf(model, {
    actions: actionsOfNode(model, node),
    parts: node.parts,
    conditions: model.constraints,
    variables: (variable, owner) => (owner !== undefined && node.isCalled(owner)) || side.memory.has(variable),
    messages: Object.keys(values.views).length > 0 ? hasOwnPayload : undefined,
  });
}
