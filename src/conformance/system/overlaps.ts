/**
 * Plans runs in which calls overlap. Each pair of actions that conflicts in the model gets a like share of the overlaps,
 * and the run first goes to a state in which it does: for two bookings, to the last free seat. The calls that
 * the model thinks independent get a fixed share, which is divided in the same way.
 */
import type { Random } from "../simulation/index.ts";
import type { HandledAction } from "./binding.ts";
import { type Call, type Calls, membersOf, type Partner } from "./calls.ts";
import { type Conflict, Conflicts, type Plan, type Relation } from "./conflicts.ts";
import type { Script } from "./driver.ts";
import type { Handlers } from "./handlers.ts";
import { mayWrite } from "./orders.ts";
import { keepsPosition, type Move, type Outcome, type Position, type Positions } from "./positions.ts";
import { shuffled } from "./tours.ts";
import { TooManyCandidates } from "./transitions.ts";

/** The number of overlaps and other plans in a run. */
const lengths = [10, 20, 40];
/** The plans that need no conflict: a fault during a call, one call alone, and any two calls, which may share a buffer. */
const shares = { fault: 0.15, alone: 0.1, anyCalls: 0.15 };
/**
 * The share of the plans that goes to calls which the model thinks independent. They have runs of their own, because
 * they would lead a run away from a rare state, such as the last seat.
 */
const independentShare = 0.25;
/** How much an overlap counts against the share of its conflict. */
const [weightOfRare, weightOfEnabling] = [0.4, 2.5];
/** A plan first tries this many conflicts where it is, among those that are at most `maxLead` overlaps ahead. */
const [triesHere, maxLead] = [6, 3];
const shortRunShare = 0.6;
const thirdCallShare = 0.2;
/** There are this many surveys for each action before the first run, and then one more after each of this many plans. */
const [surveysPerAction, plansPerSurvey] = [3, 100];
const maxDraws = 12;
/** A plan searches for this many conflicts. One that is not near is then left out of this many plans. */
const [searchesPerPlan, plansAfterMiss] = [3, 8];
/** A run ends after this many plans in a row that changed nothing. */
const maxStalls = 6;
/** Chance alone meets a conflict that needs fewer calls than this. */
const minRemoteRoute = 5;

/**
 * Half of the partners start at once, which suits two calls with the same code. The others start during the call, and
 * mostly early: the end of a call is the way back of its reply, and the partner needs as long to arrive.
 */
export const drawDelay = (duration: number, random: Random): number =>
  random.chance(0.5) ? 0 : random.fraction() ** 2 * duration;

/** A conflict, and all those of its pair of actions. */
interface Choice {
  readonly pair: readonly Conflict[];
  readonly conflict: Conflict;
}

type Served = string | Choice["pair" | "conflict"];

export class Overlaps {
  readonly #positions: Positions;
  readonly #calls: Calls;
  readonly #durationOf: (call: Call) => number;
  readonly #hasWaited: (handled: HandledAction) => boolean;
  readonly #operationsOf: Handlers["operationsOf"];
  readonly #actions: readonly HandledAction[];
  readonly #faults: readonly HandledAction[];
  readonly #conflicts: Conflicts;
  /** The overlaps so far: of each pair of actions, of each conflict, and of each fault with each action. */
  readonly #served = new Map<Served, number>();
  /** The conflicts that were not near in this run, each with the number of the plan that may search again. */
  readonly #missed = new Map<Conflict, number>();
  /** The triples of actions whose overlap had too many explanations. */
  readonly #tooCostly = new Set<string>();
  /** The remote conflicts that were visited to see whether their handlers wait there. */
  readonly #visited = new Set<Conflict>();
  #runs = 0;
  #planned = 0;
  /** The plans so far in runs for independent calls. */
  #independent = 0;

  constructor(
    positions: Positions,
    calls: Calls,
    { durationOf, hasWaited, operationsOf }: Pick<Handlers, "durationOf" | "hasWaited" | "operationsOf">,
  ) {
    const listed = calls.handled.filter(({ mayOverlap }) => mayOverlap);
    this.#positions = positions;
    this.#calls = calls;
    this.#durationOf = durationOf;
    this.#hasWaited = hasWaited;
    this.#operationsOf = operationsOf;
    this.#actions = listed.filter(({ action }) => action.kind === "action");
    this.#faults = listed.filter(({ action }) => action.kind !== "action");
    this.#conflicts = new Conflicts(positions, calls, this.#actions);
  }

