/**
 * Joins some calls of a run, so that the second starts as soon as the first has returned. The event loop turns between
 * all other calls, which would complete a write that a handler has started but not awaited.
 */
import type { Script } from "./driver.ts";
import { keepsPosition, type Move, type Position, type Positions, pendingCalls } from "./positions.ts";
import { TooManyCandidates } from "./transitions.ts";

/** One in this many suitable calls is joined with the next. A succession costs more to judge than its two calls. */
const period = 4;

const isPlain = ({ call, failure }: Move): boolean =>
  call.handled.action.kind === "action" && !call.partners && !failure;

/** Makes the same calls as `script`. It joins only writes with one outcome, after which `shows` would not be called. */
export const withSuccessions = (script: Script, positions: Positions): Script =>
  function* (start) {
    const moves = script(start);
    const isBlind = positions.binding.compared.length === 0;
    let [position, suitable] = [start, 0];
    for (let next = moves.next(); !next.done; next = moves.next(position)) {
      const first = next.value;
      const isSuitable =
        (first.call.skipsShows || isBlind) &&
        isPlain(first) &&
        first.outcomes.length === 1 &&
        pendingCalls(position) === 0 &&
        !keepsPosition(first, position);
      if (!isSuitable || suitable++ % period > 0) {
        position = yield first;
        continue;
      }
      const expected = first.outcomes[0]!;
      const { value: second } = moves.next(expected);
      const both = second && isPlain(second) && joined(first, second, position, positions);
      position = yield both || first;
      if (both || !second) continue;
      // After an unknown outcome, the position is not the one for which the second call was planned.
      const move = position === expected ? second : positions.move(position, second.call);
      if ("call" in move) position = yield move;
    }
  };

function joined(first: Move, second: Move, position: Position, positions: Positions): Move | undefined {
  const { skipsShows = false, ...call } = second.call;
  try {
    const move = positions.move(position, { ...first.call, skipsShows, partners: [{ call, delay: "after" }] });
    return "call" in move && !move.failure ? move : undefined;
  } catch (error) {
    if (error instanceof TooManyCandidates) return undefined;
    throw error;
  }
}
