/**
 * Generates colour refinement for symmetric members. A member's colour is a hash of what the state says about it,
 * independent of its name, so members with different roles get different colours. Each round derives a member's new
 * colour from its old one and from everything that mentions it, including the colours of the other members mentioned
 * there. A hash collision between colours only costs time.
 */
import type { Type } from "../../../language/ir/index.ts";
import type { Value } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { cellOf, countedLoop, hold, part, scalar } from "../code/values.ts";
import { contentType } from "../layout/plan.ts";
import { isWide, sortedFields } from "../layout/shapes.ts";
import type { Envelope } from "../network/envelopes.ts";
import { isValidOrdinal } from "../values/enumeration.ts";
import { eachItem } from "../values/items.ts";
import { caseParts, tagOf, tupleParts, unrank } from "../values/ordinals.ts";
import { type Code, global, i32, i64, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { eachInBits, eachInChannels, eachInSlots, valueAt } from "./images.ts";
import type { Members } from "./members.ts";
import type { Mix } from "./mix.ts";

export interface Colouring {
  readonly members: Members;
  /** An i32 global: the address of the current colours, 8 bytes per member. */
  readonly level: number;
  /** The address of the per-member accumulators of a round, 8 bytes each. */
  readonly sums: number;
  /** Returns the mixing step for use within a routine. */
  readonly mixIn: (routine: Routine) => Mix;
}

/** Generates one refinement round over the state at `state`. It updates the colours in place. */
export function roundCode(routine: Routine, colouring: Colouring, state: number): Code {
  const { members, sums, level } = colouring;
  const { plan, model, shapes } = routine.unit;
  const hasher = new ColourHasher(routine, colouring);
  const code: Code[] = [];
  for (const variable of model.variables) {
    if (variable.process || members.mentioned(variable.type).length === 0) continue;
    const at = { base: i32.const(0), offset: state + 4 * (plan.variables.get(variable)?.cell ?? 0) };
    code.push(hasher.entry(variable.id, [valueAt(routine, variable.type, at)]));
  }
  for (const kind of model.processes) {
    const own = model.variables.filter(({ process }) => process === kind);
    const isRenamed = members.numbered.some(({ sort }) => sort.process === kind);
    const seen = own.filter(({ type }) => isRenamed || members.mentioned(type).length > 0);
    if (seen.length === 0) continue;
    const stride = 4 * (plan.variables.get(seen[0]!)?.stride ?? 0);
    const type: Type = { kind: "process", kinds: [kind] };
    const [base, self] = [routine.local(), routine.local()];
    code.push(
      countedLoop(routine, i32.const(0), i32.const(kind.members.length), (member) => [
        local.set(base, i32.mul(member, i32.const(stride))),
        local.set(self, i32.add(member, i32.const(shapes.firstOf(kind)))),
        hasher.entry(seen[0]!.id, [
          scalar(type, local.get(self), true),
          ...seen.map((variable) =>
            valueAt(routine, variable.type, {
              base: local.get(base),
              offset: state + 4 * (plan.variables.get(variable)?.cell ?? 0),
            }),
          ),
        ]),
      ]),
    );
  }
  for (const network of plan.networks) {
    const types = network.messages.flatMap((message) => [message.from, message.to, contentType(message)]);
    if (types.every((type) => members.mentioned(type).length === 0)) continue;
    const position = routine.local();
    const isFifo = network.network.discipline === "fifo";
    const hashEnvelope = ({ message, from, to, content, mark }: Envelope): Code => {
      const parts = [scalar(message.from, from, true), scalar(message.to, to, true), content];
      if (mark) parts.push(scalar({ kind: "bool" }, mark, true));
      // On a FIFO network, an envelope's position in its channel is significant too.
      const partIndex: readonly Value[] = isFifo
        ? [scalar({ kind: "int", low: 0, high: 0 }, hasher.positionInChannel(from, to, position), false)]
        : [];
      return hasher.entry(model.variables.length + message.id, [...partIndex, ...parts]);
    };
    const from = i32.const(state);
    if (network.kind === "slots")
      code.push(local.set(position, i32.const(0)), eachInSlots(routine, network, from, hashEnvelope));
    else if (network.kind === "bits") code.push(eachInBits(routine, network, from, hashEnvelope));
    else code.push(eachInChannels(routine, network, from, hashEnvelope));
  }
  const at = routine.local();
  const update = members.numbered.map(({ first, count: size }) =>
    countedLoop(routine, i32.const(first), i32.const(first + size), (member) => [
      local.set(at, i32.add(global.get(level), i32.shl(member, i32.const(3)))),
      i64.store(local.get(at), hasher.mix(i64.load(local.get(at)), i64.load(i32.shl(member, i32.const(3)), sums))),
    ]),
  );
  return [[...members.numbered].map(({ first, count: size }) => clearSums(routine, sums, first, size)), code, update];
}

const clearSums = (routine: Routine, sums: number, first: number, size: number): Code =>
  countedLoop(routine, i32.const(first), i32.const(first + size), (member) =>
    i64.store(i32.shl(member, i32.const(3)), i64.const(0), sums),
  );

class ColourHasher {
  readonly mix: Mix;
  readonly #routine: Routine;
  readonly #colouring: Colouring;

  constructor(routine: Routine, colouring: Colouring) {
    this.mix = colouring.mixIn(routine);
    this.#routine = routine;
    this.#colouring = colouring;
  }

  /** Hashes a group of related values, and adds the hash to every member that any of them mentions. */
  entry(name: number, values: readonly Value[]): Code {
    const hash = this.#routine.local("i64");
    const held = values.map((value) => hold(this.#routine, value));
    return [
      held.map(({ before }) => before),
      local.set(hash, i64.const(name + 1)),
      held.map(({ value }) => this.#hashValue(value, hash)),
      held.map(({ value }, at) => this.#distribute(value, hash, at + 1)),
    ];
  }

  /**
   * Computes an envelope's position in its channel, using the fact that a channel's slots are contiguous. The local
   * `position` keeps the previous channel in its high bits.
   */
  positionInChannel(from: Code, to: Code, position: number): Code {
    const channel = this.#routine.local();
    const { memberCount } = this.#routine.unit.shapes;
    return [
      local.set(
        channel,
        i32.add(i32.mul(i32.add(i32.mul(from, i32.const(memberCount)), to), i32.const(1 << 12)), i32.const(1 << 12)),
      ),
      local.set(
        position,
        when(
          i32.eq(i32.and(local.get(position), i32.const(-(1 << 12))), local.get(channel)),
          i32.add(local.get(position), i32.const(1)),
          local.get(channel),
          "i32",
        ),
      ),
      i32.and(local.get(position), i32.const((1 << 12) - 1)),
    ];
  }

  #mixInto(hash: number, code: Code): Code {
    return local.set(hash, this.mix(local.get(hash), code));
  }

  #mentions(type: Type): boolean {
    return this.#colouring.members.mentioned(type).length > 0;
  }

  /** Mixes a held value into `hash`, representing members by their colours. */
  #hashValue(value: Value, hash: number): Code {
    const routine = this.#routine;
    const { shapes } = routine.unit;
    const { type } = value;
    const cells = shapes.cells(type);
    if (cells === 0) return [];
    if (!this.#mentions(type)) return this.#hashCells(value, hash, cells);
    switch (type.kind) {
      case "process":
      case "symmetric":
        return this.#mixInto(hash, this.#colourOf(value));
      case "record":
      case "tuple":
        return this.#partsOf(value).map((item) => this.#hashValue(item, hash));
      case "option":
      case "variant": {
        const cases = type.kind === "option" ? [0, 1] : [...type.cases.keys()];
        return [
          this.#mixInto(hash, i64.extendU(tagOf(value))),
          cases.map((at) => {
            const parts = caseParts(routine, value, at);
            if (parts.length === 0) return [];
            return when(
              i32.eq(tagOf(value), i32.const(at)),
              parts.map((item) => this.#hashValue(item, hash)),
            );
          }),
        ];
      }
      case "map": {
        const sum = routine.local("i64");
        return [
          local.set(sum, i64.const(0)),
          this.#eachRow(value, type, (row) => local.set(sum, i64.add(local.get(sum), local.get(row)))),
          this.#mixInto(hash, local.get(sum)),
        ];
      }
      case "set":
      case "bag": {
        const [sum, own] = [routine.local("i64"), routine.local("i64")];
        return [
          local.set(sum, i64.const(0)),
          eachItem(routine, value, (item) => [
            local.set(own, i64.const(1)),
            this.#hashValue(item, own),
            local.set(sum, i64.add(local.get(sum), local.get(own))),
          ]),
          this.#mixInto(hash, local.get(sum)),
        ];
      }
      case "seq":
        return [
          this.#mixInto(hash, i64.extendU(tagOf(value))),
          eachItem(routine, value, (item) => this.#hashValue(item, hash)),
        ];
      case "bool":
      case "int":
      case "never":
        return this.#hashCells(value, hash, cells);
    }
  }

  #hashCells(value: Value, hash: number, cells: number): Code {
    const routine = this.#routine;
    if (value.form === "scalar") return this.#mixInto(hash, i64.extendU(value.code));
    const { at } = value;
    if (cells <= 8 || isWide(value.type))
      return Array.from({ length: cells }, (_none, cell) =>
        this.#mixInto(hash, i64.extendU(i32.load(at.base, at.offset + 4 * cell))),
      );
    return countedLoop(routine, i32.const(0), i32.const(cells), (cell) =>
      this.#mixInto(hash, i64.extendU(i32.load(i32.add(at.base, i32.shl(cell, i32.const(2))), at.offset))),
    );
  }

  /** Adds `context`, combined with the member's position in the value, to every member that a held value mentions. */
  #distribute(value: Value, context: number, partIndex: number): Code {
    const routine = this.#routine;
    const { type } = value;
    if (!this.#mentions(type)) return [];
    const inner = routine.local("i64");
    const enter = (code: Code): Code =>
      local.set(inner, this.mix(this.mix(local.get(context), i64.const(partIndex)), code));
    const all = (parts: readonly Value[]): Code => parts.map((item, at) => this.#distribute(item, inner, at + 1));
    switch (type.kind) {
      case "process":
      case "symmetric":
        return this.#add(value, this.mix(local.get(context), i64.const(partIndex)));
      case "record":
      case "tuple":
        return [enter(i64.const(0)), all(this.#partsOf(value))];
      case "option":
      case "variant": {
        const cases = type.kind === "option" ? [0, 1] : [...type.cases.keys()];
        return cases.map((at) => {
          const parts = caseParts(routine, value, at);
          if (!parts.some((item) => this.#mentions(item.type))) return [];
          return when(i32.eq(tagOf(value), i32.const(at)), [enter(i64.const(at)), all(parts)]);
        });
      }
      case "map":
        return this.#eachRow(value, type, (row, key, item) => [
          enter(local.get(row)),
          this.#distribute(key, inner, 1),
          this.#distribute(item, inner, 2),
        ]);
      case "set":
      case "bag": {
        const own = routine.local("i64");
        return eachItem(routine, value, (item) => [
          local.set(own, i64.const(1)),
          this.#hashValue(item, own),
          enter(local.get(own)),
          this.#distribute(item, inner, 1),
        ]);
      }
      case "seq": {
        const [own, index] = [routine.local("i64"), routine.local("i64")];
        return [
          local.set(index, i64.const(0)),
          eachItem(routine, value, (item) => [
            local.set(index, i64.add(local.get(index), i64.const(1))),
            local.set(own, local.get(index)),
            this.#hashValue(item, own),
            enter(local.get(own)),
            this.#distribute(item, inner, 1),
          ]),
        ];
      }
      case "bool":
      case "int":
      case "never":
        return [];
    }
  }

  /**
   * Adds a hash to a member's accumulator. The sum is independent of order. Processes that are not symmetric have
   * accumulators too.
   */
  #add(value: Value, code: Code): Code {
    const at = this.#routine.local();
    const { members, sums } = this.#colouring;
    const { type } = value;
    if (type.kind !== "process" && type.kind !== "symmetric") return [];
    const offset = sums + 8 * (members.offsetOf(type) ?? 0);
    return [
      local.set(at, i32.shl(cellOf(value), i32.const(3))),
      i64.store(local.get(at), i64.add(i64.load(local.get(at), offset), code), offset),
    ];
  }

  #colourOf(value: Value): Code {
    const { members, level } = this.#colouring;
    const { type } = value;
    const offset = type.kind === "process" || type.kind === "symmetric" ? (members.offsetOf(type) ?? 0) : 0;
    return i64.load(i32.add(global.get(level), i32.shl(cellOf(value), i32.const(3))), 8 * offset);
  }

  #partsOf(value: Value): readonly Value[] {
    const routine = this.#routine;
    const { type } = value;
    if (type.kind === "tuple") return tupleParts(routine, value);
    if (type.kind !== "record") return [];
    let offset = 0;
    return sortedFields(type.fields).map((field) => {
      const item = part(routine, value, field.type, offset);
      offset += routine.unit.shapes.cells(field.type);
      return item;
    });
  }

  /** Runs `body` for each row of a map, with the row's hash in the local `row`. */
  #eachRow(
    value: Value,
    type: Extract<Type, { kind: "map" }>,
    body: (row: number, key: Value, item: Value) => Code,
  ): Code {
    const routine = this.#routine;
    const { shapes } = routine.unit;
    const [row, base] = [routine.local("i64"), routine.local()];
    return countedLoop(routine, i32.const(0), i32.const(shapes.space(type.key)), (ordinal) => {
      const key = hold(routine, unrank(routine, type.key, ordinal));
      const item =
        value.form === "scalar"
          ? { before: [], value: part(routine, value, type.value, 0) }
          : hold(routine, valueAt(routine, type.value, { base: local.get(base), offset: value.at.offset }));
      const visit = [
        value.form === "scalar"
          ? []
          : local.set(base, i32.add(value.at.base, i32.mul(ordinal, i32.const(4 * shapes.cells(type.value))))),
        item.before,
        local.set(row, i64.const(1)),
        this.#mentions(type.key) ? this.#hashValue(key.value, row) : this.#mixInto(row, i64.extendU(ordinal)),
        this.#hashValue(item.value, row),
        body(row, key.value, item.value),
      ];
      return [key.before, shapes.isDense(type.key) ? visit : when(isValidOrdinal(routine, key.value), visit)];
    });
  }
}
