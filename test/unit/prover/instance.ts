/** A model at one size, as a structure in which the symbols of the encoder's arbitrary state are read from a real one. */
import type { List, Map as Record, Set as Values } from "immutable";
import type { Envelope, MapValue, State, Value, Variant } from "../../../src/checker/interpreter/index.ts";
import { Universe } from "../../../src/checker/interpreter/states/universe.ts";
import {
  cardinality,
  type Message,
  type Model,
  type ProcessKind,
  type SymmetricType,
  type Type,
  type Variable,
} from "../../../src/language/ir/index.ts";
import { reachableFrom } from "../../../src/language/ir/model/nodes.ts";
import { casesOf, type System } from "../../../src/prover/encoding/index.ts";
import { type Compound, compound, type Datum, integersFrom, sequence, tuple } from "./data.ts";
import { Structure } from "./structure.ts";
import { readKey, readPart } from "./symbols.ts";

/** By variable, and by message type. The latter are the numbers of copies of each envelope. */
export interface Contents {
  readonly variables: readonly Datum[];
  readonly messages: readonly ReadonlyMap<Datum, number>[];
  readonly end: number;
}

/** All values of a declared type are in play if it has at most this many. */
const maxDeclared = 300;

export class Instance {
  readonly structure: Structure;
  /** The meaning of `System.anyState()`. Call `structure.changed()` after a change. */
  current!: Contents;
  readonly #model: Model;
  /** The distance between the positions in a channel. The general encoding needs a gap behind each message. */
  readonly #spacing: number;

  /** `model` has the size that `parameters` give. `system` may encode the same text at another size. */
  constructor(system: System, model: Model, parameters: ReadonlyMap<string, number>) {
    const { types, networks, model: encoded } = system.evaluator;
    this.#model = model;
    this.#spacing = types.isInstance ? 1 : 2;
    const nodes = [...reachableFrom(model)];
    const members = (nodes.filter((node) => "members" in node) as unknown as (ProcessKind | SymmetricType)[]).map(
      (of) => [of.name, of.members.map((_, at) => of.firstIndex + at)] as const,
    );
    const structure = new Structure(parameters, new Map(members));
    this.structure = structure;
    for (const integer of [...integersFrom(-1, 4), ...members.flatMap(([, all]) => all)]) structure.add(integer);
    const universe = new Universe(model);
    const domains = nodes.flatMap((node) => (node.kind === "domain" ? [node.of as Type] : []));
    for (const type of new Set([...domains, ...model.messages.flatMap(({ fields }) => fields.map((one) => one.type))]))
      if (cardinality(type) <= maxDeclared)
        for (const value of universe.domain(type, undefined!).items) structure.add(this.datumOf(value, type));

    for (const [at, variable] of encoded.variables.entries())
      structure.define(familyOf(variable), (access) =>
        readPart(types.ofVariable(variable), this.current.variables[at], access),
      );
    for (const [at, message] of encoded.messages.entries())
      structure.define(`network.${message.name}`, (access) => {
        const count = this.current.messages[at]!.get(readKey(networks.shapeOf(message), access)) ?? 0;
        return networks.disciplineOf(message) === "unordered" ? count : count > 0;
      });
    structure.define("end", () => this.current.end);
  }

  /** Converts a state, and puts its values in play. */
  contentsOf(state: State): Contents {
    const variables = this.#model.variables.map((variable) => {
      const { process, type } = variable;
      const own = (member?: string) => this.datumOf(state.get(variable, member), type);
      if (!process) return own();
      return compound(
        "map",
        process.members.map((member) => [this.datumOf(member, { kind: "process", kinds: [process] }), own(member)]),
      );
    });
    const messages = this.#model.messages.map(() => new Map<Datum, number>());
    let end = 1;
    for (const { id, discipline } of this.#model.networks) {
      const positions = new Map<string, number>();
      for (const { envelope, count } of state.envelopes(id)) {
        const channel = `${envelope.from} ${envelope.to}`;
        const position = discipline === "fifo" ? (positions.get(channel) ?? 0) + this.#spacing : undefined;
        if (position) {
          positions.set(channel, position);
          end = Math.max(end, position + this.#spacing);
        }
        messages[this.#indexOf(envelope.message)]!.set(this.envelopeOf(envelope, position), count);
      }
    }
    const hasChannels = this.#model.networks.some(({ discipline }) => discipline === "fifo");
    const positions = hasChannels ? integersFrom(1, end + 5) : [];
    for (const datum of [...variables, ...messages.flatMap((one) => [...one.keys()]), ...positions])
      this.structure.add(datum);
    return { variables, messages, end };
  }

  #indexOf(message: Message): number {
    return this.#model.messages.findIndex(({ id }) => id === message.id);
  }

  envelopeOf({ message, from, to, fields }: Envelope, position?: number): Compound {
    const body = message.fields.map(({ name, type }, at) => [name, this.datumOf(fields.get(at)!, type)] as const);
    return compound("product", [
      ["from", this.datumOf(from, message.from)],
      ["to", this.datumOf(to, message.to)],
      ["body", compound("product", body)],
      ...(position === undefined ? [] : [["position", position] as const]),
    ]);
  }

  datumOf(value: Value, type: Type): Datum {
    switch (type.kind) {
      case "never":
      case "bool":
      case "int":
        return value as Datum;
      case "symmetric":
        return type.firstIndex + type.members.indexOf(value as string);
      case "process": {
        const tag = this.#model.processes.findIndex(({ members }) => members.includes(value as string));
        const { firstIndex, members } = this.#model.processes[tag]!;
        return compound("sum", [[tag, firstIndex + members.indexOf(value as string)]]);
      }
      case "record":
        return compound(
          "product",
          type.fields.map((one) => [one.name, this.datumOf((value as Record<string, Value>).get(one.name)!, one.type)]),
        );
      case "tuple":
        return tuple(type.items.map((item, at) => this.datumOf((value as List<Value>).get(at)!, item)));
      case "option":
      case "variant": {
        const { index, arguments: items } = value as Variant;
        return compound("sum", [[index, this.datumOf(items, { kind: "tuple", items: casesOf(type)[index]!.types })]]);
      }
      case "seq":
        return sequence([...(value as List<Value>)].map((item) => this.datumOf(item, type.item)));
      case "set":
        return compound(
          "set",
          [...(value as Values<Value>)].map((item) => [this.datumOf(item, type.item), true]),
        );
      default:
        return compound(
          type.kind,
          [...(value as MapValue).entries].map(([key, one]) =>
            type.kind === "map"
              ? [this.datumOf(key, type.key), this.datumOf(one, type.value)]
              : [this.datumOf(key, type.item), one as number],
          ),
        );
    }
  }
}

/** The start of the names of a variable's symbols. */
const familyOf = ({ process, name, id }: Variable): string => `${process?.name ?? "state"}.${name}#${id}`;
