/**
 * Computes the successors for a synchronous round. All nodes step at once, each with the messages sent to it in the
 * previous round, and the model runs the same round as a single step. A node may crash in the middle of its part.
 */
import type { Envelope, State, Step } from "../../../checker/interpreter/index.ts";
import { comparedFields } from "../code/compared-fields.ts";
import type { CodeNode, Input } from "../code/node.ts";
import { widenedEnvelope } from "../code/widening.ts";
import type { Explained } from "../model/adversary.ts";
import { cutOrWrong } from "./cut-or-wrong.ts";
import type { Disagreement, ModelSide } from "./model-side.ts";
import {
  asImplementationError,
  cutSuccessors,
  reachedBy,
  type Sides,
  type Successor,
  sharedIn,
  unfollowedSuccessor,
} from "./outcome.ts";
import type { ProductEvent, ProductState, RoundPart } from "./product-state.ts";

export function* roundsOf(sides: Sides, pair: ProductState): Generator<Successor> {
  const { model, nodes } = sides;
  const [state] = pair.states;
  const { outcomes, cuts } = model.synchrony.outcomes(pair.states);
  yield* cutSuccessors(cuts);
  if (outcomes.length === 0) return;
  const active = nodes.filter(
    (node, at) => pair.nodes[at]!.up && !model.isPaused(state!, node) && !model.isByzantine(state!, node),
  );
  const names = active.flatMap(({ parts }) => parts.map(({ name }) => name));
  for (const received of model.synchrony.inboxes(state!, names)) {
    const possible = outcomes.filter((outcome) => model.synchrony.isReceived(outcome, received, names));
    if (possible.length === 0) continue;
    const taken: (readonly RoundPart[])[] = [];
    for (const node of active) {
      const own = pair.nodes[nodes.indexOf(node)]!;
      const alternatives: RoundPart[] = [];
      const calls = inputsOf(sides, pair, node, received).flatMap((input) =>
        node.readings.choices(input.type, own.history, state!).map((readings) => ({ input, readings })),
      );
      for (const { input, readings } of calls) {
        const event = { kind: "code", node, input, readings, opening: undefined } as const;
        try {
          const { whole, parts, breach, exceeded } = sides.calls.take(
            node,
            own,
            input,
            sharedIn(sides, pair),
            readings,
          );
          if (exceeded) {
            yield unfollowedSuccessor(pair, { ...event, effects: whole }, exceeded);
            continue;
          }
          if (breach) {
            yield { kind: "divergence", divergence: { pair, event: { ...event, effects: whole }, breach } };
            return;
          }
          const failed = (parts.length > 0 ? model.failuresOf(pair.states, node) : []).flatMap((failure) =>
            parts.map((effects): RoundPart => ({ node, input, readings, effects, failure })),
          );
          alternatives.push({ node, input, readings, effects: whole }, ...failed);
        } catch (problem) {
          yield {
            kind: "divergence",
            divergence: { pair, event, implementationError: asImplementationError(problem) },
          };
          return;
        }
      }
      taken.push(alternatives);
    }
    for (const shares of combinations(taken))
      yield* matchRound(sides, pair, possible, { kind: "round", shares, received });
  }
}

/** Matches the nodes' parts in a round against each way in which the model can run it. */
function* matchRound(
  { model, nodes, unbounded }: Sides,
  pair: ProductState,
  ways: readonly Explained[],
  event: RoundEvent,
): Generator<Successor> {
  const { shares } = event;
  const { found, unsent, isPossible } = follow(model, pair.states[0]!, ways, shares);
  if (!isPossible) return;
  if (found.length > 0) {
    const after = pair.nodes.map((own, at) => shares.find(({ node }) => node === nodes[at])?.effects.after ?? own);
    for (const group of model.projection.grouped(found)) yield reachedBy(model, pair, event, group, after);
    return;
  }
  const withLargerBounds = (side: ModelSide, states: readonly State[]): readonly Step[] | undefined => {
    const adopted = shares.map((one) => ({ ...one, effects: side.adoptedEffects(one.node, one.effects) }));
    const targets = adopted.flatMap(({ node, effects: { after } }) =>
      comparedFields(side.machine.model, node).flatMap((field, at) =>
        after.shown[at] === undefined ? [] : [{ ...field, value: after.shown[at] }],
      ),
    );
    const messages = adopted.flatMap(({ effects }) => effects.sent.map((one) => ({ ...one, fields: [...one.fields] })));
    const received = event.received.map((one) => widenedEnvelope(side.machine.model, one));
    const names = shares.flatMap(({ node }) => node.parts.map(({ name }) => name));
    const outcomes = side.synchrony
      .outcomes(states, () => ({ extent: "intermediate", targets, messages }))
      .outcomes.filter((outcome) => side.synchrony.isReceived(outcome, received, names));
    const further = follow(side, states[0]!, outcomes, adopted);
    return further.found[0]?.steps ?? (further.unsent ? [] : undefined);
  };
  const step = {
    states: pair.states,
    parts: shares,
    isWhole: shares.every(({ failure }) => !failure),
    follow: withLargerBounds,
  };
  yield unfollowedSuccessor(pair, event, unsent ? "unsent" : cutOrWrong({ model, unbounded }, step));
}

/**
 * Returns the model states that match all nodes' parts. `isPossible` is false if the model does not allow this many
 * simultaneous failures.
 */
