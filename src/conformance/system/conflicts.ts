/** Finds the calls that conflict in the model, and the states in which they do. It runs no system. */
import { cached, distinct } from "../../base/support/index.ts";
import { differences, valueFormatter } from "../../checker/counterexample/index.ts";
import { equal, type Slot } from "../../checker/interpreter/index.ts";
import type { Random } from "../simulation/index.ts";
import type { HandledAction } from "./binding.ts";
import { type Call, type Calls, callKey, fieldsOf } from "./calls.ts";
import { mayWrite } from "./orders.ts";
import type { Position, Positions } from "./positions.ts";
import { type Edge, type Node, Predictions } from "./predictions.ts";

/**
 * What one call does to another. With a balance of 1, a withdrawal `disables` another, and with 0, a deposit `enables` it.
 * A deposit changes the `answer` of an audit, and the `write` of another deposit. A write does `nothing` to a compaction
 * or to a write of another key, but in the code they may share a file. Nor does a read to another read, but they may
 * open one connection.
 */
type Kind = "disables" | "enables" | "answer" | "write" | "nothing";

/** Whether the model says that two calls affect each other. */
export type Relation = "dependent" | "independent";

/** In some states, a call of `first` has this kind of effect on a call of `second`. */
export interface Conflict {
  readonly first: HandledAction;
  readonly second: HandledAction;
  readonly kind: Kind;
  /** Names the arguments that both have. `book(1)` disables `book(1)` at once, but `book(2)` only at the last seat. */
  readonly shared: string;
  /** The shortest known way to it from the start. */
  fromStart?: Plan;
  /** The calls that had it last. After their overlap, a step or two often leads back to it. */
  latest: Plan["pair"];
}

/** Two calls that conflict, and the calls that lead to a state in which they do. */
export interface Plan {
  readonly route: readonly Call[];
  readonly pair: readonly [Call, Call];
}

/** The first survey of each action repeats it up to this often, which reaches a limit such as the last of 20 seats. */
const maxRepeats = 128;
/** A survey then has this many phases. Each repeats a random action, up to one of these numbers of times. */
const [phases, repeats] = [12, [1, 1, 1, 2, 8]];
const [drawsPerStep, recentCalls] = [8, 3];
/** A search near a position tries this many new pairs of calls and two known ones, each after up to `maxDepth` other calls. */
const [pairsPerSearch, stepsPerSearch, maxDepth] = [2, 60, 4];
/** This share of its steps repeats a call, as withdrawals do to reach the last unit. */
const repeatShare = 0.3;
/** A known route gets this many tries to change a call, and this share of the routes gets a further call. */
const [changesPerRoute, detourShare] = [8, 0.3];

export class Conflicts {
  /** The conflicts of each pair of actions, in either order. Those in which a call does `nothing` are listed apart. */
  readonly byPair: Readonly<Record<Relation, Map<string, Conflict[]>>> = {
    dependent: new Map(),
    independent: new Map(),
  };
  /** The number of surveys so far. */
  surveys = 0;
  readonly #positions: Positions;
  readonly #predictions: Predictions;
  readonly #calls: Calls;
  readonly #actions: readonly HandledAction[];
  readonly #reads: readonly HandledAction[];
  readonly #changes = new WeakMap<Edge, string>();

  /** `actions` are those whose calls may overlap. There must be one for a survey. */
  constructor(positions: Positions, calls: Calls, actions: readonly HandledAction[]) {
    this.#positions = positions;
    this.#predictions = new Predictions(positions.transitions);
    this.#calls = calls;
    this.#actions = actions;
    this.#reads = actions.filter((one) => !mayWrite(one, positions.transitions));
  }

