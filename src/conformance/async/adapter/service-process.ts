/** Makes a process from the program that serves an async service: it adds the held messages, readings and a bound. */
import { type Bound, stateBound } from "../../lockstep/index.ts";
import type { Process } from "../../protocol/definition/index.ts";
import { runningReadings } from "../../protocol/runtime/index.ts";

/** Fields of the process's state. */
export const [heldField, historyField] = ["#held", "#history"] as const;
/** Fields of its inputs. */
export const [nowField, seedField] = ["#now", "#seed"] as const;

const clock = { [nowField]: { clock: [0] } };
const seed = { [seedField]: { nonce: 1 } };
const bounds = new Map<number, Bound>();

export function serviceProcess(program: Process, maxHistory: number): Process {
  const bound = bounds.get(maxHistory) ?? { text: `\`maxHistory: ${maxHistory}\``, settings: [] };
  bounds.set(maxHistory, bound);
  return {
    ...program,
    holds: (state) => state[heldField],
    // Each held message is part of the history.
    maxHeld: maxHistory,
    ...{
      [runningReadings]: { "*": clock, start: seed, restart: seed },
      [stateBound]: (state: { readonly [historyField]: number }) => (state[historyField] > maxHistory ? bound : undefined),
    },
  };
}
