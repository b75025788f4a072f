/**
 * Compiles a model to WebAssembly functions: one per action and property, plus the entry points that the search calls.
 * The interpreter defines their semantics. This file only determines which functions exist.
 */

import {
  type Action,
  canDeadlock,
  coverageMarksOf,
  cuttingBoundsOf,
  type Expr,
  isStepProperty,
  redelivers,
  withoutConclusionMarks,
  withoutNetworkMarks,
} from "../../language/ir/index.ts";
import { markAction, setMark } from "./actions/coverage-marks.ts";
import { countCause, recordFalseConjunct } from "./actions/cut-counters.ts";
import { cutByBound, runWithTriedCuts } from "./actions/cut-trial.ts";
import { callActions } from "./actions/dispatch.ts";
import { someCompletes } from "./actions/enabled.ts";
import { differOnlyInGhosts } from "./actions/idle-steps.ts";
import { eachInstance, type Instance } from "./actions/instances.ts";
import type { Compile, CompiledModel, CompileOptions, InlineEmit, Runtime } from "./code/compiled-model.ts";
import { evaluate, holds } from "./code/evaluate.ts";
import { packWords, wordsOf } from "./code/packing.ts";
import { Area, type Compilation, Routine, type Scope, Sites } from "./code/routine.ts";
import { allCells, repack, restore } from "./code/touched.ts";
import { unpackWords } from "./code/unpacking.ts";
import { sameCells } from "./code/values.ts";
import { featuresOf } from "./code/versions.ts";
import { DeadDataRemoval } from "./dead-data.ts";
import { evaluateForm } from "./expressions/forms.ts";
import { atomsFunction, type LabelTables, relabelIfStuttering, setLabel } from "./labels.ts";
import type { Layout } from "./layout/layout.ts";
import { hasTooManyForgeries } from "./limits.ts";
import { ReceiverIndex } from "./network/receivers.ts";
import { compileProperties, selectedProperties, withStutteringMarks } from "./properties.ts";
import { defineOrbits } from "./symmetry/representatives.ts";
import { convertInto } from "./values/conversion.ts";
import { type Code, call, global, i32, i64, local, ret } from "./wasm/instructions.ts";
import type { ModuleBuilder } from "./wasm/module.ts";
import { block, jump, jumpIf, Label, when } from "./wasm/structure.ts";

interface StateSlots {
  readonly cur: number;
  readonly next: number;
}

