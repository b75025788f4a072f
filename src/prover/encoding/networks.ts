/**
 * Encodes networks, which have any capacity. The slot of a message type maps each envelope to:
 *
 * - `unordered`: the number of its copies;
 * - `set`: whether it is there;
 * - `fifo`: whether it is there. The envelope includes a position, and a channel delivers the least first. All positions
 *   are below the slot "end of channels", where the next message goes. No formula can read a position, only compare two.
 */
import { cached } from "../../base/support/index.ts";
import type { Message, Model } from "../../language/ir/index.ts";
import {
  all,
  and,
  andThen,
  atMost,
  Bool,
  below,
  between,
  call,
  False,
  Int,
  indicator,
  ite,
  literal,
  not,
  or,
  plus,
  same,
  sum,
  type Term,
  True,
  whenever,
} from "../logic/index.ts";
import { isOfShape, lengthOf } from "./counting.ts";
import { refuse } from "./limits.ts";
import { domainOf, equal, everyValue, fits, someOf, someValue, type Test, valuesOf, withKey } from "./quantifiers.ts";
import {
  boxSortOf,
  hasCollection,
  integers,
  listedIntegers,
  type ProductShape,
  productShape,
  type Shape,
} from "./shapes.ts";
import { type Slot, type State, slotOf } from "./state.ts";
import { byName, type Types } from "./types.ts";
import {
  type Bag,
  expect,
  fieldOf,
  type MapValue,
  memoized,
  payloadOf,
  product,
  type SetValue,
  type Value,
} from "./values.ts";

/** The parts of an envelope that a formula gives. `fields` are in the order of their declaration. */
export interface Pattern {
  readonly message: Message;
  readonly fields: readonly (Value | undefined)[];
  readonly from?: Value | undefined;
  readonly to?: Value | undefined;
  readonly position?: Term;
}

/** In an instance: the positions that a channel has before the step, and the number that a step can add. */
const listedPositions = 3;
const listedSends = 6;

export const positionOf = (envelope: Value): Term => expect("term", fieldOf(envelope, "position"));
const sameChannel = (envelope: Value) => ({ from: fieldOf(envelope, "from"), to: fieldOf(envelope, "to") });
const anyEnvelope = (message: Message): Pattern => ({ message, fields: [] });

/** Whether the value can be an argument of a function. A collection needs a box for that. */
function isArgument(value: Value | undefined, shape: Shape): boolean {
  if (value === undefined || !hasCollection(shape)) return value !== undefined;
  if (value.kind === "product" && shape.kind === "product")
    return [...shape.fields].every(([name, field]) => isArgument(fieldOf(value, name), field));
  if (value.kind === "sum" && shape.kind === "sum")
    return [...shape.cases].every(([tag, one]) => !value.arms.has(tag) || isArgument(payloadOf(value, tag), one.shape));
  return "box" in value && "isListed" in shape && !shape.isListed && value.box?.among === boxSortOf(shape).name;
}

export class Networks {
  readonly #model: Model;
  readonly #types: Types;
  readonly #shapes = new Map<Message, ProductShape>();

  constructor(model: Model, types: Types) {
    this.#model = model;
    this.#types = types;
  }

  disciplineOf(message: Message): "unordered" | "set" | "fifo" {
    const { discipline, handshake, span } = this.#model.networks[message.network]!;
    if (discipline === "synchronous") refuse("a synchronous network", span);
    return handshake ? refuse("a network of capacity 0", span) : discipline;
  }

