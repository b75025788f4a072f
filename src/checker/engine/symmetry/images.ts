/**
 * Generates the image of a state under a renaming (a permutation of members). Every value that mentions members is
 * rewritten with the new numbers, and sorted collections are sorted again. The renaming is an array in memory that maps
 * each member's number to its image.
 */

import { assert } from "../../../base/support/index.ts";
import type { ProcessKind, Type, Variable } from "../../../language/ir/index.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { cellOf, clearCells, copyCells, countedLoop, hold, part, put, scalar, stored, write } from "../code/values.ts";
import { type BitsPlan, type ChannelsPlan, contentType, type NetworkPlan, type SlotsPlan } from "../layout/plan.ts";
import { sortedFields } from "../layout/shapes.ts";
import { encodeEnvelope, insert } from "../network/changes.ts";
import {
  channelAt,
  contentFromOrdinal,
  decode,
  type Envelope,
  eachSlot,
  endOrdinal,
  fieldOfCode,
  markAt,
  maskOfFields,
  tagBits,
} from "../network/envelopes.ts";
import { eachOf, isValidOrdinal } from "../values/enumeration.ts";
import { eachItem } from "../values/items.ts";
import { insertSorted } from "../values/lists.ts";
import { caseParts, rank, tagOf, tupleParts, unrank } from "../values/ordinals.ts";
import { addItem } from "../values/set-items.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, Label, when } from "../wasm/structure.ts";
import type { Members } from "./members.ts";

export interface Renaming {
  readonly members: Members;
  /** The address of the array. */
  readonly list: number;
}

/** Looks up the image of a member number. */
const imageOf = ({ list }: Renaming, number: Code, offset = 0): Code =>
  i32.load(i32.shl(number, i32.const(2)), list + 4 * offset);

/** Writes the image of the state whose cells are at `from`. All cells at `to` are written. */
export function writeStateImage(routine: Routine, renaming: Renaming, from: number, to: number): Code {
  const { plan, model } = routine.unit;
  const { members } = renaming;
  return [
    copyCells({ base: i32.const(0), offset: to }, { base: i32.const(0), offset: from }, plan.cellCount),
    writeGlobals(routine, renaming, from, to),
    model.processes
      .filter((kind) => renamedOf(routine, members, kind).length > 0)
      .map((kind) =>
        countedLoop(routine, i32.const(0), i32.const(kind.members.length), (member) =>
          writeMember(routine, renaming, kind, member, from, to),
        ),
      ),
    plan.networks
      .filter((network) => isRenamed(members, network))
      .map((network) => writeNetwork(routine, renaming, network, i32.const(from), i32.const(to))),
  ];
}

/** Whether a network's envelopes can mention members. */
export const isRenamed = (members: Members, { messages }: NetworkPlan): boolean =>
  messages
    .flatMap((message) => [message.from, message.to, contentType(message)])
    .some((type) => members.mentioned(type).length > 0);

/** Returns the global variables that can mention members. */
export const globalsOf = ({ unit: { model } }: Routine, members: Members): readonly Variable[] =>
  model.variables.filter(({ process, type }) => !process && members.mentioned(type).length > 0);

/**
 * Returns the variables of a process type that a renaming can change. That is all of them if the type itself is
 * symmetric.
 */
export function renamedOf({ unit: { model } }: Routine, members: Members, kind: ProcessKind): readonly Variable[] {
  const areRows = members.numbered.some(({ sort }) => sort.process === kind);
  return model.variables.filter(
    ({ process, type }) => process === kind && (areRows || members.mentioned(type).length > 0),
  );
}

/** Writes the images of the global variables that can mention members. */
export function writeGlobals(routine: Routine, renaming: Renaming, from: number, to: number): Code {
  return globalsOf(routine, renaming.members).map((variable) => {
    const at = 4 * (routine.unit.plan.variables.get(variable)?.cell ?? 0);
    const value = hold(routine, valueAt(routine, variable.type, { base: i32.const(0), offset: from + at }));
    return [value.before, writeImage(routine, renaming, value.value, { base: i32.const(0), offset: to + at })];
  });
}

