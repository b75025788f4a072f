/**
 * Generates the code that removes dead data from a successor. The control state of a member selects a row of a table:
 *
 *     | dead variables | one bit per dead class of envelopes ... | the bits to clear in each cell of a bitset ... |
 */
import {
  type Action,
  accessesOf,
  combinationCount,
  type DeadData,
  type DeadDataOfProcess,
  type DeadSet,
  type Digit,
  handshakeReceiversOf,
  isHandshake,
  type Message,
  type ProcessKind,
  type Variable,
} from "../../language/ir/index.ts";
import type { CompiledModel } from "./code/compiled-model.ts";
import type { Address } from "./code/representation.ts";
import { type Compilation, Routine, type Scope } from "./code/routine.ts";
import { touchMessage } from "./code/touched.ts";
import { PlainCells } from "./layout/plain-values.ts";
import { cellsOfVariable, contentType, type SlotsPlan } from "./layout/plan.ts";
import { counterCell, takeFromSlot } from "./network/changes.ts";
import { fieldOfCode } from "./network/envelopes.ts";
import { type Code, call, i32, local } from "./wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "./wasm/structure.ts";

interface Member {
  readonly process: DeadDataOfProcess;
  /** The position among the members of its type, and among all processes. */
  readonly at: number;
  readonly number: number;
  /** The cells of bitsets for which its rows have masks. */
  readonly cells: readonly number[];
  /** Computes the address of its current row. */
  readonly row: Code;
}

const numberOf = <Of>(digits: readonly Digit<Of>[], first: number, read: (of: Of) => Code): Code =>
  digits.reduce(
    (sum, { of, stride }) => i32.add(sum, i32.mul(read(of), i32.const(stride))),
    i32.const(digits.reduce((sum, { low, stride }) => sum - low * stride, first)),
  );

export class DeadDataRemoval {
  readonly tables: CompiledModel["tables"][number][] = [];
  readonly #unit: Compilation;
  readonly #dead: DeadData;
  /** The address of the successor's cells. */
  readonly #state: Code;
  readonly #classWords: number;
  readonly #members: readonly Member[];
  /** The functions (member) → () and () → (). */
  readonly #resetVariables: number;
  readonly #removeEnvelopes: number;
  /** For each process type that takes handshakes: a function () → () that resets the dead variables of all members. */
  readonly #resetReceivers: ReadonlyMap<ProcessKind, number>;

