/**
 * Generates the code that checks a refinement. For each step it computes the abstract states before and after (the
 * images), packed in the abstract model's layout. If they differ, the abstract model's engine is asked whether it has
 * such a step. A direct-mapped cache of recently checked pairs avoids asking twice.
 */

import { assert } from "../../base/support/index.ts";
import { abstractMessagesOf, mappedValuesOf, type Property } from "../../language/ir/index.ts";
import type { ImageBuffer } from "./code/compiled-model.ts";
import { evaluate } from "./code/evaluate.ts";
import { packWords } from "./code/packing.ts";
import { type Address, addressCode, offsetBy } from "./code/representation.ts";
import { type Compilation, Routine, type Scope } from "./code/routine.ts";
import { clearCells, copyCells, hold, put, sameCells } from "./code/values.ts";
import { type Layout, layOutAbstraction } from "./layout/layout.ts";
import { cellsOfNetwork, contentType } from "./layout/plan.ts";
import { memoize, notPassed, type PropertyFunction, statesOfStep } from "./memo/properties.ts";
import { bitAt, bitOf, contentOrdinal, type Envelope, endOrdinal } from "./network/envelopes.ts";
import { eachInBits, eachInSlots } from "./symmetry/images.ts";
import { convert, convertInto } from "./values/conversion.ts";
import { type Code, call, global, i32, local } from "./wasm/instructions.ts";
import { when } from "./wasm/structure.ts";

/** The size limit of the pair cache in bytes, and the bounds on its number of entries. */
const tableBytes = 2 ** 22;
const maxPairs = 2 ** 18;
const minPairs = 16;

interface CompiledRefinement extends PropertyFunction {
  readonly place: ImageBuffer;
  /** An i32 global, set once the image of the state being expanded has been computed. */
  readonly known: number;
}

/** Generates a function that checks the step from `past` to `next`. */
export function refinementFunction(
  unit: Compilation,
  concrete: Layout,
  { past, next }: { readonly past: Code; readonly next: Code },
  property: Property,
  position: number,
): CompiledRefinement {
  const { runtime, module } = unit;
  assert(property.abstraction, "a refinement has an abstract model");
  const layout = layOutAbstraction(concrete, property.abstraction);
  const routine = new Routine(unit, module.function(`property ${position} ${property.name}`, [], ["i32"]));
  const { wordCount } = layout;
  const pairs = pairsFor(wordCount);
  const { write: image } = imageWriter(routine, concrete, property);
  // The two images are adjacent, so that they are hashed and compared as one row.
  const place: ImageBuffer = { offset: unit.area.take(8 * wordCount), layout };
  const table = unit.area.take(8 * wordCount * pairs);
  const known = module.global("i32");
  const before = routine.at(place.offset);
  const after = offsetBy(before, 4 * wordCount);
  const entry = routine.local();
  const slot: Address = { base: local.get(entry), offset: routine.at(table).offset };
  const [report, remember] = [call(runtime.image, i32.const(position)), copyCells(slot, before, 2 * wordCount)];
  const compared = () => [
    when(i32.eqz(global.get(known)), [image(past, before), global.set(known, i32.const(1))]),
    image(next, after),
    when(i32.eqz(sameCells(routine, before, after, wordCount)), [
      local.set(
        entry,
        i32.mul(i32.and(hash(routine, before, 2 * wordCount), i32.const(pairs - 1)), i32.const(8 * wordCount)),
      ),
      when(i32.eqz(sameCells(routine, slot, before, 2 * wordCount)), [
        runtime.cachesImage ? [report, when(runtime.cachesImage, remember)] : [remember, report],
        notPassed,
      ]),
    ]),
  ];
  const compiled = memoize(routine, statesOfStep(runtime, { past, state: next }), () =>
    routine.trying(compared, [call(runtime.failed, i32.const(position)), notPassed]),
  );
  return { ...compiled, place, known };
}

