/** Generates a function for each property, and the two functions that check all properties of a state or a step. */
import { isStepProperty, type Model, type Property } from "../../language/ir/index.ts";
import { checkImplications } from "./actions/coverage-marks.ts";
import { type CompiledModel, type ImageBuffer, needsDeadData } from "./code/compiled-model.ts";
import { holds } from "./code/evaluate.ts";
import { type Compilation, Routine, type Scope } from "./code/routine.ts";
import { sameCells } from "./code/values.ts";
import type { Layout } from "./layout/layout.ts";
import { PropertyGroup } from "./memo/groups.ts";
import { memoize, notPassed, type PropertyFunction, passed, type StateRef, statesOfStep } from "./memo/properties.ts";
import { refinementFunction } from "./refinement.ts";
import { stutters } from "./stuttering.ts";
import { type Code, call, global, i32, i64, local, select, type ValueType } from "./wasm/instructions.ts";
import { when } from "./wasm/structure.ts";

/** The addresses of the state being expanded and of its working copy. */
interface States {
  readonly past: Code;
  readonly next: Code;
}

/** A property and its index in the model. */
type Numbered = readonly [position: number, property: Property];

export interface CompiledProperties
  extends Pick<
    CompiledModel,
    "check" | "checkStep" | "hasStateProperties" | "hasStepProperties" | "properties" | "images"
  > {
  /** Globals that must be cleared when a new state is unpacked. */
  readonly cacheFlags: readonly number[];
}

/** `wanted` holds the indices of the properties to check (default: all). */
export const selectedProperties = (model: Model, wanted: readonly number[] | undefined): readonly Numbered[] =>
  [...model.properties.entries()].filter(([position]) => wanted?.includes(position) ?? true);

export function compileProperties(
  unit: Compilation,
  layout: Layout,
  states: States,
  wanted: readonly number[] | undefined,
): CompiledProperties {
  const { runtime, model } = unit;
  const all = selectedProperties(model, wanted);
  const ofStates = all.filter(([, property]) => !isStepProperty(property));
  const ofSteps = all.filter(([, property]) => isStepProperty(property));
  const images = new Map<number, ImageBuffer>();
  const cacheFlags: number[] = [];
  const stateFunctions = ofStates.map((numbered) => stateProperty(unit, states, numbered));
  const stepFormulas = unit.deadData ? ofSteps.filter(([, { kind }]) => kind !== "refinement") : [];
  const stateChecks = [...stateFunctions, ...stepFormulas.map((numbered) => stateProperty(unit, states, numbered))];
  // The delivery of a removed envelope may be the only step that makes an antecedent true.
  const marked = unit.deadData?.elided.length ? [...ofStates, ...stepFormulas] : ofStates;
  const stepFunctions = ofSteps.map(([position, property]) => {
    if (property.kind !== "refinement") return stepProperty(unit, states, [position, property]);
    const compiled = refinementFunction(unit, layout, states, property, position);
    images.set(position, compiled.place);
    cacheFlags.push(compiled.known);
    return compiled;
  });

  const [before, after] = statesOfStep(runtime, { past: states.past, state: states.next });
  const functions = [...stateFunctions, ...stepFunctions];
  const group = new PropertyGroup(unit, before, [...stateChecks, ...stepFunctions]);

  const checking = stateRoutine(unit, "check");
  const { state } = checking.scope;
  checking.routine.finish([
    group.checkState(checking.routine, stateChecks, state),
    checkImplications(unit, implicationsOf(unit, marked), () => stateRoutine(unit, "implications"), [state]),
  ]);

  const stepping = stepRoutine(unit, states, "check step");
  const wordsOf = ({ words }: StateRef) => ({ base: words, offset: 0 });
  // A step that changes nothing is stuttering, which every step property allows.
  const isStuttering = sameCells(stepping.routine, wordsOf(after), wordsOf(before), layout.wordCount);
  stepping.routine.finish([
    group.checkStep(stepping.routine, stepFunctions, after.words, isStuttering),
    checkImplications(unit, implicationsOf(unit, ofSteps), () => stepRoutine(unit, states, "step implications"), []),
  ]);

  return {
    check: checking.routine.builder.index,
    checkStep: stepping.routine.builder.index,
    hasStateProperties: stateChecks.length > 0,
    hasStepProperties: ofSteps.length > 0,
    properties: new Map([...ofStates, ...ofSteps].map(([position], at) => [position, functions[at]!.index])),
    images,
    cacheFlags: [...cacheFlags, group.entry],
  };
}

/**
 * Extends `expansion`, which takes all steps of the state at `past`, to cover the marks of the step invariants on that
 * state's stuttering step. `ConditionMark` says when it counts.
 */