export const compile: Compile = (model, layout, module, runtime, options = {}): CompiledModel => {
  // Not every caller tests `limitsOf`. This fails like any other allocation, so that the interpreter takes over.
  if (model.messages.some((message) => hasTooManyForgeries(model, layout.plan.shapes, message)))
    throw new RangeError("cannot allocate the forged messages of a compiled model");
  const unit = makeUnit(layout, module, runtime, options);
  const { plan } = layout;
  const slots: StateSlots = {
    cur: unit.area.take(4 * plan.cellCount),
    next: unit.area.take(4 * plan.cellCount),
  };
  const unpack = module.function("unpack", ["i32"]);
  const expand = module.function("expand");
  const inside = model.constraints.length > 0 ? module.function("inside", ["i32"], ["i32"]) : undefined;

  const unpacking = new Routine(unit, unpack);
  const { past, next } = statesOf(unit, slots);
  const receivers = new ReceiverIndex(unit);

  const tables: LabelTables = new Map();
  const removal = options.deadData && new DeadDataRemoval(unit, options.deadData, next);
  const { sorts = [] } = options;
  const checksSteps = selectedProperties(model, options.properties).some(([, property]) => isStepProperty(property));
  const inlineEmit = checksSteps || inside || sorts.length > 0 ? undefined : runtime.inlineEmit;
  const actions = model.actions.map((action) =>
    actionFunction(unit, slots, action, tables, receivers, removal, inlineEmit),
  );
  const expanding = new Routine(unit, expand);
  const expansion = callActions(
    expanding,
    actions.map(({ index }, at) => ({ action: model.actions[at]!, index })),
    past,
    receivers,
  );
  expanding.finish([
    global.set(unit.live, i32.const(0)),
    withStutteringMarks(expanding, past, expansion),
    when(i32.eqz(global.get(unit.live)), deadlock(expanding, slots)),
  ]);

  const { cacheFlags: propertyFlags, ...properties } = compileProperties(
    unit,
    layout,
    { past, next },
    options.properties,
  );
  if (inside) constraints(new Routine(unit, inside));
  const atoms = options.atoms && atomsFunction(unit, layout, options.atoms, options.refinements ?? []);
  const mapped = options.reportsRenaming ? atomsFunction(unit, layout, [], options.refinements ?? []) : undefined;
  const observe = options.observed && observer(unit, options.observed);
  const states = { past: runtime.frame + slots.cur, next: runtime.frame + slots.next };
  const symmetry = sorts.length > 0 ? defineOrbits(unit, options, states) : undefined;
  const second = options.wide && symmetry?.orbits ? defineOrbits(unit, options, states) : undefined;
  // The flags of per-state caches, which must be cleared when a new state is unpacked.
  const cacheFlags = [...propertyFlags];
  cacheFlags.push(...(symmetry?.known ?? []), ...(second?.known ?? []));
  unpacking.finish([
    unpackWords(unpacking, plan, local.get(0), past, next),
    receivers.build(unpacking, past),
    cacheFlags.map((known) => global.set(known, i32.const(0))),
  ]);
  for (let generate = unit.waiting.shift(); generate; generate = unit.waiting.shift()) generate();

  return {
    layout,
    privateBytes: unit.area.bytes,
    curOffset: slots.cur,
    nextOffset: slots.next,
    unpack: unpack.index,
    expand: expand.index,
    ...properties,
    inside: inside?.index,
    emitsInline: inlineEmit !== undefined,
    cut: unit.cut,
    cutCounters: unit.cutCounters && { offset: unit.cutCounters.offset, count: unit.cutCounters.bounds.length },
    marks: unit.marks && { offset: unit.marks.offset, count: unit.marks.marks.count },
    touched: actions.map(({ touched }) => touched),
    actions: actions.map(({ index }) => index),
    atoms,
    mapped,
    observe,
    removeDeadData: removal && removalFunction(unit, removal, next),
    tables: [...tables.values(), ...(removal?.tables ?? []), ...(symmetry?.tables ?? []), ...(second?.tables ?? [])],
    representatives: symmetry?.representatives,
    orbits: symmetry?.orbits,
    secondOrbits: second?.orbits,
    orderShows: unit.orderShows,
  };
};

function makeUnit(layout: Layout, module: ModuleBuilder, runtime: Runtime, options: CompileOptions): Compilation {
  const area = new Area();
  const { features = featuresOf() } = options;
  let marks = options.marks ? coverageMarksOf(layout.model) : undefined;
  if (marks && !features.networkMarks) marks = withoutNetworkMarks(marks);
  if (marks && !features.conclusionMarks) marks = withoutConclusionMarks(marks);
  const cutting = options.countsCuts ? cuttingBoundsOf(layout.model) : undefined;
  return {
    model: layout.model,
    shapes: layout.plan.shapes,
    plan: layout.plan,
    module,
    runtime,
    area,
    marks: marks && { marks, offset: area.take(marks.count) },
    deadData: options.deadData,
    features,
    sites: new Sites(),
    maxMemoEntries: options.maxMemoEntries,
    maxMemoWords: options.maxMemoWords,
    evaluate: evaluateForm,
    someCompletes,
    cut: module.global("i64"),
    cutCounters: cutting && { ...cutting, offset: area.take(8 * cutting.bounds.length), cause: module.global("i32") },
    live: module.global("i32"),
    orderShows: (options.sorts ?? []).length > 0 ? module.global("i32") : undefined,
    functions: new Map(),
    definitions: new Map(),
    recursiveGroups: new Map(),
    waiting: [],
  };
}

/** The addresses of the state being expanded and of its working copy. */
const statesOf = (
  { runtime }: Compilation,
  { cur, next }: StateSlots,
): { readonly past: Code; readonly next: Code } => ({
  past: i32.const(runtime.frame + cur),
  next: i32.const(runtime.frame + next),
});

const progressKinds = new Set<Action["kind"]>(["action", "step", "handler", "round", "resume", "tick"]);

/**
 * Whether a step rules out a deadlock. Faults do not, but recovery that the environment is assumed to perform (a fair
 * restart or heal) does.
 */
