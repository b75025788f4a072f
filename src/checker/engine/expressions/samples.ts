/** Compiles the loop over a range that random walks may sample. The sample is defined in `language/ir/model/sampling.ts`. */
import { type Binder, type Expr, maxSampleSize, randomsPerSampler, type Sampler } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import type { Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { countedLoop, hold, keep } from "../code/values.ts";
import { fromWide, rangeType, wideOf } from "../values/integers.ts";
import { type Code, global, i32, i64, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";

type EachAssignment = (binders: readonly Binder[], where: Expr | undefined, scope: Scope, body: () => Code) => Code;

/** Undefined if the binder is always enumerated, as it is for `enabled`, whose answer must be exact. */
export function samplerOf({ local: name }: Binder, { routine, trial }: Scope): Sampler | undefined {
  const { model, runtime } = routine.unit;
  return trial || runtime.randoms === undefined ? undefined : model.sampling?.samplers.get(name.id);
}

/** Runs `body` in ascending order for the sample of the range, or for all its values if there are few enough. */
export function eachSampled(
  sampler: Sampler,
  scope: Scope,
  eachAssignment: EachAssignment,
  body: (item: Value) => Code,
): Code {
  const { routine } = scope;
  const { model, runtime, live } = routine.unit;
  const [first, last] = [keep(routine, evaluate(sampler.low, scope)), keep(routine, evaluate(sampler.high, scope))];
  const wide = () => routine.local("i64");
  const [low, high, size, previous, next, value] = [wide(), wide(), wide(), wide(), wide(), wide()] as const;
  const count = routine.local();
  const buffer = routine.temporary(2 * maxSampleSize);
  const entry = (index: Code): Code => i32.add(buffer.base, i32.shl(index, i32.const(3)));
  const plus = (index: number, amount: number): Code => i64.add(local.get(index), i64.const(amount));
  const add = (code: Code): Code =>
    when(i32.ltS(local.get(count), i32.const(maxSampleSize)), [
      i64.store(entry(local.get(count)), code, buffer.offset),
      local.set(count, i32.add(local.get(count), i32.const(1))),
    ]);
  const randoms = Array.from({ length: randomsPerSampler }, (_none, at) => {
    const offset = i64.remS(i64.load(i32.const(runtime.randoms!), 8 * (sampler.firstRandom + at)), local.get(size));
    return add(at === randomsPerSampler - 1 ? i64.sub(local.get(high), offset) : i64.add(local.get(low), offset));
  });
  // As a trial, so that a later parameter that a boundary ranges over is not sampled in turn.
  const quiet: Scope = { ...scope, trial: true, names: new Map(scope.names) };
  const boundaries = sampler.boundaries.map((boundary) => {
    const addAround = (): Code => [
      local.set(value, wideOf(evaluate(boundary.value, quiet))),
      [-1, 0, 1].map((offset) => add(plus(value, offset))),
    ];
    return routine.trying(
      () => eachAssignment(boundary.binders, undefined, quiet, () => routine.trying(addAround, [])),
      [],
    );
  });

  /** Makes `value` the next item, if it is between the previous one and the best so far. */
  const consider = when(
    i32.and(i64.gtS(local.get(value), local.get(previous)), i64.ltS(local.get(value), local.get(next))),
    local.set(next, local.get(value)),
  );
  const considerGrid = ({ modulus, remainder }: NonNullable<Sampler["grid"]>): Code => {
    const signed = i64.remS(plus(value, -remainder), i64.const(modulus));
    const excess = i64.remS(i64.add(signed, i64.const(modulus)), i64.const(modulus));
    return [
      local.set(value, i64.sub(local.get(value), excess)),
      consider,
      local.set(value, plus(value, modulus)),
      consider,
    ];
  };
  const findNext = [
    local.set(next, plus(high, 1)),
    countedLoop(routine, i32.const(0), local.get(count), (index) => [
      local.set(value, i64.load(entry(index), buffer.offset)),
      consider,
      sampler.grid ? considerGrid(sampler.grid) : [],
    ]),
  ];
  const item = hold(routine, fromWide(routine, rangeType(first.value, last.value), local.get(previous)));
  const [again, done] = [new Label("next sample"), new Label("sampled")];
  return [
    [first.before, last.before, local.set(low, wideOf(first.value)), local.set(high, wideOf(last.value))],
    local.set(size, i64.sub(plus(high, 1), local.get(low))),
    local.set(count, i32.const(0)),
    when(i64.gtS(local.get(size), i64.const(model.sampling!.maxEnumerated)), [
      sampler.isDecisive ? [] : global.set(live, i32.const(1)),
      [add(local.get(low)), add(local.get(high)), randoms, boundaries],
    ]),
    local.set(previous, plus(low, -1)),
    block(
      done,
      loop(again, [
        when(local.get(count), findNext, local.set(next, plus(previous, 1))),
        jumpIf(i64.gtS(local.get(next), local.get(high)), done),
        local.set(previous, local.get(next)),
        [item.before, body(item.value), jump(again)],
      ]),
    ),
  ];
}