  /** Walks the model without returning to a state, and tries each call against later ones with similar arguments. */
  survey(random: Random): void {
    const { actions } = this.#calls;
    const start = this.#predictions.nodeOf(random.pick(this.#positions.initial).candidates[0]!.state);
    let node = start;
    let previous: Node | undefined;
    const [route, visited]: [Call[], Set<string>] = [[], new Set([node.key])];
    const tryPair = (at: Node, length: number, first: Call | undefined, second: Call | undefined): void => {
      const pair = first && second && ([first, second] as const);
      if (!pair?.every(({ handled }) => this.#actions.includes(handled))) return;
      const conflict = this.#conflictOf(at, pair);
      if (conflict && length < (conflict.fromStart?.route.length ?? Infinity))
        conflict.fromStart = this.#pruned(start, { route: route.slice(0, length), pair }, conflict);
    };
    const tryAfterLast = (second: Call | undefined): void => {
      if (previous) tryPair(previous, route.length - 1, route.at(-1), second);
    };
    // In a model with many keys, a call does little unless it has the arguments of a recent one.
    const draw = (action: HandledAction): Call | undefined =>
      this.#calls.draw(action, node.state, random, route.at(-random.between(1, recentCalls)));
    const advance = (action: HandledAction, maxDraws: number): boolean => {
      const last = route.at(-1);
      for (let draws = 0; draws < maxDraws; draws++) {
        const call = draws === 0 && last?.handled === action ? last : draw(action);
        const target = call && this.#predictions.edgeOf(node, call)?.target;
        tryAfterLast(call);
        if (!target || visited.has(target.key)) continue;
        [previous, node] = [node, target];
        visited.add(node.key);
        route.push(call);
        for (const other of [call, draw(action), draw(random.pick(this.#actions))]) tryAfterLast(other);
        return true;
      }
      return false;
    };
    const repeat = (action: HandledAction, times: number): void => {
      // A long phase draws more often, since the last free seat needs one of the few guests who have none.
      for (let left = times; left > 0 && advance(action, drawsPerStep + times); ) left--;
      for (const other of this.#actions) tryAfterLast(draw(other));
    };
    // A read never joins the route, so the reads are tried against each other at the start.
    for (const read of this.#reads.flatMap((one) => draw(one) ?? []))
      for (const other of [read.handled, random.pick(this.#reads)])
        tryPair(start, 0, read, this.#calls.draw(other, start.state, random, read));
    const first = actions[this.surveys++];
    if (first) repeat(first, maxRepeats);
    for (let left = phases; left > 0; left--) repeat(random.pick(actions), random.pick(repeats));
  }

  /** Looks for a conflict at a position, and then after up to `steps` calls with similar arguments. */
  near({ candidates }: Position, conflict: Conflict, random: Random, steps = stepsPerSearch): Plan | undefined {
    const [calls, start] = [this.#calls, this.#predictions.nodeOf(candidates[0]!.state)];
    const pairs: Plan["pair"][] = [];
    for (let left = pairsPerSearch * drawsPerStep; left > 0 && pairs.length < pairsPerSearch; left--) {
      const first = calls.draw(conflict.first, start.state, random);
      const second = first && calls.draw(conflict.second, start.state, random, first);
      if (second && sharedArguments(first, second) === conflict.shared) pairs.push([first, second]);
    }
    pairs.push(conflict.latest, conflict.fromStart?.pair ?? conflict.latest);
    const queue = pairs.map((pair): Plan & { readonly node: Node } => ({ route: [], pair, node: start }));
    const here = queue.find(({ pair }) => this.#conflictOf(start, pair) === conflict);
    if (here) return here;
    for (let left = steps; left > 0 && queue.length > 0; left--) {
      const from = queue.shift()!;
      const call = random.chance(repeatShare)
        ? (from.route.at(-1) ?? from.pair[0])
        : calls.draw(random.pick(calls.actions), from.node.state, random, random.pick(from.pair));
      const node = call && this.#predictions.edgeOf(from.node, call)?.target;
      queue.push(from);
      if (!node || node.key === from.node.key) continue;
      const plan = { route: [...from.route, call], pair: from.pair, node };
      if (this.#conflictOf(node, plan.pair) === conflict) return this.#pruned(start, plan, conflict);
      if (plan.route.length < maxDepth) queue.push(plan);
    }
    return undefined;
  }

  /**
   * Returns the known way from the start to a conflict, with random changes after which it still leads there. The last
   * seat is then reached at each kind of event, although only the code may tell the kinds apart.
   */
  variedRoute({ candidates }: Position, conflict: Conflict, random: Random): Plan | undefined {
    if (!conflict.fromStart?.route.length) return conflict.fromStart;
    const [calls, start] = [this.#calls, this.#predictions.nodeOf(candidates[0]!.state)];
    const { pair } = conflict.fromStart;
    let { route } = conflict.fromStart;
    const change = (isDetour: boolean): boolean => {
      // A call that is repeated many times must not take all the changes.
      const at = route.indexOf(random.pick(distinct(route, (call) => callKey(call, this.#positions.machine))));
      const before = this.#endOf(start, route.slice(0, at));
      const action = isDetour || random.chance(0.5) ? random.pick(calls.actions) : route[at]!.handled;
      const call = before && calls.draw(action, before.state, random);
      if (!call) return false;
      const changed = route.toSpliced(at, isDetour ? 0 : 1, call);
      const end = this.#endOf(before, changed.slice(at));
      if (!end || this.#kindOf(end, ...pair) !== conflict.kind) return false;
      route = changed;
      return true;
    };
    for (let left = changesPerRoute; left > 0; left--) change(false);
    if (random.chance(detourShare)) for (let left = changesPerRoute; left > 0 && !change(true); ) left--;
    return { route, pair };
  }

  /** Removes the calls of a route that the conflict does not need. */
  #pruned(start: Node, { route, pair }: Plan, { kind }: Conflict): Plan {
    let kept = route;
    for (let at = route.length - 1; at >= 0; at--) {
      const shorter = kept.toSpliced(at, 1);
      const end = this.#endOf(start, shorter);
      if (end && this.#kindOf(end, ...pair) === kind) kept = shorter;
    }
    return { route: kept, pair };
  }

  /** Returns undefined unless each call changes the state. */
  #endOf(start: Node, route: readonly Call[]): Node | undefined {
    return route.reduce<Node | undefined>((node, call) => {
      const target = node && this.#predictions.edgeOf(node, call)?.target;
      return target?.key === node?.key ? undefined : target;
    }, start);
  }

  #conflictOf(node: Node, pair: Plan["pair"]): Conflict | undefined {
    const [first, second] = pair;
    const kind = this.#kindOf(node, first, second);
    if (!kind) return undefined;
    const key = [first, second].map(({ handled }) => handled.action.id).sort();
    const known = cached(this.byPair[kind === "nothing" ? "independent" : "dependent"], key.join(), () => []);
    const shared = sharedArguments(first, second);
    const found = known.find((one) => one.kind === kind && one.first === first.handled && one.shared === shared);
    if (found) found.latest = pair;
    else known.push({ first: first.handled, second: second.handled, kind, shared, latest: pair });
    return found ?? known.at(-1);
  }

  #kindOf(node: Node, first: Call, second: Call): Kind | undefined {
    const write = this.#predictions.edgeOf(node, first);
    if (!write) return undefined;
    if ([first, second].every(({ handled }) => this.#reads.includes(handled))) return "nothing";
    if (write.target.key === node.key) return undefined;
    const [before, after] = [node, write.target].map((one) => this.#predictions.edgeOf(one, second));
    if (!before || !after || !(before.isEnabled || after.isEnabled)) return undefined;
    if (before.isEnabled !== after.isEnabled) return before.isEnabled ? "disables" : "enables";
    if (before.answer !== undefined && !equal(before.answer, after.answer!)) return "answer";
    return this.#changesText(before) === this.#changesText(after) ? "nothing" : "write";
  }

  #changed({ source, target }: Edge): readonly Slot[] {
    return this.#positions.transitions.relevant.filter(
      ({ variable, owner }) => !equal(source.state.get(variable, owner), target.state.get(variable, owner)),
    );
  }

  /** Names only the changed parts, such as `balance[2]: 1 → 2`, so a write to another key does not affect it. */
  #changesText(edge: Edge): string {
    const show = valueFormatter(this.#positions.machine);
    const textsOf = ({ variable, owner }: Slot): readonly string[] => {
      const [before, after] = [edge.source.state.get(variable, owner), edge.target.state.get(variable, owner)];
      return differences(variable.type, before, after, variable.name, show);
    };
    return cached(this.#changes, edge, () => this.#changed(edge).flatMap(textsOf).join());
  }
}

function sharedArguments(first: Call, second: Call): string {
  const others = new Map(fieldsOf(second.handled).map(({ name }, at) => [name, second.args[at]!]));
  return fieldsOf(first.handled)
    .flatMap(({ name }, at) => (others.has(name) && equal(first.args[at]!, others.get(name)!) ? name : []))
    .join();
}