function rulesOutDeadlock(action: Action, { forged }: Instance): boolean {
  if (action.kind === "restart" || action.kind === "heal") return action.fair;
  return progressKinds.has(action.kind) && !forged;
}

/** Compiles `Action.unaided`. `isUnaided` is valid after `test`. Undefined if no verdict depends on it. */
function aidOf(action: Action, routine: Routine): { readonly isUnaided: Code; test(scope: Scope): Code } | undefined {
  const { unaided } = action;
  const { model, runtime, live } = routine.unit;
  const classes = runtime.labels?.classes.actions[model.actions.indexOf(action)];
  const affectsLabel = classes?.aided.some((label, at) => label !== classes.table[at]);
  if (!unaided || !(affectsLabel || canDeadlock(model))) return undefined;
  const answer = routine.local();
  return {
    isUnaided: local.get(answer),
    test(scope) {
      const code = routine.trying(() => local.set(answer, holds(unaided, scope)), local.set(answer, i32.const(0)));
      // One unaided step is enough to rule out a deadlock.
      return affectsLabel ? code : when(i32.eqz(global.get(live)), code);
    },
  };
}

/** Generates a function () → () that runs all instances of an action in order. */
function actionFunction(
  unit: Compilation,
  slots: StateSlots,
  action: Action,
  tables: LabelTables,
  receivers: ReceiverIndex,
  removal: DeadDataRemoval | undefined,
  inlineEmit: InlineEmit | undefined,
): { readonly index: number; readonly touched: readonly number[] } {
  const { runtime, plan } = unit;
  const builder = unit.module.function(`action ${action.id} ${action.name}`);
  const routine = new Routine(unit, builder);
  const { past, next } = statesOf(unit, slots);
  const touchedByAll = new Set<number>();
  const [tail, parent] = [routine.local(), routine.local()];
  const scope: Scope = { routine, state: past, past, changes: false, names: new Map() };
  const number = i32.const(unit.model.actions.indexOf(action));
  const emit = inlineEmit?.(builder);
  const aid = aidOf(action, routine);
  const markLive = (instance: Instance): Code =>
    rulesOutDeadlock(action, instance) ? global.set(unit.live, i32.const(1)) : [];
  const markLiveIfUnaided = (instance: Instance): Code =>
    aid ? when(aid.isUnaided, markLive(instance)) : markLive(instance);
  const testAid = ({ forged }: Instance, inner: Scope): Code => (aid && !forged ? aid.test(inner) : []);
  const label = ({ forged }: Instance, inner: Scope): Code => {
    const { labels } = runtime;
    if (!labels) return [];
    const plain = setLabel(action, inner, labels, tables, forged ? "forged" : "table");
    return aid && !forged ? when(aid.isUnaided, plain, setLabel(action, inner, labels, tables, "aided")) : plain;
  };
  const seen = ({ forged }: Instance): Code => [
    markAction(unit, action, next),
    forged ? setMark(unit, (marks) => marks.forged) : [],
  ];
  const cut = (instance: Instance, inner: Scope): Code => [
    global.set(unit.cut, i64.add(global.get(unit.cut), i64.const(1))),
    countCause(unit),
    unit.features.takenMarks ? [] : seen(instance),
    markLiveIfUnaided(instance),
    runtime.labels ? [label(instance, inner), call(runtime.labels.cut)] : [],
  ];
  const failed = (instance: Instance): Code => [call(runtime.fail, number), markLive(instance)];
  const workingOf = (inner: Scope): Scope => ({ ...inner, state: next, changes: true });
  const resetsOf =
    ({ self }: Scope) =>
    () => ({ start: [], end: restore(routine, routine.touched, next, past, self) });
  /** A tick or a redelivery rules out a deadlock only if it changes the state. */
  const markLiveAfterStep = (instance: Instance): Code => {
    if (action.kind === "tick") return when(i32.eqz(isSame(routine, next, past, plan.cellCount)), markLive(instance));
    const mark = markLiveIfUnaided(instance);
    if (!(unit.features.strictDeadlocks && redelivers(unit.model, action) && canDeadlock(unit.model))) return mark;
    const isUnchanged = differOnlyInGhosts(routine, local.get(tail), local.get(parent));
    return instance.forged ? [] : when(i32.eqz(global.get(unit.live)), when(i32.eqz(isUnchanged), mark));
  };
  const code = eachInstance(action, scope, {
    receivers,
    cut: (instance, inner) =>
      cutByBound(action, instance, workingOf(inner), resetsOf(inner), [
        testAid(instance, inner),
        recordFalseConjunct(action.bound!, inner),
        cut(instance, inner),
      ]),
    failed,
    ready: (instance, inner) => {
      const test = testAid(instance, inner);
      const working = workingOf(inner);
      routine.touched = { cells: new Set(), own: new Set() };
      const run = runWithTriedCuts(action, instance, working, resetsOf(inner), () => {
        const removeDeadData = removal?.afterStep(action, working) ?? [];
        const cells = allCells(plan, routine.touched);
        for (const cell of cells) touchedByAll.add(cell);
        const moves = markLiveAfterStep(instance);
        return {
          completed: [
            removeDeadData,
            local.set(tail, global.get(runtime.tail)),
            local.set(parent, global.get(runtime.parent)),
            repack(working, local.get(tail), local.get(parent)),
            moves,
            seen(instance),
            label(instance, working),
            runtime.labels ? relabelIfStuttering(action, working, runtime.labels) : [],
            runtime.actor === undefined ? [] : i32.store(i32.const(runtime.actor), inner.self ?? i32.const(-1)),
            emit?.(local.get(tail), local.get(parent), wordsOf(plan, cells)) ?? call(runtime.emit, number),
          ],
          cut: cut(instance, working),
          failed: [call(runtime.fail, number), markLiveIfUnaided(instance)],
        };
      });
      return [test, run];
    },
  });
  routine.finish(code);
  return { index: builder.index, touched: wordsOf(plan, touchedByAll) };
}

