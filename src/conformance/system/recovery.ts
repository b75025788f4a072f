/**
 * Chooses the calls that show whether a system answers again after its faults. A refusal does not show that it answers a
 * write. If `book` takes effect each time but is never answered, its repetitions sell out, so a `cancel` comes between.
 */
import { createRandom } from "../simulation/index.ts";
import { type Call, Calls } from "./calls.ts";
import { areFaultsOver, hasFault } from "./faults.ts";
import type { MadeCall } from "./orders.ts";
import { keepsPosition, type Move, type Position, type Positions } from "./positions.ts";

/** A call with an unknown outcome, and whether the model may have enabled it. */
export interface LostCall {
  readonly call: Call;
  readonly wasEnabled: boolean;
}

/** At most this many other calls in a row try to enable the lost one. Each is the best of this many draws. */
const [maxDetours, drawsPerDetour] = [10, 40];

export class Recovery {
  readonly #positions: Positions;
  readonly #calls: Calls;

  constructor(positions: Positions) {
    this.#positions = positions;
    this.#calls = new Calls(positions.machine, positions.binding.handled);
  }

  /** If all faults are over, returns a call that was lost during or after the last one, and not answered in that way since. */
  lostCallOf(steps: readonly { readonly made: readonly MadeCall[]; readonly from: Position }[]): LostCall | undefined {
    const lastFault = steps.findLastIndex(hasFault);
    if (lastFault < 0 || !areFaultsOver(steps)) return undefined;
    let lost: readonly LostCall[] = [];
    for (const { made, from } of steps.slice(lastFault))
      for (const { call: given, isUnknown } of made) {
        const call = { ...given, skipsShows: false };
        const isLike = (one: LostCall): boolean =>
          one.call.handled === call.handled && one.wasEnabled === this.#mayBeEnabled(from, call);
        lost = lost.filter((one) => !isLike(one));
        if (isUnknown) lost = [...lost, { call, wasEnabled: this.#mayBeEnabled(from, call) }];
      }
    return lost.at(-1);
  }

  /** Returns the next move towards an answer to the lost call, which is the call itself if no other can help. */
  moveOf(position: Position, { call, wasEnabled }: LostCall, detours: number): Move | undefined {
    const isReady = (at: Position): boolean => {
      const move = this.#move(at, call);
      return move !== undefined && (move.isEnabled || !wasEnabled);
    };
    if (isReady(position) || detours >= maxDetours) return this.#move(position, call);
    const random = createRandom(detours);
    let fallback: Move | undefined;
    for (let left = drawsPerDetour; left > 0; left--) {
      const other = this.#calls.draw(random.pick(this.#calls.actions), position.candidates[0]!.state, random, call);
      const move = other && this.#move(position, other);
      if (!move || keepsPosition(move, position)) continue;
      if (move.outcomes.some(isReady)) return move;
      fallback ??= move;
    }
    return fallback ?? this.#move(position, call);
  }

  #move(position: Position, call: Call): Move | undefined {
    const move = this.#positions.move(position, call);
    return "call" in move && !move.failure ? move : undefined;
  }

  #mayBeEnabled({ candidates }: Position, call: Call): boolean {
    return candidates.some(({ state }) => this.#positions.transitions.take(state, call).steps.length > 0);
  }
}
