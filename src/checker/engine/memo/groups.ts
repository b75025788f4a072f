/**
 * Memoizes the properties together, so that the usual state needs one lookup and its steps need no calls. The key is
 * what any property of the group reads of the state being expanded, and the value has one bit per property. A new entry
 * inherits the bits of the previous state for the properties that cannot tell the two apart, because consecutive states
 * of a search are similar. Where a bit is missing, the property's own cache still applies.
 *
 * An invariant's bit says that it holds. A step property's bit says that it holds for *neutral* steps, which change
 * nothing that it reads of the new state. Most steps are neutral. They can still violate a property (`x > old(x)`), but
 * the result then depends on the old state alone, so it is learned from the first one.
 */
import { ReadSet } from "../code/reads.ts";
import { addressCode, offsetBy } from "../code/representation.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { put } from "../code/values.ts";
import { type Code, call, drop, global, i32, local } from "../wasm/instructions.ts";
import { block, jump, Label, when } from "../wasm/structure.ts";
import { cacheFor, type PropertyFunction, type StateRef } from "./properties.ts";

const maxGroupSize = 32;

/** Envelopes in slots are not at fixed bits, and `reachable` properties are soon settled: both would spoil the key. */
const fitsGroup = ({ reads, isSettled }: PropertyFunction): boolean =>
  !isSettled && (reads?.every(({ inSlots }) => inSlots.size === 0) ?? false);

/** The mask of some bits of a state, by word. */
type Masks = ReadonlyMap<number, number>;

/** The differences between two states in some of their words, held in locals. */
class Differences {
  readonly #locals: ReadonlyMap<number, number>;

  constructor(routine: Routine, watched: Masks) {
    this.#locals = new Map([...watched.keys()].map((word) => [word, routine.local()]));
  }

  /** Compares the states whose words are at these addresses. */
  compute(one: Code, other: Code): Code {
    return [...this.#locals].map(([word, index]) =>
      local.set(index, i32.xor(i32.load(one, 4 * word), i32.load(other, 4 * word))),
    );
  }

