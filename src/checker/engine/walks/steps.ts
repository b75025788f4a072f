/**
 * Generates the code that draws a step of a guided walk. It draws actions by weight until one has a step that changes
 * the state, so it evaluates few of them in each state. The constraints and the step properties are checked on every
 * successor of a drawn action, and not only on the one that is taken.
 */
import type { CompiledModel } from "../code/compiled-model.ts";
import { copyCells } from "../code/values.ts";
import { type Code, call, global, i32, local, ret, v128 } from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";
import { block, jump, jumpIf, Label, when } from "../wasm/structure.ts";
import { addToField, field, setField, successorBytes, successorEntry, type WalkMemory } from "./memory.ts";
import { eachAddress, globalOf, localOf, repeatWhile, type Variable } from "./variables.ts";

/** The parts of a probe that the loop uses. */
export interface ProbeParts {
  readonly module: ModuleBuilder;
  readonly compiled: CompiledModel;
  /** The function that the actions call as `emit`. Its body is generated here. */
  readonly emit: FunctionBuilder;
  /** Imported functions. `emit` receives the successors while the loop is not running. */
  readonly imports: Readonly<Record<"emit" | "failedConstraint" | "shouldPause" | "sample" | "followRoute", number>>;
  /** The global `Runtime.tail`. */
  readonly tail: number;
  readonly addresses: Readonly<Record<"parent" | "tail" | "current" | "next" | "actor", number>>;
}

export interface StepDrawing {
  /** The function `drawStep`. If it returns 1, `action` and the address of an entry of `successors` are set. */
  readonly index: number;
  readonly action: Code;
  readonly entry: Code;
}

/** The state of one run of an action. */
interface Collection {
  /** The number of successors, and their total weight. */
  readonly count: Variable;
  readonly sum: Variable;
  /** A successor is stored only if `sum` then exceeds this. */
  readonly skipped: Variable;
  /** Whether the action has run in this state before, so that its steps have been checked. */
  readonly isRepeated: Variable;
  /** The address of the next successor's words. */
  readonly tail: Variable;
}

/** Exports `drawStep` and `expandAll` (see `WalkExports`). */
export function defineSteps(parts: ProbeParts, memory: WalkMemory, draw: (bound: Code) => Code): StepDrawing {
  const { module, compiled, addresses } = parts;
  const [count, sum, skipped, isRepeated] = [globalOf(module), globalOf(module), globalOf(module), globalOf(module)];
  const tail = globalOf(module, parts.tail);
  parts.emit.body = collect(parts, memory, { count, sum, skipped, isRepeated, tail });
  const storedEnd = globalOf(module);
  const collecting = (run: Code, skip: Code): Code => [
    [count.set(i32.const(0)), sum.set(i32.const(0)), skipped.set(skip)],
    tail.set(i32.const(memory.successors.from + successorEntry.words)),
    [setField("isExpanding", i32.const(1)), run, setField("isExpanding", i32.const(0))],
    storedEnd.set(i32.sub(tail.get, i32.const(successorEntry.words))),
    tail.set(i32.const(addresses.tail)),
  ];

  const expandAll = module.function("expandAll", [], [], true);
  expandAll.body = [collecting(call(compiled.expand), i32.const(-1)), addToField("successors", count.get)];

  const runAction = module.function("run action", ["i32"]);
  runAction.body = callOneOf(compiled.actions, local.get(0), 0);

  const drawStep = module.function("drawStep", [], ["i32"], true);
  const [action, entry] = [globalOf(module), globalOf(module)];
  const [left, rest, weight] = [localOf(drawStep), localOf(drawStep), localOf(drawStep)];
  const cutBefore = drawStep.local("i64");
  const [found, chosen] = [new Label("found"), new Label("chosen")];
  const at = (offset: number) => ({ base: i32.const(0), offset });
  const giveUpIfHalted = when(field("isHalted"), ret(i32.const(0)));
  drawStep.body = [
    giveUpIfHalted,
    copyCells(at(memory.untried.from), at(memory.weights.from), compiled.actions.length),
    left.set(field("totalWeight")),
    block(found, [
      repeatWhile(left.get, [
        [rest.set(draw(left.get)), weight.set(i32.const(memory.untried.from))],
        repeatWhile(i32.geU(rest.get, i32.load(weight.get)), [
          rest.set(i32.sub(rest.get, i32.load(weight.get))),
          weight.add(i32.const(4)),
        ]),
        action.set(i32.shrU(i32.sub(weight.get, i32.const(memory.untried.from)), i32.const(2))),
        collecting(call(runAction.index, action.get), i32.const(0)),
        addToField("successors", count.get),
        giveUpIfHalted,
        jumpIf(sum.get, found),
        left.set(i32.sub(left.get, i32.load(weight.get))),
        i32.store(weight.get, i32.const(0)),
      ]),
      ret(i32.const(0)),
    ]),
    rest.set(draw(sum.get)),
    block(chosen, [
      eachAddress(drawStep, [memory.successors.from, storedEnd.get], successorBytes(compiled.layout.wordCount), (one) =>
        when(i32.ltU(rest.get, i32.load(one, successorEntry.sum)), [entry.set(one), jump(chosen)]),
      ),
      // The drawn successor did not fit. In a second run it is the first to be stored.
      [local.set(cutBefore, global.get(compiled.cut)), isRepeated.set(i32.const(1))],
      collecting(call(runAction.index, action.get), rest.get),
      [global.set(compiled.cut, local.get(cutBefore)), isRepeated.set(i32.const(0))],
      entry.set(i32.const(memory.successors.from)),
    ]),
    i32.const(1),
  ];
  return { index: drawStep.index, action: action.get, entry: entry.get };
}

