/**
 * Memoizes all properties of a kind together, so that the usual state or step needs one lookup and no calls. The key is
 * the union of their read sets. After a miss, each property still has its own cache, with a higher hit rate.
 */
import { ReadSet } from "../code/reads.ts";
import { addressCode } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { put } from "../code/values.ts";
import { type Code, call, drop, global, i32, local } from "../wasm/instructions.ts";
import { block, jump, Label, when } from "../wasm/structure.ts";
import { cacheFor, type PropertyFunction, type StateRef } from "./properties.ts";

/** A group of step properties has one bit for each of them in a cell. */
const maxStepGroup = 32;

/** Envelopes in slots are not at fixed bits, and would make the key of the whole group expensive. */
const readsFixedBits = ({ reads }: PropertyFunction): boolean =>
  reads?.every(({ inSlots }) => inSlots.size === 0) ?? false;

function unionOf(routine: Routine, sets: readonly ReadSet[]): ReadSet {
  const union = new ReadSet(routine.unit.plan);
  for (const set of sets) union.add(set);
  return union;
}

const anyOf = (tests: readonly Code[]): Code => tests.reduce((some, test) => i32.or(some, test), i32.const(0));

/** Calls the state properties in order, except those that recently all passed on the same bits. */
export function checkState(routine: Routine, properties: readonly PropertyFunction[], state: StateRef): Code {
  const invoke = ({ index }: PropertyFunction): Code => call(index, state.cells);
  const group = properties.filter(readsFixedBits);
  const union = unionOf(
    routine,
    group.flatMap(({ reads = [] }) => reads),
  );
  const cache = group.length > 1 ? cacheFor(routine, [state], [union]) : undefined;
  if (!cache) return properties.map((property) => drop(invoke(property)));
  const [allPassed, done] = [routine.local(), new Label("checked")];
  const others = properties.filter((property) => !group.includes(property));
  return block(done, [
    cache.lookUp([others.map((property) => drop(invoke(property))), jump(done)]),
    local.set(allPassed, i32.const(1)),
    properties.map((property) =>
      group.includes(property)
        ? local.set(allPassed, i32.and(local.get(allPassed), invoke(property)))
        : drop(invoke(property)),
    ),
    when(local.get(allPassed), cache.enter),
  ]);
}

/**
 * Calls the step properties in order, unless the step changes nothing, which `isStuttering` tests.
 *
 * A step is *neutral* for a property if it changes nothing that the property reads of the new state. Most steps are. A
 * neutral step can still violate it (`x > old(x)`), but the result then depends on the old state alone. So the group's
 * cache is keyed by the old state, and holds one bit for each property that has passed a neutral step from it.
 *
 * `entry` is a global for the address of those bits. It must be set to 0 whenever the old state changes.
 */
export function checkStep(
  routine: Routine,
  properties: readonly PropertyFunction[],
  [before, after]: readonly [StateRef, StateRef],
  isStuttering: Code,
  entry: number,
): Code {
  const group = properties.filter(readsFixedBits).slice(0, maxStepGroup);
  const union = unionOf(
    routine,
    group.flatMap(({ reads = [] }) => reads),
  );
  const cache = group.length > 0 ? cacheFor(routine, [before], [union], 4) : undefined;
  const always = ({ index }: PropertyFunction): Code => drop(call(index));
  if (!cache) return when(i32.eqz(isStuttering), properties.map(always));

  const readsAfter = group.map(({ reads }) => reads![1]!);
  const watched = unionOf(routine, readsAfter).words;
  const differences = new Map([...watched.keys()].map((word) => [word, routine.local()]));
  const changeIn = (masks: ReadonlyMap<number, number>): Code =>
    anyOf([...masks].map(([word, mask]) => i32.and(local.get(differences.get(word)!), i32.const(mask))));
  const [unproven, changed, found] = [routine.local(), routine.local(), new Label("found")];
  const calls = properties.map((property) => {
    const at = group.indexOf(property);
    if (at < 0) return always(property);
    const bit = i32.const(1 << at);
    return when(
      i32.or(local.tee(changed, changeIn(readsAfter[at]!.words)), i32.and(local.get(unproven), bit)),
      when(
        i32.and(call(property.index), i32.eqz(local.get(changed))),
        i32.store(global.get(entry), i32.or(i32.load(global.get(entry)), bit)),
      ),
    );
  });
  const mayNeedCall = group.length < properties.length ? i32.const(1) : local.get(unproven);
  return [
    when(i32.eqz(global.get(entry)), [
      block(found, [cache.lookUp(jump(found)), cache.enter, put(cache.value, i32.const(0))]),
      global.set(entry, addressCode(cache.value)),
    ]),
    local.set(unproven, i32.xor(i32.load(global.get(entry)), i32.const(2 ** group.length - 1))),
    [...differences].map(([word, difference]) =>
      local.set(difference, i32.xor(i32.load(before.words, 4 * word), i32.load(after.words, 4 * word))),
    ),
    when(
      when(changeIn(watched), i32.const(1), when(mayNeedCall, i32.eqz(isStuttering), i32.const(0), "i32"), "i32"),
      calls,
    ),
  ];
}
