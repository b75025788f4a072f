/** Guesses the step of a line that is missing from the log. */

import type { State, Step, Value } from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import { nodeActionKinds } from "../event-parser.ts";
import type { EventContent } from "./event-reader.ts";
import type { KeyModel } from "./key-model.ts";
import type { KeyEvent } from "./keyed-log.ts";

/** An integer parameter with more values than this, such as an amount, takes only the likely ones. */
const maxEnumerated = 32;

/**
 * Returns the steps from `state`. The likely integers are those in the state and in the `following` events, their
 * neighbours and their sum. For example, a lost `create` is tried with the amount of the `pay` after it.
 */
export function lostSteps({ machine, moves }: KeyModel, state: State, following: readonly KeyEvent[]): readonly Step[] {
  const logged = following.flatMap(({ content }) => {
    const { args = {}, set = {} } = JSON.parse(content) as EventContent;
    return [...Object.values(args), ...Object.values(set)];
  });
  const stored = machine.model.variables.flatMap((variable) =>
    (variable.process?.members ?? [undefined]).map((owner) => state.get(variable, owner)),
  );
  const known = [...logged, ...stored].filter((value): value is number => Number.isSafeInteger(value));
  const likely = [
    ...known,
    ...known.flatMap((value) => [value + 1, value - 1]),
    known.reduce((sum, value) => sum + value, 0),
  ];
  return machine.model.actions
    .filter(({ kind }) => nodeActionKinds.has(kind))
    .flatMap((action) => guessesFor(action, likely).flatMap((guess) => moves.take({ state }, action, undefined, guess)))
    .filter(({ target }) => target !== state);
}

function guessesFor({ parameters }: Action, likely: readonly number[]): readonly ReadonlyMap<string, Value>[] {
  let guesses: readonly ReadonlyMap<string, Value>[] = [new Map()];
  for (const { local } of parameters) {
    const { name, type } = local;
    if (type.kind !== "int" || type.high - type.low < maxEnumerated) continue;
    const values = [...new Set([...likely, type.low])].filter((one) => type.low <= one && one <= type.high);
    guesses = guesses.flatMap((guess) => values.map((value) => new Map(guess).set(name, value)));
  }
  return guesses;
}
