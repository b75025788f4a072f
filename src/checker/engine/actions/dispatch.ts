/**
 * Dispatches actions by program counter. Steps of tasks, and actions whose guard begins with a test such as
 * `phase = Idle` or `pc = 7`, can run only when a variable has one particular value. Of hundreds of such actions,
 * typically one or two are enabled in a state. The generated code first builds a bitmap of the values that occur, and
 * skips the actions for all other values. It also skips the handlers of messages that no process can receive.
 */
import { groupBy } from "../../../base/support/index.ts";
import { type Action, canFail, type Expr, type Variable } from "../../../language/ir/index.ts";
import type { Routine } from "../code/routine.ts";
import { countedLoop } from "../code/values.ts";
import { isWide } from "../layout/shapes.ts";
import type { ReceiverIndex } from "../network/receivers.ts";
import { type Code, call, i32, local } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { needsEnvelope, planGuards } from "./instances.ts";

/** A requirement that a variable has a particular value. */
interface RequiredValue {
  readonly variable: Variable;
  readonly value: number;
}

/** An action and the index of its function. */
interface CompiledAction {
  readonly action: Action;
  readonly index: number;
}

/** With fewer actions keyed on one variable, testing each guard is cheaper than building the bitmap. */
const minDispatchActions = 12;
const maxDispatchValues = 2 ** 16;

/** Generates calls, in order, to all actions that may be enabled in `state`. */
export function callActions(
  routine: Routine,
  actions: readonly CompiledAction[],
  state: Code,
  receivers: ReceiverIndex,
): Code {
  const requiredValues = new Map(actions.map(({ action }) => [action, requiredValueOf(action)]));
  const bitmaps = new Map<Variable, ValueBitmap>();
  for (const [variable, waiting] of groupBy(requiredValues.values(), (required) => required?.variable))
    if (variable && waiting.length >= minDispatchActions)
      bitmaps.set(variable, new ValueBitmap(routine, variable, state));
  const code: Code[] = [];
  let run: { readonly bitmap: ValueBitmap; readonly word: number; mask: number; readonly calls: Code[] } | undefined;
  const end = (): void => {
    if (run) code.push(when(i32.and(run.bitmap.word(run.word), i32.const(run.mask)), run.calls));
    run = undefined;
  };
  for (const { action, index } of actions) {
    const required = requiredValues.get(action);
    const bitmap = required && bitmaps.get(required.variable);
    const { receives } = action;
    const hasEnvelope = receives && needsEnvelope(action, routine.unit.model) && receivers.mayReceive(receives.message);
    const invoke = hasEnvelope ? when(hasEnvelope, call(index)) : call(index);
    if (!bitmap) {
      end();
      code.push(invoke);
      continue;
    }
    const { word, bit } = bitmap.bitOf(required.value);
    if (run?.bitmap !== bitmap || run.word !== word) end();
    run ??= { bitmap, word, mask: 0, calls: [] };
    run.mask |= 1 << bit;
    run.calls.push(when(i32.and(bitmap.word(word), i32.const(1 << bit)), invoke));
  }
  end();
  const all = [...bitmaps.values()];
  return [all.map((bitmap) => bitmap.fill()), code, all.map((bitmap) => bitmap.clear())];
}

/** A bitmap in memory with one bit per value of a variable, set if the variable has that value for some member. */
class ValueBitmap {
  readonly #routine: Routine;
  readonly #variable: Variable;
  readonly #state: Code;
  readonly #low: number;
  readonly #bits: number;

  constructor(routine: Routine, variable: Variable, state: Code) {
    this.#routine = routine;
    this.#variable = variable;
    this.#state = state;
    const { low, count } = valuesOf(variable);
    this.#low = low;
    this.#bits = routine.temporary(Math.ceil(count / 32)).offset;
  }

  bitOf(value: number): { readonly word: number; readonly bit: number } {
    const at = value - this.#low;
    return { word: at >>> 5, bit: at & 31 };
  }

  word = (word: number): Code => i32.load(i32.const(this.#bits), 4 * word);

  fill(): Code {
    const at = this.#routine.local();
    return this.#each((value) => [
      local.set(at, value),
      i32.store(
        wordAt(local.get(at)),
        i32.or(i32.load(wordAt(local.get(at)), this.#bits), i32.shl(i32.const(1), local.get(at))),
        this.#bits,
      ),
    ]);
  }

  clear = (): Code => this.#each((value) => i32.store(wordAt(value), i32.const(0), this.#bits));

  /** Runs `body` with the variable's value for each member, offset to start at 0. */
  #each(body: (value: Code) => Code): Code {
    const { plan } = this.#routine.unit;
    const { cell, stride } = plan.variables.get(this.#variable) ?? { cell: 0, stride: 0 };
    const read = (member: Code): Code =>
      i32.load(i32.add(this.#state, i32.mul(member, i32.const(4 * stride))), 4 * cell);
    return countedLoop(this.#routine, i32.const(0), i32.const(this.#variable.process?.members.length ?? 1), (member) =>
      body(i32.sub(read(member), i32.const(this.#low))),
    );
  }
}

const wordAt = (bit: Code): Code => i32.shl(i32.shrU(bit, i32.const(5)), i32.const(2));

/** The range of values of a variable's first cell. */
function valuesOf({ type }: Variable): { readonly low: number; readonly count: number } {
  switch (type.kind) {
    case "int":
      return { low: type.low, count: isWide(type) ? Number.POSITIVE_INFINITY : type.high - type.low + 1 };
    case "option":
      return { low: 0, count: 2 };
    case "variant":
      return { low: 0, count: type.cases.length };
    default:
      // Too many values to dispatch on, so the action is always tried.
      return { low: 0, count: Number.POSITIVE_INFINITY };
  }
}

/** Finds a required variable value that the action tests before anything that could fail. */
function requiredValueOf(action: Action): RequiredValue | undefined {
  for (const formula of planGuards(action).early) {
    const required = requiredValueIn(formula);
    if (required) return required;
    if (canFail(formula)) return undefined;
  }
  return undefined;
}

function requiredValueIn(formula: Expr): RequiredValue | undefined {
  if (formula.kind === "is") return asRequiredValue(formula.operand, formula.caseIndex);
  if (formula.kind !== "compare" || formula.operator !== "=") return undefined;
  const { left, right } = formula;
  return asRequiredValue(left, constantOf(right)) ?? asRequiredValue(right, constantOf(left));
}

/** Returns the first cell of a constant expression, if it is one. */
function constantOf(expr: Expr): number | undefined {
  if (expr.kind === "literal" && typeof expr.value === "number") return expr.value;
  return expr.kind === "construct" && expr.arguments.length === 0 ? expr.caseIndex : undefined;
}

function asRequiredValue(read: Expr, value: number | undefined): RequiredValue | undefined {
  if (value === undefined || read.kind !== "read" || (read.owner && read.owner.kind !== "self")) return undefined;
  const { variable } = read;
  const { low, count } = valuesOf(variable);
  return value >= low && value < low + count && count <= maxDispatchValues ? { variable, value } : undefined;
}
