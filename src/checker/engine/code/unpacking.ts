/** Generates the code that unpacks a state's words into cells, four at a time where SIMD allows. */
import type { BitField, Plan } from "../layout/plan.ts";
import { type Code, global, i32, local, v128 } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { maskOf } from "./packing.ts";
import type { Routine } from "./routine.ts";

/** Unpacks words into both cell buffers. */
export function unpackWords(routine: Routine, plan: Plan, words: Code, cur: Code, next: Code): Code {
  const [value, several] = [routine.local(), routine.local("v128")];
  const constants = new Constants(routine);
  const fields = plan.bits.toSorted((left, right) => left.cell - right.cell);
  const code: Code[] = [];
  for (let at = 0; at < fields.length; ) {
    const field = fields[at]!;
    const four = extractFour(plan, fields.slice(at, at + 4), words, constants);
    const [index, store] = four ? [several, v128.store] : [value, i32.store];
    code.push(
      local.set(index, four ?? extractOne(field, words)),
      [cur, next].map((state) => store(state, local.get(index), 4 * field.cell)),
    );
    at += four ? 4 : 1;
  }
  return [constants.initialize(), code];
}

function extractOne({ low, bits, word, shift }: BitField, words: Code): Code {
  if (bits === 0) return i32.const(low);
  const found = i32.load(words, 4 * word);
  const moved = shift === 0 ? found : i32.shrU(found, i32.const(shift));
  const value = shift + bits >= 32 ? moved : i32.and(moved, i32.const(maskOf(bits)));
  return low === 0 ? value : i32.add(value, i32.const(low));
}

/** Computes four consecutive cells as a vector, if each starts a word or all lie within the same four bytes. */
function extractFour(plan: Plan, fields: readonly BitField[], words: Code, constants: Constants): Code | undefined {
  const [first] = fields;
  if (!first || fields.length < 4 || fields.some(({ cell }, at) => cell !== first.cell + at)) return undefined;
  // Envelope codes wider than half a word have a word each.
  const offsets = fields.every(({ word, shift }, at) => word === first.word + at && shift === 0)
    ? masked(v128.load(words, 4 * first.word), fields, constants)
    : extractNeighbours(plan, fields, words, constants);
  if (!offsets || fields.every(({ low }) => low === 0)) return offsets;
  return v128.add32(offsets, constants.vector(fields.map(({ low }) => low)));
}

/**
 * Extracts fields that lie within the same four bytes. Lanes cannot be shifted by different amounts, so a
 * multiplication first moves every field to the position of the last.
 */
function extractNeighbours(
  plan: Plan,
  fields: readonly BitField[],
  words: Code,
  constants: Constants,
): Code | undefined {
  const positions = fields.map(({ word, shift, bits }) => (bits > 0 ? 32 * word + shift : undefined));
  const byte = Math.min(4 * (plan.wordCount - 1), ...positions.flatMap((at) => (at === undefined ? [] : at >>> 3)));
  const shifts = positions.map((at) => (at === undefined ? 0 : at - 8 * byte));
  const last = Math.max(...shifts);
  if (fields.some(({ bits }) => last + bits > 32)) return undefined;
  const factors = constants.vector(shifts.map((shift) => 2 ** (last - shift)));
  const aligned = v128.shrU32(v128.mul32(v128.loadSplat32(words, byte), factors), i32.const(last));
  return masked(aligned, fields, constants);
}

const masked = (vector: Code, fields: readonly BitField[], constants: Constants): Code =>
  fields.every(({ bits }) => bits === 32)
    ? vector
    : v128.and(vector, constants.vector(fields.map(({ bits }) => maskOf(bits))));

/** Constant vectors, written to the private area on the first call. V8 needs four instructions for a literal vector. */
class Constants {
  readonly #routine: Routine;
  readonly #loads = new Map<string, Code>();
  readonly #stores: Code[] = [];

  constructor(routine: Routine) {
    this.#routine = routine;
  }

  vector(lanes: readonly number[]): Code {
    const known = this.#loads.get(lanes.join());
    if (known) return known;
    const { base, offset } = this.#routine.temporary(4);
    this.#stores.push(lanes.map((lane, at) => i32.store(base, i32.const(lane), offset + 4 * at)));
    const load = v128.load(base, offset);
    this.#loads.set(lanes.join(), load);
    return load;
  }

  /** Call this after all vectors have been requested. */
  initialize(): Code {
    const isReady = this.#routine.unit.module.global("i32");
    return when(i32.eqz(global.get(isReady)), [global.set(isReady, i32.const(1)), this.#stores]);
  }
}