function removalFunction({ module, plan, runtime }: Compilation, removal: DeadDataRemoval, next: Code): number {
  const builder = module.function("remove dead data");
  const cells = new Set(plan.bits.map(({ cell }) => cell));
  builder.body = [
    removal.everywhere(),
    packWords(plan, next, global.get(runtime.tail), global.get(runtime.parent), cells),
  ];
  return builder.index;
}

const isSame = (routine: Routine, one: Code, other: Code, count: number): Code =>
  sameCells(routine, { base: one, offset: 0 }, { base: other, offset: 0 }, count);

/** Generates the code for a state with no step: reports a deadlock unless a terminal formula holds. */
function deadlock(routine: Routine, slots: StateSlots): Code {
  const { runtime, model } = routine.unit;
  const { past } = statesOf(routine.unit, slots);
  const scope: Scope = { routine, state: past, past, changes: false, names: new Map() };
  const done = new Label("terminal");
  return [
    block(done, [
      routine.trying(
        () => model.terminal.map((formula) => jumpIf(holds(formula, scope), done)),
        [call(runtime.fail, i32.const(model.actions.length)), jump(done)],
      ),
      call(runtime.deadlock),
    ]),
  ];
}

function observer(unit: Compilation, expr: Expr): CompiledModel["observe"] {
  const routine = new Routine(unit, unit.module.function("observe", ["i32"], ["i32"]));
  const state = local.get(0);
  const value = evaluate(expr, { routine, state, past: state, changes: false, names: new Map() });
  const cells = unit.shapes.cells(value.type);
  const result = routine.temporary(cells);
  routine.finish([convertInto(routine, result, value, value.type), i32.const(0)], ret(i32.const(1)));
  return { index: routine.builder.index, address: result.offset, cells };
}

/** Generates a function (cells) → 1 if the constraints hold, 0 if they do not, or 2 if evaluation fails. */
function constraints(routine: Routine): void {
  const state = local.get(0);
  const scope: Scope = { routine, state, past: state, changes: false, names: new Map() };
  const reject = (formula: Expr): Code => [
    recordFalseConjunct(formula, scope),
    countCause(routine.unit),
    ret(i32.const(0)),
  ];
  const code = routine.trying(
    () => routine.unit.model.constraints.map((formula) => when(i32.eqz(holds(formula, scope)), reject(formula))),
    ret(i32.const(2)),
  );
  routine.finish([code, i32.const(1)]);
}
