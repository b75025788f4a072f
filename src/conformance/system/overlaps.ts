/**
 * Plans runs in which calls overlap. Each pair of actions that conflicts in the model gets an equal share of the overlaps,
 * and the run first goes to a state in which it does: for two bookings, to the last free seat.
 */
import type { Random } from "../simulation/index.ts";
import type { HandledAction } from "./binding.ts";
import type { Call, Calls, Partner } from "./calls.ts";
import { type Conflict, Conflicts, type Plan } from "./conflicts.ts";
import type { Script } from "./driver.ts";
import { mayWrite } from "./orders.ts";
import { keepsPosition, type Move, type Position, type Positions } from "./positions.ts";

/** The number of overlaps and other plans in a run. */
const lengths = [10, 20, 40];
/** The plans that need no conflict: a fault during a call, one call alone, and any two calls, which may share a buffer. */
const shares = { fault: 0.15, alone: 0.1, anyCalls: 0.05 };
const thirdCallShare = 0.2;
/** There are this many surveys for each action before the first run, and then one more after each of this many plans. */
const [surveysPerAction, plansPerSurvey] = [3, 100];
const maxDraws = 12;
/** A plan searches for this many conflicts. One that is not near is then left out of this many plans. */
const [searchesPerPlan, plansAfterMiss] = [3, 8];
/** A run ends after this many plans in a row that changed nothing. */
const maxStalls = 6;

/**
 * Half of the partners start at once, which suits two calls with the same code. The others start during the call, and
 * mostly early: the end of a call is the way back of its reply, and the partner needs as long to arrive.
 */
export const drawDelay = (duration: number, random: Random): number =>
  random.chance(0.5) ? 0 : random.fraction() ** 2 * duration;

export class Overlaps {
  readonly #positions: Positions;
  readonly #calls: Calls;
  readonly #durationOf: (call: Call) => number;
  readonly #actions: readonly HandledAction[];
  readonly #faults: readonly HandledAction[];
  readonly #conflicts: Conflicts;
  /** The overlaps so far: of each pair of actions, of each conflict, and of each fault with each action. */
  readonly #served = new Map<string | Conflict, number>();
  /** The conflicts that were not near in this run, each with the number of the plan that may search again. */
  readonly #missed = new Map<Conflict, number>();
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
    const wanted = surveysPerAction * this.#calls.actions.length + Math.floor(this.#planned / plansPerSurvey);
    while (this.#actions.length > 0 && this.#conflicts.surveys < wanted) this.#conflicts.survey(random);
    return (start) => this.#run(start, random);
  }

  *#run(start: Position, random: Random): ReturnType<Script> {
    this.#missed.clear();
    let position = yield* this.#follow(this.#firstPlan(start, random), start, random);
    for (let [left, stalls] = [random.pick(lengths), 0]; left > 0 && stalls < maxStalls; left--) {
      const { key } = position;
      this.#planned++;
      const move =
        (random.chance(shares.fault) && this.#faultDuringCall(position, random)) ||
        (random.chance(shares.alone) && this.#alone(position, random)) ||
        (random.chance(shares.anyCalls) && this.#anyCalls(position, random));
      position = move ? yield move : yield* this.#follow(this.#nearPlan(position, random), position, random);
      stalls = position.key === key ? stalls + 1 : 0;
    }
  }

  /** Only the start has a known route to every conflict, so a run begins with the one that has had the fewest overlaps. */
  #firstPlan(start: Position, random: Random): Plan | undefined {
    const all = [...this.#conflicts.byPair].flatMap(([key, ofPair]) =>
      preferred(ofPair).map((conflict) => ({ key, conflict })),
    );
    const chosen = this.#leastServed(all, ({ conflict }) => conflict, random);
    if (!chosen) return undefined;
    this.#serveConflict(chosen.key, chosen.conflict);
    return this.#conflicts.near(start, chosen.conflict, random) ?? chosen.conflict.fromStart;
  }

  /** Takes the pair of actions that has had the fewest overlaps, and then the same among its conflicts. */
  #nearPlan(position: Position, random: Random): Plan | undefined {
    const isOpen = (conflict: Conflict): boolean => (this.#missed.get(conflict) ?? 0) <= this.#planned;
    for (let left = searchesPerPlan; left > 0; left--) {
      const pairs = [...this.#conflicts.byPair]
        .map(([key, all]) => ({ key, open: preferred(all).filter(isOpen) }))
        .filter(({ open }) => open.length > 0);
      const pair = this.#leastServed(pairs, ({ key }) => key, random);
      if (!pair) break;
      const conflict = this.#leastServed(pair.open, (one) => one, random)!;
      const plan = this.#conflicts.near(position, conflict, random);
      if (plan) {
        this.#serveConflict(pair.key, conflict);
        return plan;
      }
      this.#missed.set(conflict, this.#planned + plansAfterMiss);
    }
    return undefined;
  }

  /** Goes to a conflict, and overlaps its calls. Without a plan, it moves on at random. */
  *#follow(plan: Plan | undefined, start: Position, random: Random): Generator<Move, Position, Position> {
    let position = start;
    for (const call of plan?.route ?? []) {
      const move = this.#moveOf(position, call);
      if (move) position = yield move;
    }
    const move = plan
      ? this.#overlapping(position, plan.pair, random)
      : (random.chance(0.5) && this.#alone(position, random)) || this.#anyCalls(position, random);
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

  /** One call, which mostly changes the position. Time and the actions that never overlap get their turns here. */
  #alone(position: Position, random: Random): Move | undefined {
    const mayKeep = random.chance(0.3);
    return firstOf(() => {
      const move = this.#moveOf(position, this.#draw(position, this.#calls.handled, random));
      if (!move || (!mayKeep && keepsPosition(move, position))) return undefined;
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
      const [first, second] =
        !transitions.isDown(position.candidates[0]!.state, call) && random.chance(0.8) ? [call, fault] : [fault, call];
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

  /** A lost update shows in most states, so the states in which a guard or an answer changes get twice its share. */
  #serveConflict(pair: string, conflict: Conflict): void {
    this.#serve(pair);
    this.#serve(conflict, conflict.kind === "write" ? 2 : 1);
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