  bodyShapeOf({ fields }: Message): ProductShape {
    return productShape(byName(fields.map(({ name, type }) => [name, this.#types.declared(type)])));
  }

  shapeOf(message: Message): ProductShape {
    return cached(this.#shapes, message, () => {
      const positions = this.#types.isInstance ? listedIntegers(1, listedPositions + listedSends) : integers;
      return productShape([
        ["from", this.#types.declared(message.from)],
        ["to", this.#types.declared(message.to)],
        ["body", this.bodyShapeOf(message)],
        ...(this.disciplineOf(message) === "fifo" ? [["position", positions] as const] : []),
      ]);
    });
  }

  /** The shape of an envelope without its position. */
  contentShapeOf(message: Message): ProductShape {
    return productShape([...this.shapeOf(message).fields].filter(([name]) => name !== "position"));
  }

  /** The envelopes that the arbitrary state of an instance can hold. */
  envelopesOf(message: Message): readonly Value[] {
    const fields = new Map(this.shapeOf(message).fields);
    if (fields.has("position")) fields.set("position", listedIntegers(1, listedPositions));
    return valuesOf(productShape(fields));
  }

  // States

  /** The slots of empty networks, or of networks with arbitrary contents that depend on `operands`. */
  slots(contents: "empty" | "arbitrary", operands: readonly Term[] = []): readonly (readonly [Slot, Value])[] {
    const isEmpty = contents === "empty";
    const end =
      isEmpty || this.#types.isInstance ? literal(isEmpty ? 1 : listedPositions + 1) : call("end", Int, operands);
    const messages = this.#model.messages.map((message) => {
      const discipline = this.disciplineOf(message);
      const isStored = (envelope: Value) =>
        discipline === "fifo" ? and(atMost(literal(1), positionOf(envelope)), below(positionOf(envelope), end)) : True;
      const stored = (envelope: Value) => {
        const found = isEmpty
          ? this.#none(message)
          : this.arbitrary(message, envelope, `network.${message.name}`, operands);
        return ite(isStored(envelope), found, this.#none(message));
      };
      return [slotOf(message), this.#contents(message, stored)] as const;
    });
    return [...messages, ["end of channels", end]];
  }

  /** The value of an uninterpreted function of the envelope, of the sort that the message's slot has. */
  arbitrary(message: Message, envelope: Value, name: string, operands: readonly Term[]): Term {
    const { sort } = this.#none(message);
    const found = withKey(envelope, this.shapeOf(message), { name, operands }, (path) =>
      call(path.name, sort, path.operands, { role: "message" }),
    );
    return found.kind === "term" ? found : this.#none(message);
  }

  /** What every state satisfies. */
  wellFormed(state: State): readonly Term[] {
    const counted = this.#model.messages.filter((message) => this.disciplineOf(message) === "unordered");
    const isNatural = (message: Message) =>
      everyValue(this.shapeOf(message), (envelope) => atMost(literal(0), this.#stored(state, message, envelope)));
    const hasChannels = this.#model.messages.some((message) => this.disciplineOf(message) === "fifo");
    const ofChannels = hasChannels ? [atMost(literal(1), endOf(state)), ...this.#oneAtEachPosition(state)] : [];
    return [...counted.map(isNatural), ...ofChannels];
  }

  /** A proof does without this, because a message is delivered only if all others are strictly behind it. */
  #oneAtEachPosition(state: State): readonly Term[] {
    if (!this.#types.isInstance) return [];
    const everyone = this.#types.processes(this.#model.processes);
    const places = productShape([
      ["from", everyone],
      ["to", everyone],
      ["position", listedIntegers(1, listedPositions)],
    ]);
    return this.#model.networks.flatMap(({ id, discipline }) => {
      const held = (place: Value) =>
        this.#sharing(id).map((message) => {
          const pattern = { ...anyEnvelope(message), ...sameChannel(place), position: positionOf(place) };
          return lengthOf(this.copies(state, pattern));
        });
      return discipline === "fifo" ? [everyValue(places, (place) => atMost(sum(held(place)), literal(1)))] : [];
    });
  }

  // Formulas

  count(state: State, message: Message, envelope: Value): Term {
    if (this.disciplineOf(message) !== "unordered") return indicator(this.has(state, message, envelope));
    return ite(fits(envelope, this.shapeOf(message)), this.#stored(state, message, envelope), literal(0));
  }

  has(state: State, message: Message, envelope: Value): Term {
    return andThen(fits(envelope, this.shapeOf(message)), () => {
      const stored = this.#stored(state, message, envelope);
      return stored.sort === Bool ? stored : atMost(literal(1), stored);
    });
  }

  /** Whether a message in flight matches the pattern and satisfies `test`. */
  someInFlight(state: State, pattern: Pattern, test: Test = () => True): Term {
    const { free, complete } = this.#completions(pattern);
    return someValue(free, (rest) => {
      const [envelope, matches] = complete(rest);
      return andThen(matches, () => andThen(this.has(state, pattern.message, envelope), () => test(envelope)));
    });
  }

  isBefore(state: State, first: Pattern, later: Pattern): Term {
    return this.someInFlight(state, first, (one) =>
      this.someInFlight(state, { ...later, ...sameChannel(one) }, (other) => below(positionOf(one), positionOf(other))),
    );
  }

  /** A bag with one item for each matching message. */
  copies(state: State, pattern: Pattern): Bag | SetValue {
    const { message } = pattern;
    const { free, complete } = this.#completions(pattern);
    const count = (rest: Value) => ite(complete(rest)[1], this.count(state, message, complete(rest)[0]), literal(0));
    const has = (rest: Value) => andThen(complete(rest)[1], () => this.has(state, message, complete(rest)[0]));
    return this.disciplineOf(message) === "unordered"
      ? { kind: "bag", item: free, count }
      : { kind: "set", item: free, has };
  }

  isByzantine(state: State, process: Value): Term {
    const { byzantine } = this.#model;
    return byzantine ? expect("set", state.get(slotOf(byzantine.variable))!).has(process) : False;
  }

  canForge(state: State, { message, fields, from }: Pattern): Term {
    if (!this.#model.byzantine?.forges.some(({ id }) => id === message.id)) return False;
    const senders = this.#types.declared(message.from);
    const isForger = (sender: Value) => and(fits(sender, senders), this.isByzantine(state, sender));
    const fitting = fields.map((field, at) =>
      field ? isOfShape(field, this.#types.declared(message.fields[at]!.type)) : True,
    );
    return and(from ? isForger(from) : someValue(senders, isForger), ...fitting);
  }

  /**
   * A condition under which a message fits for every capacity from 1: nothing else uses the capacity, or the message is
   * the first that a handler sends, into the place that it has `vacated`.
   */
  hasRoom(state: State, sent: Pattern, isBroadcast: boolean, vacated?: { network: number; state: State }): Term {
    const { id, each, discipline } = this.#model.networks[sent.message.network]!;
    const rivals = each && discipline !== "fifo" ? [sent.message] : this.#sharing(id);
    if (each) return not(someOf(rivals, (message) => this.someInFlight(state, { ...sent, message })));
    if (isBroadcast) return False;
    const isFirst =
      vacated?.network === id && rivals.map(slotOf).every((slot) => vacated.state.get(slot) === state.get(slot));
    const canExceed = this.#model.faults.some(({ kind }) => kind === "duplication" || kind === "disconnect");
    return isFirst && !canExceed
      ? True
      : not(someOf(rivals, (message) => this.someInFlight(state, anyEnvelope(message))));
  }

  /** Each FIFO channel that holds a message has a first one. That is true, but the solver cannot derive it. */
  haveHeads(state: State): readonly Term[] {
    const hasHead = (message: Message) => (channel: Value) =>
      whenever(this.someInFlight(state, { ...anyEnvelope(message), ...sameChannel(channel) }), () =>
        this.#someInChannel(state, message, channel, (type, other) => this.isDeliverable(state, type, other)),
      );
    const channelsOf = (message: Message) =>
      productShape([...this.shapeOf(message).fields].filter(([name]) => name === "from" || name === "to"));
    return this.#model.messages
      .filter((message) => this.disciplineOf(message) === "fifo")
      .map((message) => everyValue(channelsOf(message), hasHead(message)));
  }

  /** Whether the receiver can take the envelope now. */
  isDeliverable(state: State, message: Message, envelope: Value): Term {
    const isHeld = this.has(state, message, envelope);
    if (this.disciplineOf(message) !== "fifo") return isHeld;
    const isOther = (type: Message, other: Value) => (type.id === message.id ? not(equal(other, envelope)) : True);
    const isAhead = (type: Message, other: Value) =>
      and(atMost(positionOf(other), positionOf(envelope)), isOther(type, other));
    return and(isHeld, not(this.#someInChannel(state, message, envelope, isAhead)));
  }

  /**
   * Whether the position behind an envelope is free for its duplicate. A proof may assume this, because each real state
   * can be described with gaps between the positions.
   */
  hasGapBehind(state: State, message: Message, envelope: Value): Term {
    if (this.disciplineOf(message) !== "fifo") return True;
    const next = plus(positionOf(envelope), 1);
    const isTaken = this.#someInChannel(state, message, envelope, (_, other) => same(positionOf(other), next));
    return and(between(literal(1), next, plus(endOf(state), -1)), not(isTaken));
  }

  // Changes

  /** Adds one copy of each envelope that satisfies `isAdded`. */
  #add(state: State, message: Message, isAdded: Test): State {
    return this.change(state, message, (envelope, old) =>
      old.sort === Bool ? or(old, isAdded(envelope)) : plus(old, indicator(isAdded(envelope))),
    );
  }

  /** Whether a `send` adds the envelope, at some position. */
  isSent(state: State, envelope: Value, from: Value, isReceiver: Test, body: Value): Term {
    const to = fieldOf(envelope, "to");
    return andThen(equal(fieldOf(envelope, "from"), from), () =>
      andThen(isReceiver(to), () => and(equal(fieldOf(envelope, "body"), body), not(this.isByzantine(state, to)))),
    );
  }

  send(state: State, message: Message, from: Value, isReceiver: Test, body: Value): State {
    const isFifo = this.disciplineOf(message) === "fifo";
    const after = this.#add(state, message, (envelope) => {
      const isLast = isFifo ? same(positionOf(envelope), endOf(state)) : True;
      return andThen(isLast, () => this.isSent(state, envelope, from, isReceiver, body));
    });
    return isFifo ? new Map(after).set("end of channels", plus(endOf(state), 1)) : after;
  }

  /** Adds a copy of the envelope, if `condition` holds. In a channel, it goes directly behind the original. */
  duplicate(state: State, message: Message, envelope: Value, condition: Term): State {
    const copy = new Map(expect("product", envelope).fields);
    if (copy.has("position")) copy.set("position", plus(positionOf(envelope), 1));
    return this.#add(state, message, (other) => andThen(condition, () => equal(other, product(copy))));
  }

  /** Removes one copy of the envelope, if `condition` holds. */
  remove(state: State, message: Message, envelope: Value, condition: Term): State {
    return this.change(state, message, (other, old) => {
      const isRemoved = andThen(condition, () => equal(other, envelope));
      return old.sort === Bool ? and(old, not(isRemoved)) : plus(old, ite(isRemoved, literal(-1), literal(0)));
    });
  }

  /** Empties a channel. */
  discard(state: State, network: number, from: Value, to: Value): State {
    const isOnChannel = (envelope: Value) =>
      and(equal(fieldOf(envelope, "from"), from), equal(fieldOf(envelope, "to"), to));
    return this.#sharing(network).reduce(
      (before, message) =>
        this.change(before, message, (envelope, old) => ite(isOnChannel(envelope), this.#none(message), old)),
      state,
    );
  }

  change(state: State, message: Message, next: (envelope: Value, old: Term) => Term): State {
    const contents = this.#contents(message, (envelope) => next(envelope, this.#stored(state, message, envelope)));
    return new Map(state).set(slotOf(message), contents);
  }

  #contents(message: Message, at: (envelope: Value) => Term): MapValue {
    return { kind: "map", keys: domainOf(this.shapeOf(message)), at: memoized(at) };
  }

  #stored(state: State, message: Message, envelope: Value): Term {
    return expect("term", expect("map", state.get(slotOf(message))!).at(envelope));
  }

  #none(message: Message): Term {
    return this.disciplineOf(message) === "unordered" ? literal(0) : False;
  }

  #sharing(network: number): readonly Message[] {
    return this.#model.messages.filter((message) => message.network === network);
  }

  #someInChannel(state: State, message: Message, envelope: Value, test: (type: Message, other: Value) => Term): Term {
    return someOf(this.#sharing(message.network), (type) =>
      this.someInFlight(state, { ...anyEnvelope(type), ...sameChannel(envelope) }, (other) => test(type, other)),
    );
  }

  /**
   * The shape of the parts that a pattern leaves open, and the envelope for their values. A given part that is
   * no argument is left open too. The second result says that it is the given one.
   */
  #completions({ message, fields, from, to, position }: Pattern): {
    readonly free: Shape;
    complete(rest: Value): readonly [Value, Term];
  } {
    const shape = this.shapeOf(message);
    const body = shape.fields.get("body") as ProductShape;
    const given = new Map<string, Value | undefined>([
      ["from", from],
      ["to", to],
      ["position", position],
    ]);
    for (const [at, { name }] of message.fields.entries()) given.set(`.${name}`, fields[at]);
    const parts = [...shape.fields].flatMap(([name, part]) =>
      name === "body" ? [...body.fields].map(([field, one]) => [`.${field}`, one] as const) : [[name, part] as const],
    );
    const free = productShape(parts.filter(([name, part]) => !isArgument(given.get(name), part)));
    const complete = memoized((rest: Value) => {
      const part = (name: string) => (free.fields.has(name) ? fieldOf(rest, name) : given.get(name)!);
      const content = product([...body.fields.keys()].map((name) => [name, part(`.${name}`)]));
      const envelope = product([...shape.fields.keys()].map((name) => [name, name === "body" ? content : part(name)]));
      const matches = [...free.fields.keys()].map((name) =>
        given.get(name) ? equal(part(name), given.get(name)!) : True,
      );
      return [envelope, all(matches)] as const;
    });
    return { free, complete };
  }
}

export const endOf = (state: State): Term => expect("term", state.get("end of channels")!);
