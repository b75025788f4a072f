/** Reads a state of an instance from the values that the solver gives its terms. */
import {
  bagValue,
  type Value as Concrete,
  type Envelope,
  ImmutableMap,
  ImmutableSet,
  List,
  mapValue,
  variant,
} from "../../checker/interpreter/index.ts";
import type { Message, Type } from "../../language/ir/index.ts";
import {
  casesOf,
  type Evaluator,
  expect,
  fieldOf,
  isCase,
  payloadOf,
  type State,
  slotOf,
  type Value,
  valuesOf,
} from "../encoding/index.ts";
import { isLiteral, literal, numberOf, type Term } from "../logic/index.ts";

/** The arguments of `Machine.stateWith`. */
export interface StateParts {
  readonly values: readonly (readonly Concrete[])[];
  readonly envelopes: readonly (readonly Envelope[])[];
}

/** The values of `StateReader.terms`, in their order. */
type Answers = readonly (number | boolean)[];
type Reader<T> = (answers: Answers) => T;

/** More copies of a message or item than this are not needed to explain a step. */
const maxCopies = 9;

export class StateReader {
  readonly terms: Term[] = [];
  readonly read: Reader<StateParts>;
  readonly #evaluator: Evaluator;

  constructor(state: State, evaluator: Evaluator) {
    this.#evaluator = evaluator;
    const { model, types } = evaluator;
    const values = model.variables.map((variable) => {
      const [whole, owners] = [
        state.get(slotOf(variable))!,
        variable.process && valuesOf(types.processes([variable.process])),
      ];
      return (owners?.map(expect("map", whole).at) ?? [whole]).map((value) => this.value(value, variable.type));
    });
    const networks = model.networks.map(({ id }) =>
      model.messages.filter(({ network }) => network === id).flatMap((message) => this.#envelopes(state, message)),
    );
    this.read = (answers) => ({
      values: values.map((copies) => copies.map((read) => read(answers))),
      envelopes: networks.map((readers) =>
        readers
          .flatMap((read) => read(answers))
          .sort((a, b) => a.position - b.position)
          .map(({ envelope }) => envelope),
      ),
    });
  }

  #term(term: Term): Reader<number | boolean> {
    if (isLiteral(term)) return () => term.value as number | boolean;
    const at = this.terms.push(term) - 1;
    return (answers) => answers[at]!;
  }

  #envelopes(state: State, message: Message): readonly Reader<{ envelope: Envelope; position: number }[]>[] {
    const { networks } = this.#evaluator;
    return networks.envelopesOf(message).map((value) => {
      const count = this.#term(networks.count(state, message, value));
      const position = numberOf(expect("product", value).fields.get("position") as Term | undefined) ?? 0;
      return (answers) => {
        const constant = (part: Value, type: Type) => this.value(part, type)([]);
        const envelope = () => ({
          message,
          from: constant(fieldOf(value, "from"), message.from) as string,
          to: constant(fieldOf(value, "to"), message.to) as string,
          fields: List(message.fields.map(({ name, type }) => constant(fieldOf(fieldOf(value, "body"), name), type))),
        });
        return Array.from({ length: Math.min(maxCopies, count(answers) as number) }, () => ({
          envelope: envelope(),
          position,
        }));
      };
    });
  }

  /** Adds the terms of a value, and returns its reader. */
  value(value: Value, type: Type): Reader<Concrete> {
    const all = (values: readonly Value[], types: (at: number) => Type): Reader<Concrete[]> => {
      const readers = values.map((one, at) => this.value(one, types(at)));
      return (answers) => readers.map((read) => read(answers));
    };
    const valuesIn = (of: Type) => valuesOf(this.#evaluator.types.declared(of));
    // The payload of a case that a constant does not have, or an item beyond its length. It is never used.
    if (value.kind === "nothing") return () => false;
    switch (type.kind) {
      case "never":
      case "bool":
      case "int":
        return this.#term(expect("term", value));
      case "symmetric": {
        const index = this.#term(expect("term", value));
        return (answers) => type.members[(index(answers) as number) - type.firstIndex]!;
      }
      case "process": {
        const kinds = type.kinds.map((kind) => {
          const tag = this.#evaluator.types.tagOf(kind);
          const index = payloadOf(value, tag);
          return {
            kind,
            is: this.#term(isCase(value, tag)),
            index: this.#term(index.kind === "term" ? index : literal(0)),
          };
        });
        return (answers) => {
          const { kind, index } = kinds.find(({ is }) => is(answers)) ?? kinds[0]!;
          return kind.members[(index(answers) as number) - kind.firstIndex]!;
        };
      }
      case "record": {
        const read = all(
          type.fields.map(({ name }) => fieldOf(value, name)),
          (at) => type.fields[at]!.type,
        );
        return (answers) => ImmutableMap(read(answers).map((field, at) => [type.fields[at]!.name, field]));
      }
      case "tuple": {
        const read = all(
          type.items.map((_, at) => fieldOf(value, at)),
          (at) => type.items[at]!,
        );
        return (answers) => List(read(answers));
      }
      case "option":
      case "variant": {
        const cases = casesOf(type).map(({ name, types }, tag) => {
          const read = all(
            types.map((_, at) => fieldOf(payloadOf(value, tag), at)),
            (at) => types[at]!,
          );
          return { is: this.#term(isCase(value, tag)), read: (answers: Answers) => variant(name, tag, read(answers)) };
        });
        return (answers) => (cases.find(({ is }) => is(answers)) ?? cases[0]!).read(answers);
      }
      case "seq": {
        const { length, at } = expect("seq", value);
        const items = all(
          Array.from({ length: type.max }, (_, index) => at(literal(index + 1))),
          () => type.item,
        );
        const count = this.#term(length);
        return (answers) => List(items(answers).slice(0, count(answers) as number));
      }
      case "map": {
        const keys = all(valuesIn(type.key), () => type.key)([]);
        const read = all(valuesIn(type.key).map(expect("map", value).at), () => type.value);
        return (answers) => mapValue(ImmutableMap(read(answers).map((one, at) => [keys[at]!, one])));
      }
      case "set":
      case "bag": {
        const items = all(valuesIn(type.item), () => type.item)([]);
        const counts = valuesIn(type.item).map((item) =>
          this.#term(value.kind === "bag" ? value.count(item) : expect("set", value).has(item)),
        );
        return (answers) => {
          const held = items
            .map((item, at) => [item, Number(counts[at]!(answers))] as const)
            .filter(([, count]) => count > 0);
          return type.kind === "set"
            ? ImmutableSet(held.map(([item]) => item))
            : bagValue(ImmutableMap<Concrete, Concrete>(held));
        };
      }
    }
  }
}
