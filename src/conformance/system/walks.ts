/** Random walks. They find state that the system has and the model lacks, and need no memory for positions. */
import type { Random } from "../simulation/index.ts";
import type { Call, Calls } from "./calls.ts";
import type { Script } from "./driver.ts";
import { keepsPosition, type Move, type Position, type Positions } from "./positions.ts";
import type { NoMove } from "./transitions.ts";

const lengths = [20, 50, 100, 400];
/** Each walk favours some actions, so that one fills a queue and another keeps it nearly empty. */
const weights = [1, 1, 3, 9];
const drawsPerCall = 40;
/** A walk ends when it has failed this often in a row to leave its position. */
const maxStalls = 8;

export function walkScript(
  positions: Positions,
  calls: Calls,
  random: Random,
  { maxLength = Infinity, onCut }: { readonly maxLength?: number; onCut?(call: Call, cut: NoMove["cut"]): void },
): Script {
  const length = Math.min(maxLength, random.pick(lengths));
  const actions = calls.handled.flatMap((one) => Array.from({ length: random.pick(weights) }, () => one));

  function draw(position: Position, mustLeave: boolean): Move | undefined {
    let fallback: Move | undefined;
    for (let draws = 0; draws < drawsPerCall && actions.length > 0; draws++) {
      const call = calls.draw(random.pick(actions), random.pick(position.candidates).state, random);
      if (!call) continue;
      const move = positions.move(position, call);
      if ("cut" in move) onCut?.(call, move.cut);
      else if (mustLeave && keepsPosition(move, position)) fallback ??= move;
      else return move;
    }
    return fallback;
  }

  return function* (start) {
    let position = start;
    for (let [made, stalls] = [0, 0]; made < length && stalls < maxStalls; ) {
      const mustLeave = random.chance(0.5);
      const move = draw(position, mustLeave);
      if (move && !keepsPosition(move, position)) stalls = 0;
      else if (mustLeave) stalls++;
      if (!move) continue;
      position = yield move;
      made++;
    }
  };
}