  /** Yields 0 if the states agree in these bits. */
  within(masks: Masks): Code {
    return [...masks].reduce(
      (some, [word, mask]) => i32.or(some, i32.and(local.get(this.#locals.get(word)!), i32.const(mask))),
      i32.const(0),
    );
  }
}

export class PropertyGroup {
  /** A global for the address of the state's value in the cache. It must be set to 0 when a new state is unpacked. */
  readonly entry: number;
  readonly #unit: Compilation;
  readonly #current: StateRef;
  /** The properties that have a bit, in order. All others are always called. */
  readonly #members: readonly PropertyFunction[];
  /** Sets `entry`, unless it is set already. */
  readonly #findEntry: Code;

  /** `current` is the state being expanded. */
  constructor(unit: Compilation, current: StateRef, properties: readonly PropertyFunction[]) {
    this.entry = unit.module.global("i32");
    this.#unit = unit;
    this.#current = current;
    const members = properties.filter(fitsGroup).slice(0, maxGroupSize);
    const lookUp = members.length > 0 ? this.#lookUpFunction(members) : undefined;
    this.#members = lookUp === undefined ? [] : members;
    this.#findEntry = lookUp === undefined ? [] : when(i32.eqz(global.get(this.entry)), call(lookUp));
  }

  /** Calls these state properties in order, for the state with these cells. */
  checkState(routine: Routine, properties: readonly PropertyFunction[], cells: Code): Code {
    const alone = ({ index, isSettled }: PropertyFunction): Code =>
      isSettled ? when(i32.eqz(isSettled), drop(call(index, cells))) : drop(call(index, cells));
    if (this.#bitsOf(properties) === 0) return properties.map(alone);
    // The entry says nothing about a successor, which is checked at once if it fails the constraints.
    const isCurrent = i32.eq(cells, this.#current.cells);
    const known = routine.local();
    return [
      this.#findEntry,
      local.set(known, i32.mul(isCurrent, this.#known())),
      properties.map((property) => {
        const bit = this.#bitsOf([property]);
        if (bit === 0) return alone(property);
        const check = when(i32.and(call(property.index, cells), isCurrent), this.#learn(bit));
        return when(i32.eqz(i32.and(local.get(known), i32.const(bit))), check);
      }),
    ];
  }

  /** Calls these step properties in order, for the step to the state with these words, unless it is stuttering. */
  checkStep(routine: Routine, properties: readonly PropertyFunction[], words: Code, isStuttering: Code): Code {
    const alone = ({ index }: PropertyFunction): Code => drop(call(index));
    const members = properties.filter((property) => this.#members.includes(property));
    if (members.length === 0) return when(i32.eqz(isStuttering), properties.map(alone));
    const readsAfter = ({ reads }: PropertyFunction): ReadSet => reads![1]!;
    const watched = this.#unionOf(members.map(readsAfter)).words;
    const differences = new Differences(routine, watched);
    const [unknown, changed] = [routine.local(), routine.local()];
    const calls = properties.map((property) => {
      const bit = this.#bitsOf([property]);
      if (bit === 0) return alone(property);
      const isChanged = local.tee(changed, differences.within(readsAfter(property).words));
      return when(
        i32.or(isChanged, i32.and(local.get(unknown), i32.const(bit))),
        when(i32.and(call(property.index), i32.eqz(local.get(changed))), this.#learn(bit)),
      );
    });
    const mayNeedCall = members.length < properties.length ? i32.const(1) : local.get(unknown);
    const ifNeutral = when(mayNeedCall, i32.eqz(isStuttering), i32.const(0), "i32");
    return [
      this.#findEntry,
      local.set(unknown, i32.and(i32.xor(this.#known(), i32.const(-1)), i32.const(this.#bitsOf(members)))),
      differences.compute(this.#current.words, words),
      when(when(differences.within(watched), i32.const(1), ifNeutral, "i32"), calls),
    ];
  }

  /** Generates a function () → () that sets `entry`. Returns undefined if the key is too long for a cache. */
  #lookUpFunction(members: readonly PropertyFunction[]): number | undefined {
    const { module, plan } = this.#unit;
    const routine = new Routine(this.#unit, module.function("look up properties"));
    const reads = members.map((property) => this.#unionOf(property.reads!));
    const key = this.#unionOf(reads);
    const cache = cacheFor(routine, [this.#current], [key], 4);
    if (!cache) return undefined;
    const { words } = this.#current;
    const previousWords = routine.temporary(plan.wordCount);
    // At first it points to a cell that stays 0.
    const previousEntry = module.global("i32", routine.temporary(1).offset);
    const differences = new Differences(routine, key.words);
    const unchanged = reads.map((set, at) => i32.shl(i32.eqz(differences.within(set.words)), i32.const(at)));
    const found = new Label("found");
    routine.finish([
      block(found, [
        cache.lookUp(jump(found)),
        differences.compute(words, addressCode(previousWords)),
        put(
          cache.value,
          i32.and(
            i32.load(global.get(previousEntry)),
            unchanged.reduce((bits, bit) => i32.or(bits, bit)),
          ),
        ),
        cache.enter,
      ]),
      [...key.words.keys()].map((word) => put(offsetBy(previousWords, 4 * word), i32.load(words, 4 * word))),
      global.set(this.entry, addressCode(cache.value)),
      global.set(previousEntry, global.get(this.entry)),
    ]);
    return routine.builder.index;
  }

  #bitsOf(properties: readonly PropertyFunction[]): number {
    return this.#members.reduce((bits, member, at) => (properties.includes(member) ? bits | (1 << at) : bits), 0);
  }

  #known(): Code {
    return i32.load(global.get(this.entry));
  }

  #learn(bit: number): Code {
    return i32.store(global.get(this.entry), i32.or(this.#known(), i32.const(bit)));
  }

  #unionOf(sets: readonly ReadSet[]): ReadSet {
    const union = new ReadSet(this.#unit.plan);
    for (const set of sets) union.add(set);
    return union;
  }
}