  constructor(unit: Compilation, dead: DeadData, state: Code) {
    this.#unit = unit;
    this.#dead = dead;
    this.#state = state;
    const ends = [...dead.messages.values()].map(({ first, fields }) => first + combinationCount(fields));
    this.#classWords = Math.ceil(Math.max(0, ...ends) / 32);
    this.#members = dead.processes.flatMap((process) => process.dead.map((_sets, at) => this.#tabulate(process, at)));
    this.#resetVariables = this.#defineResetVariables();
    this.#removeEnvelopes = this.#defineRemoveEnvelopes();
    const handlers = dead.model.actions.filter(({ receives }) => isHandshake(dead.model, receives?.message));
    this.#resetReceivers = new Map(
      dead.processes
        .filter(({ kind }) => handlers.some(({ process }) => process === kind))
        .map((process) => [process.kind, this.#defineResetMembers(process)]),
    );
  }

  /** Removes the dead data of any state. */
  everywhere(): Code {
    return [
      this.#members.map(({ number }) => call(this.#resetVariables, i32.const(number))),
      call(this.#removeEnvelopes),
    ];
  }

  /** Removes the data that died in a step from a state without dead data, and adds it to the step's write set. */
  afterStep(action: Action, { routine, self, selfNumber }: Scope): Code {
    const { plan, shapes } = this.#unit;
    const { touched } = routine;
    const { variables, messages } = this.#mayDieIn(action);
    const handlers = handshakeReceiversOf(this.#dead.model, action).flatMap((receivers) => receivers.handlers);
    const ofHandlers = handlers.map((handler) => this.#mayDieIn(handler));
    const ofReceivers = new Set(ofHandlers.flatMap((found) => found.variables));
    const envelopes = new Set([...messages, ...ofHandlers.flatMap((found) => found.messages)]);
    const touch = (variable: Variable, members: Iterable<number>): void => {
      for (const at of members) for (const cell of cellsOfVariable(plan, variable, at)) touched.cells.add(cell);
    };
    for (const variable of variables) {
      if (selfNumber === undefined) touched.own.add(variable);
      else touch(variable, [selfNumber - shapes.firstOf(variable.process!)]);
    }
    // Any member may be the receiver. Resetting the others changes nothing.
    for (const variable of ofReceivers) touch(variable, variable.process!.members.keys());
    const receivers = new Set([...ofReceivers].map(({ process }) => process!));
    for (const message of envelopes) {
      touchMessage(routine, message);
      const counter = counterCell(this.#unit, message.network);
      if (counter !== undefined) touched.cells.add(counter);
    }
    return [
      variables.length > 0 ? call(this.#resetVariables, self!) : [],
      [...receivers].map((kind) => call(this.#resetReceivers.get(kind)!)),
      envelopes.size > 0 ? call(this.#removeEnvelopes) : [],
    ];
  }

  /** The variables of the acting member, and the messages, that the code of an action can leave dead. */
  #mayDieIn(action: Action): { readonly variables: readonly Variable[]; readonly messages: readonly Message[] } {
    const { writes, sent } = accessesOf(action);
    const process = this.#dead.processes.find(({ kind }) => kind === action.process);
    const moved = process?.control.some(({ of }) => writes.has(of)) ? process.kind : undefined;
    return {
      variables: [...(process?.bits.keys() ?? [])].filter((variable) => moved || writes.has(variable)),
      messages: [...this.#dead.messages.keys()].filter(
        (one) => sent.has(one) || (moved && one.to.kinds.includes(moved)),
      ),
    };
  }

  /** Stores constants, and returns their address. */
  #table(values: readonly number[]): number {
    const offset = this.#unit.area.take(4 * values.length);
    this.tables.push({ offset, values });
    return this.#unit.runtime.frame + offset;
  }

  #tabulate(process: DeadDataOfProcess, at: number): Member {
    const { plan, shapes } = this.#unit;
    const bits = [...this.#dead.messages.keys()].flatMap((message) => this.#bitsTo(process, at, message));
    const cells = [...new Set(bits.map(({ cell }) => cell))];
    const rowOf = ({ variables, envelopes }: DeadSet): number[] => {
      const words = Array.from({ length: this.#classWords }, (_none, word) =>
        Number(BigInt.asIntN(32, envelopes >> BigInt(32 * word))),
      );
      const masks = new Map(cells.map((cell) => [cell, 0]));
      for (const { cell, mask, number } of bits)
        if ((words[number >> 5]! >>> number) & 1) masks.set(cell, masks.get(cell)! | mask);
      return [variables, ...words, ...masks.values()];
    };
    const rows = new Map<string, number>();
    const addresses = process.dead[at]!.map((set) => {
      const key = `${set.variables} ${set.envelopes}`;
      if (!rows.has(key)) rows.set(key, this.#table(rowOf(set)));
      return rows.get(key)!;
    });
    const control = numberOf(process.control, 0, (variable) =>
      i32.load(this.#state, 4 * cellsOfVariable(plan, variable, at)[0]!),
    );
    const row = i32.load(i32.shl(control, i32.const(2)), this.#table(addresses));
    return { process, at, number: shapes.firstOf(process.kind) + at, cells, row };
  }

  /** If the message is stored in a bitset: the bit of each envelope to a member, with the number of its class. */
  #bitsTo({ kind }: DeadDataOfProcess, at: number, message: Message) {
    const { plan, shapes } = this.#unit;
    const network = plan.networks[message.network]!;
    if (network.kind !== "bits" || !message.to.kinds.includes(kind)) return [];
    const { first, fields } = this.#dead.messages.get(message)!;
    const types = message.fields.map(({ type }) => type);
    const [contents, receivers] = [shapes.product(types), shapes.space(message.to)];
    const weights = fields.map(({ of }) => shapes.product(types.slice(message.fields.indexOf(of) + 1)));
    const to = new PlainCells(shapes).rank(message.to, kind.members[at]!);
    return Array.from({ length: shapes.space(message.from) * contents }, (_none, index) => {
      const content = index % contents;
      const bit = network.first.get(message)! + (Math.floor(index / contents) * receivers + to) * contents + content;
      const number = fields.reduce(
        (sum, { size, stride }, field) => sum + (Math.floor(content / weights[field]!) % size) * stride,
        first,
      );
      return { cell: network.cell + (bit >> 5), mask: 1 << bit, number };
    });
  }

  #defineResetVariables(): number {
    const routine = new Routine(this.#unit, this.#unit.module.function("reset dead variables", ["i32"]));
    const dead = routine.local();
    routine.finish(
      this.#members
        .filter(({ process }) => process.bits.size > 0)
        .map((member) => when(i32.eq(local.get(0), i32.const(member.number)), this.#reset(member, dead))),
    );
    return routine.builder.index;
  }

  #defineResetMembers(process: DeadDataOfProcess): number {
    const routine = new Routine(this.#unit, this.#unit.module.function(`reset every ${process.kind.name}`));
    const dead = routine.local();
    routine.finish(this.#members.filter((one) => one.process === process).map((one) => this.#reset(one, dead)));
    return routine.builder.index;
  }

  /** Resets the dead variables of a member. `dead` is a scratch local. */
  #reset({ process, at, row }: Member, dead: number): Code {
    const { plan, shapes } = this.#unit;
    const plain = new PlainCells(shapes);
    const resets = [...process.bits].map(([variable, bit]) => {
      const least = new Int32Array(shapes.cells(variable.type));
      plain.write(variable.type, plain.unrank(variable.type, 0), least, 0);
      return when(
        i32.and(local.get(dead), i32.const(bit)),
        cellsOfVariable(plan, variable, at).map((cell, part) =>
          i32.store(this.#state, i32.const(least[part]!), 4 * cell),
        ),
      );
    });
    return [local.set(dead, i32.load(row)), resets];
  }

  #defineRemoveEnvelopes(): number {
    const { module, plan, shapes } = this.#unit;
    const routine = new Routine(this.#unit, module.function("remove dead envelopes"));
    const row = routine.local();
    // The current row of every process. Those without dead data keep a row of zeros.
    const emptyRow = routine.temporary(1 + this.#classWords).offset;
    const rows = this.#table(new Array<number>(shapes.memberCount).fill(emptyRow));
    const clear = (cell: number, at: number): Code => {
      const kept = i32.xor(i32.load(local.get(row), 4 * (1 + this.#classWords + at)), i32.const(-1));
      return i32.store(this.#state, i32.and(i32.load(this.#state, 4 * cell), kept), 4 * cell);
    };
    routine.finish([
      this.#members.map((member) => [
        i32.store(i32.const(rows), local.tee(row, member.row), 4 * member.number),
        member.cells.map(clear),
      ]),
      plan.networks.map((network) => (network.kind === "slots" ? this.#removeFromSlots(routine, network, rows) : [])),
    ]);
    return routine.builder.index;
  }

  #removeFromSlots(routine: Routine, plan: SlotsPlan, rows: number): Code {
    if (plan.slots === 0 || !plan.messages.some((message) => this.#dead.messages.has(message))) return [];
    const state = this.#state;
    const scope: Scope = { routine, state, past: state, changes: true, names: new Map() };
    const [position, base, header, number] = [routine.local(), routine.local(), routine.local(), routine.local()];
    const [again, done] = [new Label("slots"), new Label("no more slots")];
    const slot: Address = { base: local.get(base), offset: 4 * plan.cell };
    const row = i32.load(i32.shl(fieldOfCode(local.get(header), plan.to), i32.const(2)), rows);
    const word = i32.load(i32.add(row, i32.shl(i32.shrU(local.get(number), i32.const(5)), i32.const(2))), 4);
    const counter = counterCell(this.#unit, plan.network.id);
    const removeIfDead = when(i32.and(i32.shrU(word, local.get(number)), i32.const(1)), [
      takeFromSlot(scope, plan, local.get(position)),
      counter === undefined ? [] : i32.store(state, i32.add(i32.load(state, 4 * counter), i32.const(1)), 4 * counter),
      jump(again),
    ]);
    const classify = (message: Message, tag: number): Code =>
      this.#dead.messages.has(message)
        ? when(
            i32.eq(fieldOfCode(local.get(header), plan.tag), i32.const(tag)),
            local.set(number, this.#classOf(plan, message, slot)),
          )
        : [];
    return block(
      done,
      loop(again, [
        local.set(base, i32.add(state, i32.mul(local.get(position), i32.const(4 * plan.width)))),
        jumpIf(i32.eq(local.tee(header, i32.load(slot.base, slot.offset)), i32.const(plan.empty)), done),
        local.set(number, i32.const(-1)),
        plan.messages.map(classify),
        when(i32.geS(local.get(number), i32.const(0)), removeIfDead),
        jumpIf(i32.ltU(local.tee(position, i32.add(local.get(position), i32.const(1))), i32.const(plan.slots)), again),
      ]),
    );
  }

  #classOf(plan: SlotsPlan, message: Message, slot: Address): Code {
    const { first, fields } = this.#dead.messages.get(message)!;
    return numberOf(fields, first, ({ name }) => {
      const { offset } = this.#unit.shapes.fieldOffset(contentType(message), name);
      const { field, low } = plan.codes.get(message)!.leaves.find(({ cell }) => cell === offset)!;
      return i32.add(fieldOfCode(i32.load(slot.base, slot.offset + 4 * field.cell), field), i32.const(low));
    });
  }
}
