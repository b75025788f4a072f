/**
 * Runs generated actions that each modify a container of a random item type. The interpreter must store the expected
 * value, or fail if it does not fit. The engine must reach the same state, bit for bit.
 */

import { limitsOf } from "../../../src/checker/engine/index.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import type { Action, Model } from "../../../src/language/ir/index.ts";
import { NothingCompared } from "../../comparisons.ts";
import { differenceIn } from "../../unit/checker/engine/differential.ts";
import { rolled } from "../soundness/dice.ts";
import type { Finding } from "../soundness/examinations.ts";
import { modelIn, NotAModel } from "../soundness/examine.ts";
import type { Tree } from "./shapes.ts";
import { type Change, rows, type Stores, writeStores } from "./store-models.ts";

/**
 * Whether the inferred type of the assigned expression includes this value or size. This matters because assignments
 * that statically fit are not range-checked.
 */
function fitsInferredType({ body: [statement] }: Action, value: Tree): boolean {
  if (statement?.kind !== "assign") return true;
  const { type } = statement.value.kind === "checked" ? statement.value.operand : statement.value;
  if (typeof value === "number") return type.kind !== "int" || (type.low <= value && value <= type.high);
  return !("max" in type) || value.length <= (type.max ?? value.length);
}

function differencesOf(model: Model, changes: readonly Change[]): readonly string[] {
  const machine = createMachine(model);
  const { states } = machine.initialStates();
  const differences = rows.flatMap((row) => {
    const { steps } = machine.expand(states[row]!);
    return changes.flatMap(({ target: { shape, text: name }, values, isStatement, code }, at) => {
      const value = values[row]!;
      if (value === "open") return [];
      if (!isStatement && value !== "fails" && !fitsInferredType(model.actions[at]!, value))
        return [`${code}: its inferred type excludes the value in row ${row}`];
      const after = steps.find(({ label }) => label.action.name === `change${at}`)?.target;
      const wanted = value !== "fails" && shape.has(value) ? shape.write(value) : "an error";
      const found = after
        ? shape.write(shape.read(after.get(model.variables.find((one) => one.name === name)!)))
        : "an error";
      return wanted === found ? [] : [`${code} in row ${row}: ${wanted} by definition, ${found} found`];
    });
  });
  if (differences.length > 0) return differences;
  const ofEngine = differenceIn(model, states);
  return ofEngine ? [`engine: ${ofEngine}`] : [];
}

/** Compiles the changes, except those that may be refused and are. Any other diagnostic is a finding. */
function examine({ changes, textOf }: Stores): {
  readonly changes: readonly Change[];
  readonly differences: readonly string[];
} {
  const text = textOf(changes);
  try {
    const model = modelIn(text);
    const [limit] = limitsOf(model);
    if (limit) throw new NothingCompared(limit.message);
    return { changes, differences: differencesOf(model, changes) };
  } catch (problem) {
    if (problem instanceof NothingCompared) throw problem;
    const numbers = problem instanceof NotAModel ? [...problem.message.matchAll(/at line (\d+):/g)] : [];
    const refused = numbers.map(([, number]) => text.split("\n")[Number(number) - 1]!);
    const rest = changes.filter(
      ({ mayBeRefused, define }, at) =>
        !mayBeRefused || !refused.some((line) => line === define || line.startsWith(`action change${at} `)),
    );
    if (rest.length < changes.length) return examine({ changes: rest, textOf });
    return {
      changes,
      differences: [
        String((problem as Error).stack)
          .split("\n")
          .slice(0, 4)
          .join("\n  "),
      ],
    };
  }
}

export async function fuzzStores(seed: number, run: number, print = false): Promise<Finding | undefined> {
  const stores = rolled(writeStores, seed, run);
  const { textOf } = stores;
  const { changes, differences } = examine(stores);
  if (print) console.log(textOf(changes));
  if (differences.length === 0) return undefined;
  const shrunk = async (seconds: number): Promise<string> => {
    const end = performance.now() + 1000 * seconds;
    let needed = changes;
    for (let size = 16; size >= 1; size /= 2)
      for (let at = 0; at < needed.length && performance.now() < end; ) {
        const rest = needed.toSpliced(at, size);
        if (examine({ changes: rest, textOf }).differences.length > 0) needed = rest;
        else at += size;
      }
    return textOf(needed);
  };
  return { differences, shrunk };
}
