/**
 * Compiles `enabled`, which asks from within an expression whether actions could be taken. Each queried action gets its
 * own function.
 */
import type { Action, Expr } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import { Routine, type Scope } from "../code/routine.ts";
import { cellOf, copyCells, hold } from "../code/values.ts";
import { takeFromSlot } from "../network/changes.ts";
import { type Code, call, i32, local, ret } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { cutByBound, runWithTriedCuts } from "./cut-trial.ts";
import { eachInstance } from "./instances.ts";

/** The result of an action's function if no branch completes, and some branch fails. */
const failure = 2;

/**
 * Generates code that tests whether some branch of one of the actions completes, for `process` or, if it is undefined,
 * for any member. A branch that a bound cuts off counts as enabled. It fails if none does, but some branch fails.
 */
export function someCompletes(actions: readonly Action[], process: Expr | undefined, scope: Scope): Code {
  const { routine } = scope;
  const reads = routine.readsOf(scope.state);
  if (reads) reads.everything = true;
  const member = process && hold(routine, evaluate(process, scope));
  const asked = actions.map((action) =>
    call(enabledFunction(action, routine), scope.state, member ? cellOf(member.value) : i32.const(-1)),
  );
  const some = (tests: readonly Code[], otherwise: Code): Code => [
    member?.before ?? [],
    tests.reduceRight<Code>((rest, test) => when(test, i32.const(1), rest, "i32"), otherwise),
  ];
  if (!routine.unit.features.failingEnabled) return some(asked, i32.const(0));
  const results = routine.local();
  const tests = asked.map((result) => i32.and(local.tee(results, i32.or(local.get(results), result)), i32.const(1)));
  return [local.set(results, i32.const(0)), some(tests, [when(local.get(results), routine.fail()), i32.const(0)])];
}

/** Generates a function (state, member or −1) → 0, 1 or `failure`. */
function enabledFunction(action: Action, { unit }: Routine): number {
  const name = `enabled ${action.id}`;
  const known = unit.functions.get(name);
  if (known !== undefined) return known;
  const builder = unit.module.function(name, ["i32", "i32"], ["i32"]);
  unit.functions.set(name, builder.index);
  unit.waiting.push(() => {
    const routine = new Routine(unit, builder);
    const trial = routine.temporary(unit.plan.cellCount);
    const base = routine.local();
    const state = local.get(0);
    const names: Scope["names"] = new Map();
    const scope: Scope = { routine, state, past: state, changes: false, names, trial: true };
    // The query may occur in the middle of a step. Remove that step's pending handshake from the trial state.
    const withoutOffers = unit.plan.networks.map((plan) =>
      plan.kind === "slots" && plan.network.handshake
        ? takeFromSlot({ ...scope, state: local.get(base) }, plan, i32.const(0))
        : [],
    );
    const yes = ret(i32.const(1));
    const result = unit.features.failingEnabled ? routine.local() : undefined;
    const failed = result === undefined ? [] : local.set(result, i32.const(failure));
    const workingOf = (inner: Scope): Scope => ({ ...inner, state: local.get(base), past: state, changes: true });
    const copy = () => copyCells({ base: local.get(base), offset: 0 }, { base: state, offset: 0 }, unit.plan.cellCount);
    const resets = () => ({ start: [copy(), withoutOffers], end: [] });
    const code = eachInstance(
      action,
      scope,
      {
        checksDomainsFirst: unit.features.failingEnabled,
        cut: (instance, inner) => cutByBound(action, instance, workingOf(inner), resets, yes),
        failed: () => failed,
        ready: (instance, inner) =>
          runWithTriedCuts(action, instance, workingOf(inner), resets, () => ({ completed: yes, cut: yes, failed })),
      },
      local.get(1),
    );
    const start = local.set(base, i32.add(trial.base, i32.const(trial.offset)));
    const no = result === undefined ? i32.const(0) : local.get(result);
    routine.finish([start, code, no], [failed, ret(no)]);
  });
  return builder.index;
}