export function withStutteringMarks(expanding: Routine, past: Code, expansion: Code): Code {
  const { unit } = expanding;
  if (!unit.features.stutteringMarks) return expansion;
  const checks = unit.model.properties.flatMap((property, position): readonly Code[] => {
    const marks = implicationsOf(unit, [[position, property]]);
    if (property.kind !== "step invariant" || marks.length === 0) return [];
    const { routine, scope } = stateRoutine(unit, `stuttering ${position}`, ["i32"]);
    const isTrue = routine.local();
    routine.finish([routine.trying(() => local.set(isTrue, holds(property.formula, scope)), []), local.get(isTrue)]);
    const start = () => stateRoutine(unit, `stuttering implications ${position}`);
    return [checkImplications(unit, marks, start, [past], call(routine.builder.index, past))];
  });
  if (checks.length === 0) return expansion;
  const cutBefore = expanding.local("i64");
  return [
    local.set(cutBefore, global.get(unit.cut)),
    expansion,
    when(i64.eq(local.get(cutBefore), global.get(unit.cut)), checks),
  ];
}

const implicationsOf = ({ marks }: Compilation, properties: readonly Numbered[]) =>
  (marks?.marks.conditions ?? []).filter(({ property }) => properties.some(([position]) => position === property));

/**
 * Generates a function of a state's cells that checks an invariant or a `reachable` property. For a step invariant, it
 * checks that steps which change only dead data are allowed, because their removal makes them look like stuttering.
 * For a claim about a step, it checks that such steps do not meet it.
 */
function stateProperty(unit: Compilation, states: States, [position, property]: Numbered): PropertyFunction {
  const { runtime } = unit;
  const { routine, scope } = stateRoutine(unit, `property ${position} ${property.name}`, ["i32"]);
  const words = routine.local();
  const findWords = local.set(
    words,
    select(global.get(runtime.parent), global.get(runtime.tail), i32.eq(scope.state, states.past)),
  );
  const state = { cells: scope.state, words: local.get(words) };
  const report = (callback: number): Code => [call(callback, i32.const(position)), notPassed];
  const memoized = (code: () => Code, prologue: Code = []): PropertyFunction =>
    memoize(routine, [state], () => routine.trying(code, report(runtime.failed)), [prologue, findWords]);
  if (isStepProperty(property)) {
    const abandon = [call(runtime.crowded, i32.const(needsDeadData)), notPassed];
    const check = () => when(isDecisive(property, scope), abandon);
    return memoize(routine, [state], () => routine.trying(check, abandon), findWords);
  }
  if (property.kind === "invariant")
    return memoized(() => when(i32.eqz(holds(property.formula, scope)), report(runtime.violated)));
  const known = unit.module.global("i32");
  const reached = [global.set(known, i32.const(1)), report(runtime.reached)];
  const isSettled = global.get(known);
  return { ...memoized(() => when(holds(property.formula, scope), reached), when(isSettled, passed)), isSettled };
}

/** Whether a step invariant is false, or a claim about a step is true. */
const isDecisive = ({ formula, isStepClaim }: Property, scope: Scope): Code =>
  isStepClaim ? holds(formula, scope) : i32.eqz(holds(formula, scope));

/**
 * Generates a function that checks a step invariant or a claim on the step from `cur` to `next`. A stuttering step
 * satisfies the invariant, which means □[P]_vars, and does not meet the claim.
 */
function stepProperty(unit: Compilation, states: States, [position, property]: Numbered): PropertyFunction {
  const { runtime } = unit;
  const { routine, scope } = stepRoutine(unit, states, `property ${position} ${property.name}`, ["i32"]);
  const isStuttering = stutters(routine, states.next, states.past);
  // Do not cache the result for a stuttering step. A real step might match it in all the cells that the formula reads.
  const ifChanged = (callback: number, first: Code = []): Code => [
    when(i32.eqz(isStuttering), [first, call(callback, i32.const(position))]),
    notPassed,
  ];
  const memoized = (decided: Code, prologue?: Code): PropertyFunction => {
    const check = () => routine.trying(() => when(isDecisive(property, scope), decided), ifChanged(runtime.failed));
    return memoize(routine, statesOfStep(runtime, scope), check, prologue);
  };
  if (!property.isStepClaim) return memoized(ifChanged(runtime.violated));
  const known = unit.module.global("i32");
  const isSettled = global.get(known);
  return {
    ...memoized(ifChanged(runtime.reached, global.set(known, i32.const(1))), when(isSettled, passed)),
    isSettled,
  };
}

interface StartedRoutine {
  readonly routine: Routine;
  readonly scope: Scope;
}

/** Starts a function that takes the address of a state's cells. */
function stateRoutine(unit: Compilation, name: string, results: readonly ValueType[] = []): StartedRoutine {
  const routine = new Routine(unit, unit.module.function(name, ["i32"], results));
  const state = local.get(0);
  return { routine, scope: { routine, state, past: state, changes: false, names: new Map() } };
}

/** Starts a function over the step from `cur` to `next`. */
function stepRoutine(
  unit: Compilation,
  { past, next }: States,
  name: string,
  results: readonly ValueType[] = [],
): StartedRoutine {
  const routine = new Routine(unit, unit.module.function(name, [], results));
  return { routine, scope: { routine, state: next, past, changes: false, names: new Map() } };
}