/** Calls the function at `index - first`. */
function callOneOf(functions: readonly number[], index: Code, first: number): Code {
  if (functions.length <= 1) return functions.map((one) => call(one));
  const half = functions.length >> 1;
  return when(
    i32.ltU(index, i32.const(first + half)),
    callOneOf(functions.slice(0, half), index, first),
    callOneOf(functions.slice(half), index, first + half),
  );
}

/** Generates the body of `emit`: it checks a successor that differs from the current state, weighs it and stores it. */
function collect(parts: ProbeParts, memory: WalkMemory, { count, sum, skipped, isRepeated, tail }: Collection): Code {
  const { compiled, emit, imports, addresses } = parts;
  const { wordCount } = compiled.layout;
  const [entry, inside] = [localOf(emit), localOf(emit)];
  const differs = new Label("differs");
  const vectorBytes = (4 * wordCount) & ~15;
  const speed = i32.load(
    i32.shl(i32.add(i32.load(i32.const(addresses.actor)), i32.const(1)), i32.const(2)),
    memory.speeds.from,
  );
  const stride = successorBytes(wordCount);
  return [
    when(i32.eqz(field("isExpanding")), [call(imports.emit, local.get(0)), ret()]),
    count.add(i32.const(1)),
    block(differs, [
      eachAddress(emit, [0, vectorBytes], 16, (at) =>
        jumpIf(v128.anyTrue(v128.xor(v128.load(i32.add(tail.get, at)), v128.load(at, addresses.parent))), differs),
      ),
      eachAddress(emit, [vectorBytes, 4 * wordCount], 4, (at) =>
        jumpIf(i32.ne(i32.load(i32.add(tail.get, at)), i32.load(at, addresses.parent)), differs),
      ),
      ret(),
    ]),
    inside.set(compiled.inside === undefined ? i32.const(1) : call(compiled.inside, i32.const(addresses.next))),
    when(i32.eq(inside.get, i32.const(2)), call(imports.failedConstraint)),
    compiled.hasStepProperties ? when(i32.eqz(isRepeated.get), call(compiled.checkStep)) : [],
    sum.add(speed),
    entry.set(i32.sub(tail.get, i32.const(successorEntry.words))),
    // The last entry is never kept, because the action needs room for its further successors.
    when(i32.and(i32.gtU(sum.get, skipped.get), i32.ltU(entry.get, i32.const(memory.successors.to - stride))), [
      i32.store(entry.get, sum.get, successorEntry.sum),
      i32.store(entry.get, i32.sub(count.get, i32.const(1)), successorEntry.index),
      i32.store(entry.get, inside.get, successorEntry.isInside),
      tail.add(i32.const(stride)),
    ]),
  ];
}
