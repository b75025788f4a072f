/**
 * Plans runs in which calls overlap. Each pair of actions that conflicts in the model gets an equal share of the overlaps,
 * and the run first goes to a state in which it does: for two bookings, to the last free seat.
 */
import { cached } from "../../base/support/index.ts";
import type { Random } from "../simulation/index.ts";
import type { HandledAction } from "./binding.ts";
import type { Call, Calls, Partner } from "./calls.ts";
import { type Conflict, Conflicts } from "./conflicts.ts";
import type { Script } from "./driver.ts";
import { mayWrite } from "./orders.ts";
import { keepsPosition, type Move, type Position, type Positions } from "./positions.ts";

/** The number of overlaps and other plans in a run. */
const lengths = [10, 20, 40];
/** The plans that need no conflict: a fault during a call, one call alone, and any two calls, which may share a buffer. */
const shares = { fault: 0.15, alone: 0.1, anyCalls: 0.05 };
const thirdCallShare = 0.2;
/** The surveys walk this many calls before the first run, and then one for every few overlaps. */
const [firstSurvey, overlapsPerSurveyedCall] = [150, 8];
const maxDraws = 12;
/** A run gives up a conflict after this many searches for it, and ends after this many plans that changed nothing. */
const [maxMisses, maxStalls] = [2, 6];

/** Half of the partners start at once, which suits two calls with the same code. The others start during the call. */
export const drawDelay = (duration: number, random: Random): number =>
  random.chance(0.5) ? 0 : random.fraction() * duration;

export class Overlaps {
  readonly #positions: Positions;
  readonly #calls: Calls;
  readonly #durationOf: (call: Call) => number;
  readonly #actions: readonly HandledAction[];
  readonly #faults: readonly HandledAction[];
  readonly #conflicts: Conflicts;
  /** The overlaps so far: of each pair of actions, of each conflict, and of each fault with each action. */
  readonly #served = new Map<string | Conflict, number>();
  #planned = 0;

  constructor(positions: Positions, calls: Calls, durationOf: (call: Call) => number) {
    const listed = calls.handled.filter(({ mayOverlap }) => mayOverlap);
    this.#positions = positions;
    this.#calls = calls;
    this.#durationOf = durationOf;
    this.#actions = listed.filter(({ action }) => action.kind === "action");
    this.#faults = listed.filter(({ action }) => action.kind !== "action");
    this.#conflicts = new Conflicts(positions, calls, this.#actions);
  }