  /** Whether a handler that may overlap has been seen to wait. Until then, each call ends before the next can start. */
  get arePossible(): boolean {
    return this.#actions.length > 0 && (this.#actions.some(this.#hasWaited) || this.#faults.some(this.#hasWaited));
  }

  /** The share of the handlers that may overlap which have been seen to wait. */
  get waitingShare(): number {
    return (
      [...this.#actions, ...this.#faults].filter(this.#hasWaited).length / (this.#actions.length + this.#faults.length)
    );
  }

  /** With `mayEndEarly`, runs are short where a new start gives more, as it does for two creations of a name. */
  script(random: Random, { mayEndEarly = false } = {}): Script {
    return (start) => this.#run(start, random, mayEndEarly);
  }

  /** Follows a script only until overlaps are possible, and makes them from there on. */
  oncePossible(script: Script, random: Random): Script {
    return (start) => this.#runOncePossible(script(start), start, random);
  }

  *#runOncePossible(moves: ReturnType<Script>, start: Outcome, random: Random): ReturnType<Script> {
    let position = start;
    while (!this.arePossible) {
      const next = moves.next(position);
      if (next.done) return;
      position = yield next.value;
    }
    yield* this.#run(position, random, false);
  }

  *#run(start: Position, random: Random, mayEndEarly: boolean): ReturnType<Script> {
    const wanted = surveysPerAction * this.#calls.actions.length + Math.floor(this.#planned / plansPerSurvey);
    while (this.#conflicts.surveys < wanted) this.#conflicts.survey(random);
    this.#missed.clear();
    const relation = this.#nextRelation();
    const remote = this.#runs++ % 2 === 1 ? this.#remotePlan() : undefined;
    let position = yield* remote
      ? this.#inTurn([...remote.route, ...remote.pair], start)
      : this.#follow(this.#firstPlan(start, relation, random), start, random);
    // Only the first overlap of a run meets a system that has not loaded or cached anything.
    if (mayEndEarly && random.chance(shortRunShare)) return;
    for (let [left, stalls] = [random.pick(lengths), 0]; left > 0 && stalls < maxStalls; left--) {
      const { key } = position;
      this.#planned++;
      if (relation === "independent") this.#independent++;
      const move =
        (random.chance(shares.fault) && this.#faultDuringCall(position, random)) ||
        (random.chance(shares.alone) && this.#alone(position, random)) ||
        (relation === "independent" && random.chance(shares.anyCalls) && this.#anyCalls(position, random));
      position = move ? yield move : yield* this.#follow(this.#nearPlan(position, relation, random), position, random);
      stalls = position.key === key ? stalls + 1 : 0;
      if (mayEndEarly && this.#needsStart(relation)) return;
    }
  }

  /** The conflicts whose calls can overlap. */
  #choices(relation: Relation): readonly Choice[] {
    return [...this.#conflicts.byPair[relation].values()]
      .filter(([one]) => this.#hasWaited(one!.first) || this.#hasWaited(one!.second))
      .flatMap((pair) => pair.map((conflict) => ({ pair, conflict })));
  }

  /** Returns the farthest unvisited conflict whose handlers have never waited. `book` may wait only for the last seat. */
  #remotePlan(): Plan | undefined {
    const lengthOf = ({ fromStart }: Conflict): number => fromStart?.route.length ?? 0;
    const [farthest] = [...this.#conflicts.byPair.dependent.values()]
      .flat()
      .filter((one) => lengthOf(one) >= minRemoteRoute && !this.#visited.has(one))
      .filter(({ first, second }) => !this.#hasWaited(first) && !this.#hasWaited(second))
      .sort((one, other) => lengthOf(other) - lengthOf(one));
    if (farthest) this.#visited.add(farthest);
    return farthest?.fromStart;
  }

  #nextRelation(): Relation {
    if (this.#choices("independent").length === 0) return "dependent";
    const isDue = this.#independent < independentShare * this.#planned;
    return isDue || this.#choices("dependent").length === 0 ? "independent" : "dependent";
  }

  /** Whether this run has left behind every conflict, or one that has had fewer overlaps than the average. */
  #needsStart(relation: Relation): boolean {
    const all = this.#choices(relation).map(({ conflict }) => conflict);
    const countOf = (conflict: Conflict): number => this.#served.get(conflict) ?? 0;
    const average = all.reduce((sum, one) => sum + countOf(one), 0) / all.length;
    const missed = all.filter((one) => this.#missed.has(one));
    return missed.some((one) => missed.length === all.length || countOf(one) + 1 < average);
  }

  /** Only the start has a known route to every conflict, so a run begins with the one that has had the fewest overlaps. */
  #firstPlan(start: Position, relation: Relation, random: Random): Plan | undefined {
    const chosen = this.#leastServed(this.#choices(relation), ({ conflict }) => conflict, random);
    if (!chosen) return undefined;
    const plan =
      this.#conflicts.near(start, chosen.conflict, random) ??
      this.#conflicts.variedRoute(start, chosen.conflict, random);
    this.#serveConflict(chosen, plan);
    return plan;
  }

  /** Takes the pair of actions that has had the fewest overlaps, and then the same among its conflicts. */
  #nearPlan(position: Position, relation: Relation, random: Random): Plan | undefined {
    const isOpen = ({ conflict }: Choice): boolean => (this.#missed.get(conflict) ?? 0) <= this.#planned;
    const choices = this.#choices(relation);
    const here = this.#planHere(position, choices, random);
    if (here) return here;
    for (let left = searchesPerPlan; left > 0; left--) {
      const open = choices.filter(isOpen);
      if (open.length === 0) break;
      const pair = this.#leastServed([...new Set(open.map((one) => one.pair))], (one) => one, random);
      const ofPair = open.filter((one) => one.pair === pair);
      const chosen = this.#leastServed(ofPair, ({ conflict }) => conflict, random)!;
      const plan = this.#conflicts.near(position, chosen.conflict, random);
      if (plan) {
        this.#missed.delete(chosen.conflict);
        this.#serveConflict(chosen, plan);
        return plan;
      }
      this.#missed.set(chosen.conflict, this.#planned + plansAfterMiss);
    }
    return undefined;
  }

  /** A route costs calls, so a conflict that needs none may go first, unless it is far ahead of the others. */
  #planHere(position: Position, choices: readonly Choice[], random: Random): Plan | undefined {
    const countOf = (key: Served): number => this.#served.get(key) ?? 0;
    const isDue = (key: Served, all: readonly Served[]): boolean =>
      all.every((one) => countOf(key) <= countOf(one) + maxLead);
    const isOpen = (conflict: Conflict): boolean => !this.#missed.has(conflict);
    const pairs = [...new Set(choices.filter(({ conflict }) => isOpen(conflict)).map(({ pair }) => pair))];
    const due = choices.filter(({ pair, conflict }) => isDue(pair, pairs) && isDue(conflict, pair.filter(isOpen)));
    for (const chosen of shuffled(due, random).slice(0, triesHere)) {
      const plan = this.#conflicts.near(position, chosen.conflict, random, 0);
      if (!plan) continue;
      this.#serveConflict(chosen, plan);
      return plan;
    }
    return undefined;
  }

  *#inTurn(calls: readonly Call[], start: Position): Generator<Move, Position, Position> {
    let position = start;
    for (const call of calls) {
      const move = this.#moveOf(position, call);
      if (move) position = yield move;
    }
    return position;
  }

  /** Goes to a conflict, and overlaps its calls. Without a plan, it moves on at random. */
  *#follow(plan: Plan | undefined, start: Position, random: Random): Generator<Move, Position, Position> {
    const position = yield* this.#inTurn(plan?.route ?? [], start);
    const move = plan
      ? this.#overlapping(position, plan.pair, random)
      : (random.chance(0.5) && this.#alone(position, random)) || this.#anyCalls(position, random);
    return move ? yield move : position;
  }

  /**
   * Starts two calls in either order, if the first one can wait. A third may follow, which can show that a call has
   * returned before its effect.
   */
  #overlapping(position: Position, pair: readonly [Call, Call], random: Random): Move | undefined {
    const [one, other] = random.chance(0.5) ? pair : [pair[1], pair[0]];
    const [first, second] = this.#hasWaited(one.handled) ? [one, other] : [other, one];
    if (!this.#hasWaited(first.handled)) return undefined;
    const partners: Partner[] = [{ call: second, delay: drawDelay(this.#durationOf(first), random) }];
    const third = random.chance(thirdCallShare) && this.#draw(position, this.#actions, random, second);
    const delay = random.chance(0.5) ? "after" : drawDelay(this.#durationOf(second), random);
    return (
      (third && this.#ofThree(position, { ...first, partners: [...partners, { call: third, delay }] })) ||
      this.#moveOf(position, { ...first, partners })
    );
  }

  /** Three calls with 30 possible answers each are too costly to judge, but two of them are not. */
  #ofThree(position: Position, call: Call): Move | undefined {
    const key = membersOf(call)
      .map(({ handled }) => handled.action.id)
      .sort()
      .join();
    try {
      return this.#tooCostly.has(key) ? undefined : this.#moveOf(position, call);
    } catch (error) {
      if (!(error instanceof TooManyCandidates)) throw error;
      this.#tooCostly.add(key);
      return undefined;
    }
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
    const writes = this.#actions.filter((one) => mayWrite(one, transitions) || this.#operationsOf(one).writes > 0);
    const targets = isRepair || writes.length === 0 || random.chance(0.1) ? this.#actions : writes;
    return firstOf((tries) => {
      const target = tries < maxDraws / 2 ? this.#leastServed(targets, keyOf, random) : undefined;
      const drawn = this.#draw(position, target ? [target] : targets, random);
      if (!drawn) return undefined;
      const isAtProcess = drawn.handled.action.process === fault.handled.action.process && random.chance(0.8);
      const call = isAtProcess ? { ...drawn, self: fault.self } : drawn;
      // A compaction writes files, although it changes nothing in the model.
      const alone = targets === writes && mayWrite(call.handled, transitions) && this.#moveOf(position, call);
      if (alone && keepsPosition(alone, position)) return undefined;
      const [first, second] =
        !transitions.isDown(position.candidates[0]!.state, call) && random.chance(0.8) ? [call, fault] : [fault, call];
      const partners = [{ call: second, delay: random.fraction() * this.#durationOf(first) }];
      const move = this.#moveOf(position, { ...first, partners });
      // Each write to a file is a moment of its own.
      if (move) this.#serve(keyOf(call.handled), 1 / Math.max(this.#operationsOf(call.handled).writes, 1));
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

  #leastServed<T>(items: readonly T[], keyOf: (item: T) => Served, random: Random): T | undefined {
    const counts = items.map((item) => this.#served.get(keyOf(item)) ?? 0);
    const least = Math.min(...counts);
    return items.length > 0 ? random.pick(items.filter((_, at) => counts[at] === least)) : undefined;
  }

  /**
   * A lost update shows in most states, so the states in which a guard or an answer changes get twice its share. An
   * overlap that needs a route counts less, because no other plan meets such a rare state by chance. A call that
   * enables another counts more, because a check that is out of date then only refuses, which one order explains.
   */
  #serveConflict({ pair, conflict }: Choice, plan: Plan | undefined): void {
    const weight = (plan?.route.length ? weightOfRare : 1) * (conflict.kind === "enables" ? weightOfEnabling : 1);
    this.#serve(pair, weight);
    this.#serve(conflict, conflict.kind === "write" ? 2 * weight : weight);
  }

  #serve(key: Served, weight = 1): void {
    this.#served.set(key, (this.#served.get(key) ?? 0) + weight);
  }
}

function firstOf<T>(draw: (tries: number) => T | undefined): T | undefined {
  for (let tries = 0; tries < maxDraws; tries++) {
    const found = draw(tries);
    if (found) return found;
  }
  return undefined;
}