/** Returns a generator of code that writes a state's image to an address, and the image's size in words. */
export function imageWriter(
  routine: Routine,
  concrete: Layout,
  property: Property,
): { readonly wordCount: number; readonly write: (state: Code, to: Address) => Code } {
  assert(property.abstraction, "a refinement has an abstract model");
  const layout = layOutAbstraction(concrete, property.abstraction);
  const cells = routine.temporary(layout.cellCount);
  const write = (state: Code, to: Address): Code => [
    evaluateInto({ routine, state, past: state, changes: false, names: new Map() }, layout, property, cells),
    copyEnvelopes(routine, state, concrete, layout, cells),
    packAll(layout, cells, to),
  ];
  return { wordCount: layout.wordCount, write };
}

/**
 * Evaluates the refinement mapping in a state, and writes the values to the cells of the abstract model's variables.
 */
function evaluateInto(scope: Scope, { model, plan }: Layout, property: Property, cells: Address): Code {
  const cellIndices = model.variables.flatMap((variable) => {
    const { cell, stride } = plan.variables.get(variable) ?? { cell: 0, stride: 0 };
    return Array.from({ length: variable.process?.members.length ?? 1 }, (_none, member) => cell + member * stride);
  });
  return mappedValuesOf(property).map((item, at) =>
    convertInto(scope.routine, offsetBy(cells, 4 * (cellIndices[at] ?? 0)), evaluate(item, scope), item.type),
  );
}

/** Fills the abstract model's networks with the envelopes of the messages that both models have. */
function copyEnvelopes(routine: Routine, state: Code, concrete: Layout, { model, plan }: Layout, cells: Address): Code {
  const messages = abstractMessagesOf(concrete.model, model);
  const copy = ({ message: own, from, to, content }: Envelope): Code => {
    const message = messages.get(own);
    if (!message) return [];
    const network = plan.networks[message.network];
    assert(network?.kind === "bits", "an abstract network is a bitset");
    const { before, value } = hold(routine, convert(routine, content, contentType(message)));
    const [sender, receiver] = [endOrdinal(routine, message.from, from), endOrdinal(routine, message.to, to)];
    const index = routine.local();
    const { at, bit } = bitAt(routine, { state: addressCode(cells) }, network, local.get(index));
    return [
      before,
      local.set(index, bitOf(routine, network, message, sender, receiver, contentOrdinal(routine, message, value))),
      put(at, i32.or(i32.load(at.base, at.offset), i32.shl(i32.const(1), bit))),
    ];
  };
  const sources = concrete.plan.networks.flatMap((network) => {
    const shared = network.messages.filter((message) => messages.has(message));
    for (const message of shared) routine.readsOf(state)?.addMessage(message, network);
    if (shared.length === 0 || network.kind === "channels") return [];
    return network.kind === "bits"
      ? [eachInBits(routine, { ...network, messages: shared }, state, copy)]
      : [eachInSlots(routine, network, state, copy)];
  });
  const clear = plan.networks.map((network) =>
    clearCells(offsetBy(cells, 4 * network.cell), cellsOfNetwork(plan, network).length),
  );
  return [clear, sources];
}

function packAll({ plan, cellCount }: Layout, cells: Address, words: Address): Code {
  const all = new Set(Array.from({ length: cellCount }, (_none, cell) => cell));
  const to = addressCode(words);
  return packWords(plan, addressCode(cells), to, to, all);
}

function hash(routine: Routine, { base, offset }: Address, words: number): Code {
  const sum = routine.local();
  const steps = Array.from({ length: words }, (_none, word): Code => {
    const mixed = i32.mul(i32.xor(local.get(sum), i32.load(base, offset + 4 * word)), i32.const(0x9e3779b1 | 0));
    return [local.set(sum, mixed), local.set(sum, i32.xor(local.get(sum), i32.shrU(local.get(sum), i32.const(15))))];
  });
  return [local.set(sum, i32.const(words)), steps, local.get(sum)];
}

/** Returns the number of cache entries, a power of two. */
function pairsFor(words: number): number {
  let pairs = maxPairs;
  while (pairs > minPairs && 8 * words * pairs > tableBytes) pairs /= 2;
  return pairs;
}
