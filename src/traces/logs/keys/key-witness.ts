/** Replays the path of one key. A short path is replayed only once the key is known to conform, and a long one in parts. */
import { cached } from "../../../base/support/index.ts";
import type { State } from "../../../checker/interpreter/index.ts";
import { replayerOf, witnessMove } from "../log-witness.ts";
import { isBoundsError, OutOfBounds } from "../model/out-of-bounds.ts";
import { OmittedArguments } from "../omitted-arguments.ts";
import type { SearchNode } from "../search-node.ts";
import { isStop, type ReplayStop, replayFailureText } from "../witness/replayer.ts";
import { witnessStart } from "../witness/witness.ts";
import type { KeyModel } from "./key-model.ts";
import type { KeyMove } from "./key-moves.ts";

const maxPendingMoves = 256;

/** By an initial state of the search. */
const starts = new WeakMap<State, State | ReplayStop>();

export class KeyWitness {
  readonly #model: KeyModel;
  readonly #pending: KeyMove[] = [];
  #first: State | undefined;
  #state: State | ReplayStop | undefined;
  #line: number | undefined;
  #omitted: OmittedArguments | undefined;

  constructor(model: KeyModel) {
    this.#model = model;
  }

  follow({ before, via }: SearchNode): void {
    this.#first ??= before!.state;
    if (this.#pending.push(via!) < maxPendingMoves) return;
    this.#omitted ??= new OmittedArguments(true);
    this.#replayPending(this.#omitted);
  }

  /** Replays the rest, and adds the key's events to `omitted`. Returns why it fails, or throws `OutOfBounds`. */
  finish(omitted: OmittedArguments): string | undefined {
    const end = this.#replayPending(omitted);
    if (this.#omitted) omitted.add(this.#omitted);
    if (!isStop(end)) return undefined;
    if (end.failure && isBoundsError(end.failure, this.#model.genuineErrors)) throw new OutOfBounds(end.failure);
    return replayFailureText(end, this.#line);
  }

  #replayPending(omitted: OmittedArguments): State | ReplayStop {
    const { fitted, moves } = this.#model;
    const replayer = replayerOf(fitted);
    const check = (state: State, old?: State) => replayer.violation(replayer.machine.model.properties, state, old);
    this.#state ??= cached(starts, this.#first!, () => {
      const state = replayer.start(witnessStart(fitted.whole, this.#first!));
      return isStop(state) ? state : (check(state) ?? state);
    });
    for (const via of this.#pending.splice(0)) {
      if (isStop(this.#state)) break;
      this.#line = via.event?.line;
      const move = witnessMove(via, moves.context.matcher);
      this.#state = replayer.follow(this.#state, move, check);
      omitted.follow(via);
    }
    return this.#state;
  }
}