/** Writes the images of a member's affected variables into the block of the member's image. */
export function writeMember(
  routine: Routine,
  renaming: Renaming,
  kind: ProcessKind,
  member: Code,
  from: number,
  to: number,
): Code {
  const { plan, shapes } = routine.unit;
  const changing = renamedOf(routine, renaming.members, kind);
  const [source, destination] = [routine.local(), routine.local()];
  const first = shapes.firstOf(kind);
  const stride = 4 * (plan.variables.get(changing[0]!)?.stride ?? 0);
  return [
    local.set(source, i32.mul(member, i32.const(stride))),
    local.set(destination, i32.mul(i32.sub(imageOf(renaming, member, first), i32.const(first)), i32.const(stride))),
    changing.map((variable) => {
      const at = 4 * (plan.variables.get(variable)?.cell ?? 0);
      const value = hold(routine, valueAt(routine, variable.type, { base: local.get(source), offset: from + at }));
      return [
        value.before,
        writeImage(routine, renaming, value.value, { base: local.get(destination), offset: to + at }),
      ];
    }),
  ];
}

export const valueAt = (routine: Routine, type: Type, at: Address): Value =>
  routine.unit.shapes.isScalar(type) ? scalar(type, i32.load(at.base, at.offset), true) : stored(type, at);

/** Writes the image of a held value. */
function writeImage(routine: Routine, renaming: Renaming, value: Value, to: Address): Code {
  const { shapes } = routine.unit;
  const { type } = value;
  const cells = shapes.cells(type);
  if (renaming.members.mentioned(type).length === 0 || cells === 0) return write(routine, to, value);
  const all = (parts: readonly Value[], first: number): Code => {
    let at = first;
    return parts.map((item) => {
      const code = writeImage(routine, renaming, item, offsetBy(to, 4 * at));
      at += shapes.cells(item.type);
      return code;
    });
  };
  switch (type.kind) {
    case "process":
    case "symmetric":
      return put(to, memberImage(renaming, value));
    case "record":
      return all(recordParts(routine, value, type), 0);
    case "tuple":
      return all(tupleParts(routine, value), 0);
    case "option":
    case "variant": {
      const cases = type.kind === "option" ? [0, 1] : [...type.cases.keys()];
      return [
        clearCells(to, cells),
        put(to, tagOf(value)),
        cases.map((at) => {
          const parts = caseParts(routine, value, at);
          return parts.length === 0 ? [] : when(i32.eq(tagOf(value), i32.const(at)), all(parts, 1));
        }),
      ];
    }
    case "map":
      return writeMap(routine, renaming, value, type, to);
    case "set":
      return [
        clearCells(to, cells),
        eachItem(routine, value, (item) => {
          const image = imageValue(routine, renaming, item);
          return [image.before, addItem(routine, to, type, image.value)];
        }),
      ];
    case "bag":
      return [
        clearCells(to, cells),
        eachItem(routine, value, (item) => {
          const image = imageValue(routine, renaming, item);
          return [image.before, insertSorted(routine, to, type.max, type.item, image.value, true)];
        }),
      ];
    case "seq": {
      const destination = routine.local();
      const width = 4 * shapes.cells(type.item);
      return [
        clearCells(to, cells),
        put(to, tagOf(value)),
        local.set(destination, to.base),
        eachItem(routine, value, (item) => [
          writeImage(routine, renaming, item, { base: local.get(destination), offset: to.offset + 4 }),
          local.set(destination, i32.add(local.get(destination), i32.const(width))),
        ]),
      ];
    }
    case "bool":
    case "int":
    case "never":
      return write(routine, to, value);
  }
}

/** The fields of a held record, in the order of their cells. */
export function recordParts(routine: Routine, value: Value, type: Extract<Type, { kind: "record" }>): readonly Value[] {
  let offset = 0;
  return sortedFields(type.fields).map((field) => {
    const item = part(routine, value, field.type, offset);
    offset += routine.unit.shapes.cells(field.type);
    return item;
  });
}

function memberImage(renaming: Renaming, value: Value): Code {
  const { type } = value;
  assert(type.kind === "process" || type.kind === "symmetric", "members are processes or symmetric");
  const offset = renaming.members.offsetOf(type) ?? 0;
  const image = imageOf(renaming, cellOf(value), offset);
  return offset === 0 ? image : i32.sub(image, i32.const(offset));
}

