/** Replays a witness in an instance that has other sizes than the one in which it was found. */
import {
  equal,
  IncrementalEvaluator,
  isCollection,
  type List,
  type MapValue,
  type State,
  type Value,
  type Variant,
} from "../../../checker/interpreter/index.ts";
import type { Model, Property } from "../../../language/ir/index.ts";
import { isStop, Replayer, type ReplayStop } from "../witness/replayer.ts";
import type { WitnessMove, WitnessStart } from "../witness/witness.ts";

/** Whether two values are equal, apart from keys that only one of two maps has. */
function agree(one: Value, other: Value): boolean {
  if (equal(one, other)) return true;
  if (typeof one !== "object") return false;
  if (isCollection(one)) {
    const [own, its] = [one as Value as List<Value>, other as List<Value>];
    return own.size === its.size && own.every((item, at) => its.has(at) && agree(item, its.get(at)!));
  }
  if ("tag" in one) return one.tag === (other as Variant).tag && agree(one.arguments, (other as Variant).arguments);
  const { kind, entries, rest } = other as MapValue;
  return (
    kind === "map" &&
    (one as MapValue).entries.every((item, key) =>
      agree(item, entries.get(key) ?? (rest && !rest.formula ? rest.value : item)),
    )
  );
}

/** After this many moves, states may be large, so properties are evaluated incrementally. */
const maxPlainMoves = 50;
/** A property that needs more evaluations than this in one state is no longer tested. */
const maxWork = 10_000_000;

export class OtherInstance {
  readonly #replayer: Replayer;
  readonly #properties: Set<Property>;
  #evaluator: IncrementalEvaluator | undefined;
  /** The state in which the evaluator is. */
  #current: State | undefined;

  constructor(model: Model, properties: readonly Property[] = []) {
    this.#replayer = new Replayer(model, agree);
    this.#properties = new Set(properties);
  }

  /** With `seeded`, the run starts with those values instead of an initial state. */
  start(chosen: WitnessStart, seeded?: State): State | ReplayStop {
    const { machine } = this.#replayer;
    if (!seeded) return this.#replayer.start(chosen);
    const { variables } = machine.model;
    const values = variables.map((one) => (one.process?.members ?? [undefined]).map((owner) => seeded.get(one, owner)));
    const full = variables.find(({ type }, at) => !values[at]!.every((value) => machine.isOfType(type, value)));
    return full
      ? { reason: `${full.name} does not fit`, span: full.span, lacksRoom: true }
      : machine.stateWith(values, []);
  }

  /** `position` is the number of earlier moves. Invariants need not hold between the steps of one move. */
  follow(start: State, move: WitnessMove, position: number): State | ReplayStop {
    const replayer = this.#replayer;
    if (this.#properties.size === 0) return replayer.follow(start, move);
    const first = position === 0 ? replayer.violation([...this.#properties], start) : undefined;
    if (first) return first;
    return replayer.follow(start, move, (state, old, at) => {
      const due = [...this.#properties].filter(({ kind }) => kind === "step invariant" || at === move.steps.length - 1);
      return replayer.violation(position < maxPlainMoves ? due : this.#notHolding(due, state, old), state, old);
    });
  }

  replay(chosen: WitnessStart, moves: readonly WitnessMove[]): (ReplayStop & Pick<WitnessMove, "line">) | undefined {
    let state = this.start(chosen);
    if (isStop(state)) return state;
    for (const [position, move] of moves.entries()) {
      state = this.follow(state, move, position);
      if (isStop(state)) return { ...state, line: move.line };
    }
    return undefined;
  }

  /** Whether the types have room for the arguments and messages of some moves, and for the `last` values of variables. */
  hasRoom(moves: readonly WitnessMove[], last: State): boolean {
    const { model, isOfType } = this.#replayer.machine;
    const fits = (type: Parameters<typeof isOfType>[0], value: Value): boolean =>
      typeof value === "object" || isOfType(type, value);
    const stepFits = ({ label: { action, parameters }, sent }: WitnessMove["steps"][number]): boolean =>
      model.actions[action.id]!.parameters.every(({ local }, at) => fits(local.type, parameters[at]!.value)) &&
      sent.every(({ envelope: { message, fields } }) =>
        model.messages.find(({ id }) => id === message.id)!.fields.every(({ type }, at) => fits(type, fields.get(at)!)),
      );
    return (
      model.variables.every(
        (one) =>
          one.role !== "field" ||
          (one.process?.members ?? [undefined]).every((owner) => fits(one.type, last.get(one, owner))),
      ) && moves.every(({ steps }) => steps.every(stepFits))
    );
  }

  #notHolding(properties: readonly Property[], state: State, old: State): readonly Property[] {
    this.#evaluator ??= new IncrementalEvaluator(this.#replayer.machine.model);
    if (this.#current !== old) this.#evaluator.advance(old);
    this.#evaluator.advance(state);
    this.#current = state;
    return properties.filter((property) => {
      const result = this.#evaluator!.evaluate(property, maxWork);
      if (!result) this.#properties.delete(property);
      return result && !("value" in result && result.value);
    });
  }
}