function follow(model: ModelSide, before: State, ways: readonly Explained[], shares: readonly RoundPart[]) {
  const writes = new Map(shares.flatMap(({ effects }) => [...effects.writes]));
  const found: Explained[] = [];
  const unsent: (readonly Envelope[])[] = [];
  let isPossible = false;
  for (const outcome of ways) {
    const failed = shares.reduce<readonly Explained[]>(
      (all, { node, failure }) => (failure ? all.flatMap((one) => model.fail(failure, one, node)) : all),
      [outcome],
    );
    isPossible ||= failed.length > 0;
    if (!model.memory.differences(before, writes, outcome.state).next().done) continue;
    const lost = lostIn(model, before, outcome, shares);
    if (!lost) continue;
    const agreeing = failed.filter((one) =>
      shares.every(({ node, effects: { after }, failure }) =>
        failure ? model.isRecoverable(failure, one, node, after) : model.agrees(one, node, { after }),
      ),
    );
    const without = agreeing.flatMap((one) => model.lose(one, lost));
    if (agreeing.length > 0 && without.length === 0) unsent.push(model.envelopesIn(outcome.state, lost));
    found.push(...without);
  }
  if (found.length === 0) model.unsent.note(shares, unsent);
  return { found, unsent: unsent.length > 0, isPossible };
}

/**
 * Returns the messages that the model sent for nodes that crashed before sending them, or undefined if the messages
 * differ in any other way.
 */
function lostIn(
  { inFlightMessages, synchrony }: ModelSide,
  before: State,
  { state, steps }: Explained,
  shares: readonly RoundPart[],
): readonly string[] | undefined {
  const sentBy = (isIncluded: (share: RoundPart | undefined) => boolean) =>
    steps
      .flatMap(({ sent }) => sent)
      .filter(
        ({ dropped, envelope }) => !dropped && isIncluded(shares.find(({ node }) => node.isCalled(envelope.from))),
      )
      .map(({ envelope }) => envelope);
  const others = sentBy((share) => share === undefined);
  const late = sentBy((share) => share?.failure !== undefined).map(inFlightMessages.textOf);
  const lost = [...inFlightMessages.inFlight(state)];
  for (const text of synchrony.after(before, [...others, ...shares.flatMap(({ effects }) => effects.sent)])) {
    const at = lost.indexOf(text);
    if (at < 0) return undefined;
    lost.splice(at, 1);
  }
  return lost.every((text) => late.includes(text)) ? lost : undefined;
}

/** Returns the differences between the nodes and the model's closest run of the round. */
export function nearestRound(
  model: ModelSide,
  { states: [state] }: ProductState,
  { shares, received }: RoundEvent,
): { readonly steps: readonly Step[]; readonly differences: readonly Disagreement[] } {
  const byzantineSet = model.inFlightMessages.byzantine(state!);
  const { outcomes } = model.synchrony.outcomes([state!]);
  const names = shares.flatMap(({ node }) => node.parts.map(({ name }) => name));
  const [nearest] = outcomes
    .filter((outcome) => model.synchrony.isReceived(outcome, received, names))
    .map((outcome) => {
      const sent = outcome.steps.flatMap((step) => step.sent.map(({ envelope }) => envelope));
      const textOf = (node: CodeNode, list: readonly Envelope[]) =>
        list
          .filter(({ from, to }) => node.isCalled(from) && !byzantineSet.has(to))
          .map(model.inFlightMessages.format)
          .sort()
          .join(", ") || "none";
      const differences = shares.flatMap(({ node, effects, failure }): readonly Disagreement[] => {
        const ends = failure ? model.fail(failure, outcome, node) : [outcome];
        const own = ends.slice(0, 1).flatMap((end) => [...model.differences(end, node, effects, undefined, state)]);
        const [code, other] = [textOf(node, effects.sent), textOf(node, sent)];
        return failure || code === other ? own : [...own, { what: `messages of ${node.name}`, code, model: other }];
      });
      return { steps: outcome.steps, differences };
    })
    .sort((a, b) => a.differences.length - b.differences.length);
  return nearest ?? { steps: [], differences: [] };
}

type RoundEvent = ProductEvent & { readonly kind: "round" };

/** The fields of the messages that a node receives in a round. */
export type RoundInbox = { [message: string]: { [from: string]: object } };

/**
 * Builds a round input, such as `{ type: "round", round: 1, inbox: { Hello: { n2: { value: 1 } } } }`, for each
 * combination of the forms in which the messages were sent.
 */
function inputsOf(
  { model, values }: Sides,
  pair: ProductState,
  node: CodeNode,
  received: readonly Envelope[],
): readonly Input[] {
  const own = received.filter(({ to }) => node.isCalled(to));
  const formsOf = (envelope: Envelope): readonly object[] => {
    const content = pair.payload?.get(model.inFlightMessages.textOf(envelope));
    return (content?.forms ?? [content]).map(
      (form) => form?.fields ?? values.writeFields(envelope.message.fields, envelope.fields),
    );
  };
  return combinations(own.map(formsOf)).map((forms) => {
    const inbox: RoundInbox = {};
    for (const [at, { message, from }] of own.entries()) {
      inbox[message.name] ??= {};
      inbox[message.name]![from] = forms[at]!;
    }
    return { type: "round", from: node.name, round: model.synchrony.next(pair.states[0]!), inbox };
  });
}

/** The Cartesian product of the lists. */
const combinations = <Item>(lists: readonly (readonly Item[])[]): readonly (readonly Item[])[] =>
  lists.reduce<readonly (readonly Item[])[]>(
    (rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])),
    [[]],
  );