/** Computes the image of a held value. The result is held too. */
export function imageValue(
  routine: Routine,
  renaming: Renaming,
  value: Value,
): { readonly before: Code; readonly value: Value } {
  const { type } = value;
  if (renaming.members.mentioned(type).length === 0) return { before: [], value };
  if (type.kind === "process" || type.kind === "symmetric")
    return hold(routine, scalar(type, memberImage(renaming, value)));
  const at = routine.temporary(Math.max(1, routine.unit.shapes.cells(type)));
  return { before: writeImage(routine, renaming, value, at), value: valueAt(routine, type, at) };
}

/** Writes the image of a map. If its keys mention members, its rows are permuted. */
function writeMap(
  routine: Routine,
  renaming: Renaming,
  value: Value,
  type: Extract<Type, { kind: "map" }>,
  to: Address,
): Code {
  const { shapes } = routine.unit;
  const cells = shapes.cells(type.value);
  const rows = shapes.space(type.key);
  if (rows === 1) return writeImage(routine, renaming, part(routine, value, type.value, 0), to);
  assert(value.form === "stored", "a multi-cell value is in memory");
  const [source, destination] = [routine.local(), routine.local()];
  const isMoved = renaming.members.mentioned(type.key).length > 0;
  // A row whose ordinal encodes no key holds the same filler in every state, so it must not be renamed.
  const hasFillers = !shapes.isDense(type.key) && renaming.members.mentioned(type.value).length > 0;
  return countedLoop(routine, i32.const(0), i32.const(rows), (ordinal) => {
    const key = hold(routine, unrank(routine, type.key, ordinal));
    const image = imageValue(routine, renaming, key.value);
    const find = [image.before, local.set(destination, rank(routine, image.value))];
    const moving = shapes.isDense(type.key) ? find : when(isValidOrdinal(routine, key.value), find);
    const row = hold(routine, valueAt(routine, type.value, { base: local.get(source), offset: value.at.offset }));
    const target: Address = { base: local.get(destination), offset: to.offset };
    const renamed = writeImage(routine, renaming, row.value, target);
    return [
      local.set(destination, ordinal),
      isMoved || hasFillers ? key.before : [],
      isMoved ? moving : [],
      local.set(source, i32.add(value.at.base, i32.mul(ordinal, i32.const(4 * cells)))),
      local.set(destination, i32.add(to.base, i32.mul(local.get(destination), i32.const(4 * cells)))),
      row.before,
      hasFillers ? when(isValidOrdinal(routine, key.value), renamed, write(routine, target, row.value)) : renamed,
    ];
  });
}

/** Computes the image of an envelope. The parts of both the argument and the result are held. */
export function envelopeImage(
  routine: Routine,
  renaming: Renaming,
  { message, from, to, content, mark }: Envelope,
): { readonly before: Code; readonly envelope: Envelope } {
  const [sender, receiver] = [routine.local(), routine.local()];
  const image = imageValue(routine, renaming, content);
  return {
    before: [
      local.set(sender, memberImage(renaming, scalar(message.from, from, true))),
      local.set(receiver, memberImage(renaming, scalar(message.to, to, true))),
      image.before,
    ],
    envelope: { message, from: local.get(sender), to: local.get(receiver), content: image.value, mark },
  };
}

/** Writes the image of a network. */
export function writeNetwork(routine: Routine, renaming: Renaming, plan: NetworkPlan, from: Code, to: Code): Code {
  const into: Scope = { routine, state: to, past: to, changes: true, names: new Map() };
  /** Inserts the image of an envelope, whose parts are held, into the new network. */
  const putIn = (envelope: Envelope): Code => {
    const image = envelopeImage(routine, renaming, envelope);
    const encoded = encodeEnvelope(routine, image.envelope);
    const enough = new Label("enough");
    return [image.before, encoded.before, block(enough, insert(into, encoded, enough))];
  };
  switch (plan.kind) {
    case "slots":
      return [emptySlots(routine, plan, to), eachInSlots(routine, plan, from, putIn)];
    case "bits": {
      const cells = routine.unit.shapes.cells(plan.type);
      return [clearCells({ base: to, offset: 4 * plan.cell }, cells), eachInBits(routine, plan, from, putIn)];
    }
    case "channels":
      return [clearCells({ base: to, offset: 4 * plan.cell }, plan.cells), eachInChannels(routine, plan, from, putIn)];
  }
}

