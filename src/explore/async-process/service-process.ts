/** Makes a process from the program that serves an async service: it adds the held messages, readings and a bound. */
import { type Bound, stateBound } from "../../conformance/compare/index.ts";
import type { Process } from "../../conformance/protocol/definition/index.ts";
import {
  heldField,
  historyField,
  nowField,
  type Reading,
  runningReadings,
  seedField,
} from "../../conformance/protocol/runtime/index.ts";

const clock = { [nowField]: { clock: [0] } };
const seed = { [seedField]: { nonce: 1 } };
const bounds = new Map<number, Bound>();

export function serviceProcess(program: Process, maxHistory: number, time: Reading | undefined): Process {
  const bound = bounds.get(maxHistory) ?? { text: `\`maxHistory: ${maxHistory}\``, settings: [] };
  bounds.set(maxHistory, bound);
  return {
    ...program,
    ...(time && { readings: { "*": { [nowField]: time } } }),
    holds: (state) => state[heldField],
    // Each held message is part of the history.
    maxHeld: maxHistory,
    ...{
      // A state's id is valid in one run of the program only, so the program lives until the end of the check.
      [Symbol.dispose]: () => {},
      [runningReadings]: { "*": clock, start: seed, restart: seed },
      [stateBound]: (state: { readonly [historyField]: number }) =>
        state[historyField] > maxHistory ? bound : undefined,
    },
  };
}