  script(random: Random): Script {
    const wanted = this.#actions.length > 0 ? firstSurvey + this.#planned / overlapsPerSurveyedCall : 0;
    while (this.#conflicts.surveyed < wanted) this.#conflicts.survey(random);
    return (start) => this.#run(start, random);
  }

  *#run(start: Position, random: Random): ReturnType<Script> {
    const misses = new Map<Conflict, number>();
    let position = start;
    for (let [left, stalls] = [random.pick(lengths), 0]; left > 0 && stalls < maxStalls; left--) {
      const { key } = position;
      this.#planned++;
      const roll = random.fraction();
      const moves =
        (roll < shares.fault ? this.#faultDuringCall(position, random) : undefined) ??
        (roll > 1 - shares.alone ? this.#alone(position, random) : undefined) ??
        (random.chance(shares.anyCalls) ? this.#anyCalls(position, random) : undefined);
      if (moves) position = yield moves;
      else position = yield* this.#conflict(position, position === start, misses, random);
      stalls = position.key === key ? stalls + 1 : 0;
    }
  }

  /** Goes to the conflict that has had the fewest overlaps, and overlaps its calls. If none is near, it moves on. */
  *#conflict(
    start: Position,
    isFirst: boolean,
    misses: Map<Conflict, number>,
    random: Random,
  ): Generator<Move, Position, Position> {
    const isOpen = (conflict: Conflict): boolean => (misses.get(conflict) ?? 0) < maxMisses;
    const pairs = [...this.#conflicts.byPair].map(([key, all]) => ({ key, open: preferred(all).filter(isOpen) }));
    const pair = this.#leastServed(
      pairs.filter(({ open }) => open.length > 0),
      ({ key }) => key,
      random,
    );
    const conflict = pair && this.#leastServed(pair.open, (one) => one, random)!;
    const plan =
      conflict && (this.#conflicts.near(start, conflict, random) ?? (isFirst ? conflict.fromStart : undefined));
    if (!plan) {
      if (conflict) misses.set(conflict, cached(misses, conflict, () => 0) + 1);
      const move = (!conflict && random.chance(0.5) && this.#anyCalls(start, random)) || this.#alone(start, random);
      return move ? yield move : start;
    }
    this.#serve(pair.key);
    // A lost update shows in most states, so the states in which a guard or an answer changes get more.
    this.#serve(conflict, conflict.kind === "write" ? 2 : 1);
    let position = start;
    for (const call of plan.route) {
      const move = this.#moveOf(position, call);
      if (move) position = yield move;
    }
    const move = this.#overlapping(position, plan.pair, random);
    return move ? yield move : position;
  }

  /** Starts two calls in either order. A third may follow, which can show that a call has returned before its effect. */
  #overlapping(position: Position, pair: readonly [Call, Call], random: Random): Move | undefined {
    const [first, second] = random.chance(0.5) ? pair : [pair[1], pair[0]];
    const partners: Partner[] = [{ call: second, delay: drawDelay(this.#durationOf(first), random) }];
    const third = random.chance(thirdCallShare) && this.#draw(position, this.#actions, random, second);
    const delay = random.chance(0.5) ? "after" : drawDelay(this.#durationOf(second), random);
    return (
      (third && this.#moveOf(position, { ...first, partners: [...partners, { call: third, delay }] })) ||
      this.#moveOf(position, { ...first, partners })
    );
  }

  #anyCalls(position: Position, random: Random): Move | undefined {
    return firstOf(() => {
      const first = this.#draw(position, this.#actions, random);
      const second = first && this.#draw(position, this.#actions, random, first);
      return second && this.#overlapping(position, [first, second], random);
    });
  }

  /** One call that changes the position. Time and the actions that never overlap get their turns here. */
  #alone(position: Position, random: Random): Move | undefined {
    return firstOf(() => {
      const move = this.#moveOf(position, this.#draw(position, this.#calls.handled, random));
      if (!move || keepsPosition(move, position)) return undefined;
      return (this.#faults.includes(move.call.handled) && this.#aimed(position, move.call, random)) || move;
    });
  }

  #faultDuringCall(position: Position, random: Random): Move | undefined {
    const fault = firstOf(() => this.#moveOf(position, this.#draw(position, this.#faults, random)));
    return fault && this.#aimed(position, fault.call, random);
  }

  /** Faults are few and slow, so each is aimed: at a write, or at any call that waits for its process to come back. */
  #aimed(position: Position, fault: Call, random: Random): Move | undefined {
    const { transitions } = this.#positions;
    const isRepair = !transitions.isRunning(position.candidates[0]!.state, fault.handled.action, fault.self);
    const keyOf = ({ action }: HandledAction): string => `${fault.handled.action.id} during ${action.id}`;
    const writes = this.#actions.filter((one) => mayWrite(one, transitions));
    const targets = isRepair || writes.length === 0 || random.chance(0.1) ? this.#actions : writes;
    return firstOf((tries) => {
      const target = tries < maxDraws / 2 ? this.#leastServed(targets, keyOf, random) : undefined;
      const drawn = this.#draw(position, target ? [target] : targets, random);
      if (!drawn) return undefined;
      const isAtProcess = drawn.handled.action.process === fault.handled.action.process && random.chance(0.8);
      const call = isAtProcess ? { ...drawn, self: fault.self } : drawn;
      const alone = targets === writes && this.#moveOf(position, call);
      if (alone && keepsPosition(alone, position)) return undefined;
      const [first, second] = random.chance(0.8) ? [call, fault] : [fault, call];
      const partners = [{ call: second, delay: random.fraction() * this.#durationOf(first) }];
      const move = this.#moveOf(position, { ...first, partners });
      if (move) this.#serve(keyOf(call.handled));
      return move;
    });
  }

  #draw({ candidates }: Position, actions: readonly HandledAction[], random: Random, like?: Call): Call | undefined {
    return actions[0] && this.#calls.draw(random.pick(actions), random.pick(candidates).state, random, like);
  }

  #moveOf(position: Position, call: Call | undefined): Move | undefined {
    const move = call && this.#positions.move(position, call);
    return move && "call" in move ? move : undefined;
  }

  #leastServed<T>(items: readonly T[], keyOf: (item: T) => string | Conflict, random: Random): T | undefined {
    const counts = items.map((item) => this.#served.get(keyOf(item)) ?? 0);
    const least = Math.min(...counts);
    return items.length > 0 ? random.pick(items.filter((_, at) => counts[at] === least)) : undefined;
  }

  #serve(key: string | Conflict, weight = 1): void {
    this.#served.set(key, (this.#served.get(key) ?? 0) + weight);
  }
}

/** Two calls that share only a variable, such as writes to different keys, count only if their actions have no other conflict. */
function preferred(conflicts: readonly Conflict[]): readonly Conflict[] {
  const strong = conflicts.filter(({ kind }) => kind !== "reads");
  return strong.length > 0 ? strong : conflicts;
}

function firstOf<T>(draw: (tries: number) => T | undefined): T | undefined {
  for (let tries = 0; tries < maxDraws; tries++) {
    const found = draw(tries);
    if (found) return found;
  }
  return undefined;
}