function emptySlots(routine: Routine, plan: SlotsPlan, to: Code): Code {
  const at = routine.local();
  return [
    clearCells({ base: to, offset: 4 * plan.cell }, plan.slots * plan.width),
    local.set(at, to),
    countedLoop(routine, i32.const(0), i32.const(plan.slots), () => [
      i32.store(local.get(at), i32.const(plan.empty), 4 * plan.cell),
      local.set(at, i32.add(local.get(at), i32.const(4 * plan.width))),
    ]),
  ];
}

/** Runs `body` for every envelope in a state's slots, in order. */
export const eachInSlots = (routine: Routine, plan: SlotsPlan, state: Code, body: (envelope: Envelope) => Code): Code =>
  eachSlot(routine, state, plan, (at) => inSlot(routine, plan, at, body));

/** Decodes the envelope whose code is at `at`, and runs `body` for it. */
export function inSlot(routine: Routine, plan: SlotsPlan, at: Address, body: (envelope: Envelope) => Code): Code {
  const [from, to] = [routine.local(), routine.local()];
  const code = i32.load(at.base, at.offset);
  const tag = i32.and(code, i32.const(maskOfFields([plan.tag])));
  const mark = markAt(plan, at);
  return [
    local.set(from, fieldOfCode(code, plan.from)),
    local.set(to, fieldOfCode(code, plan.to)),
    plan.messages.map((message) => {
      const content = decode(routine, plan, message, at);
      const envelope = { message, from: local.get(from), to: local.get(to), content: content.value, mark };
      return when(i32.eq(tag, i32.const(tagBits(plan, message))), [content.before, body(envelope)]);
    }),
  ];
}

/** Runs `body` for every envelope in a state's bitset network. */
export function eachInBits(routine: Routine, plan: BitsPlan, state: Code, body: (envelope: Envelope) => Code): Code {
  const { shapes } = routine.unit;
  const [from, to, rest, channel] = [routine.local(), routine.local(), routine.local(), routine.local()];
  const set = valueAt(routine, plan.type, { base: state, offset: 4 * plan.cell });
  return eachItem(routine, set, (item) =>
    plan.messages.map((message) => {
      const contents = shapes.product(message.fields.map((field) => field.type));
      const tos = shapes.space(message.to);
      const bits = shapes.space(message.from) * tos * contents;
      const start = i32.const(plan.first.get(message) ?? 0);
      const content = contentFromOrdinal(routine, message, rest);
      const member = (type: typeof message.from, ordinal: Code): Code => cellOf(unrank(routine, type, ordinal));
      const sender = routine.local();
      const receiver = routine.local();
      return when(i32.ltU(i32.sub(cellOf(item), start), i32.const(bits)), [
        local.set(rest, i32.sub(cellOf(item), start)),
        local.set(channel, i32.divU(local.get(rest), i32.const(Math.max(1, contents)))),
        local.set(rest, i32.remU(local.get(rest), i32.const(Math.max(1, contents)))),
        local.set(sender, i32.divU(local.get(channel), i32.const(Math.max(1, tos)))),
        local.set(receiver, i32.remU(local.get(channel), i32.const(Math.max(1, tos)))),
        local.set(from, member(message.from, local.get(sender))),
        local.set(to, member(message.to, local.get(receiver))),
        content.before,
        body({ message, from: local.get(from), to: local.get(to), content: content.value }),
      ]);
    }),
  );
}

/** Runs `body` for every envelope in a state's synchronous channels. */
export function eachInChannels(
  routine: Routine,
  plan: ChannelsPlan,
  state: Code,
  body: (envelope: Envelope) => Code,
): Code {
  return plan.messages.map((message) =>
    eachOf(routine, message.from, (from) =>
      eachOf(routine, message.to, (to) => {
        const [sender, receiver] = [routine.local(), routine.local()];
        const { before, at } = channelAt(routine, state, message, local.get(sender), local.get(receiver));
        const content = hold(routine, valueAt(routine, contentType(message), offsetBy(at, 4)));
        return [
          local.set(sender, endOrdinal(routine, message.from, cellOf(from))),
          local.set(receiver, endOrdinal(routine, message.to, cellOf(to))),
          before,
          when(i32.load(at.base, at.offset), [
            content.before,
            body({ message, from: cellOf(from), to: cellOf(to), content: content.value }),
          ]),
        ];
      }),
    ),
  );
}
