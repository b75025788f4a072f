/**
 * One run of an implementation alongside its model, which simulates the processes that have no implementation. It is a
 * random walk in virtual time through the steps that lock-step explores, for as long as the model can follow. Its
 * bounds are larger than those of a search, and faults are rare.
 */

import { messageText, shower } from "../../checker/counterexample/index.ts";
import {
  Calls,
  type CodeNode,
  isActiveStep,
  type Parting,
  type Pausable,
  parametersOf,
  type Share,
  type Sides,
  type StatePair,
  type Successor,
  Successors,
} from "../lockstep/index.ts";
import { type Call, effectsOf, type Protocol } from "../protocol/definition/index.ts";
import { Complaint, dataText, waitOf } from "../protocol/runtime/index.ts";
import { drawOdds, type Odds, oddsOf, withoutFaults } from "./odds.ts";
import { createRandom, type Random } from "./random.ts";
import { type BrokenRule, Referee } from "./referee.ts";

export interface Play {
  readonly protocol: Protocol;
  readonly sides: Omit<Sides, "calls">;
  readonly successors: Successors;
  /** The initial product states, or a divergence that exists from the start. */
  readonly first: ReturnType<Successors["first"]>;
}

export function playOf(protocol: Protocol, sides: Omit<Sides, "calls">): Play {
  const successors = new Successors({ ...sides, calls: new Calls(protocol.contract) });
  // Each walk creates its own rules. Create them once here so that a failure surfaces before the first walk.
  new Referee(protocol, parametersOf(sides.model.machine.model), () => 0);
  return { protocol, sides, successors, first: successors.first() };
}

export interface WalkOutcome {
  readonly violation?: BrokenRule;
  /** For a violation, the divergence that describes it. */
  readonly parting?: Parting;
  /** The number of implementation steps. */
  readonly steps: number;
  /** Whether the code has done anything but start, restart and set timers. */
  readonly isActive: boolean;
  /** The steps taken, as labels from which the walk can be replayed. */
  readonly way: readonly string[];
}

type Reached = Successor & { readonly kind: "pair" };
/** Chooses the next step, or returns undefined to end the run. */
type Choice = (candidates: readonly Reached[]) => Reached | undefined;

const stormy = 3000;
const mostTime = 10_000;
const mostSteps = 400;

export class ModelWalk {
  readonly #play: Play;
  readonly #show: ReturnType<typeof shower>;
  readonly #referee: Referee;
  /** The expiry times of timers that the model does not have, by node and timer. */
  readonly #due = new Map<string, number>();
  readonly #way: string[] = [];
  #now = 0;
  #steps = 0;
  #isActive = false;

  constructor(play: Play) {
    const { protocol, sides } = play;
    this.#play = play;
    this.#show = shower(sides.model.machine);
    // Omit the contract here: it is already checked on all possible steps, not only on those taken.
    this.#referee = new Referee(
      { ...protocol, contract: {} },
      parametersOf(sides.model.machine.model),
      () => this.#now,
    );
  }

  /** Takes a random walk. */
  wander(seed: number): Pausable<WalkOutcome> {
    const random = createRandom(seed);
    const odds = drawOdds(random);
    const calm = withoutFaults(odds);
    return this.#go(random, (candidates) => this.#earliest(candidates, this.#now < stormy ? odds : calm, random));
  }

  /** Replays a path, skipping the steps that are no longer possible. */
  retrace(way: readonly string[], seed: number): Pausable<WalkOutcome> {
    let at = 0;
    return this.#go(createRandom(seed), (candidates) => {
      while (at < way.length) {
        const text = way[at++];
        const found = candidates.find((one) => this.#textOf(one) === text);
        if (found) return found;
      }
      return undefined;
    });
  }

  *#go(random: Random, choose: Choice): Pausable<WalkOutcome> {
    const { first, successors } = this.#play;
    if ("pair" in first) return this.#ended(first);
    let pair = random.pick(first);
    try {
      for (const [at, node] of this.#play.sides.nodes.entries())
        this.#referee.recovered(node.me, pair.nodes[at]!.memory, 0);
      while (this.#way.length < mostSteps && this.#now < mostTime) {
        yield;
        const candidates: Reached[] = [];
        for (const successor of successors.of(pair)) {
          if (successor.kind === "parting") return this.#ended(successor.parting);
          if (successor.kind === "pair") candidates.push(successor);
        }
        const next = choose(candidates);
        if (!next) break;
        this.#way.push(this.#textOf(next));
        this.#isActive ||= isActiveStep(next, this.#play.sides.nodes);
        this.#judgeStep(pair, next, random);
        const { violation } = this.#referee;
        if (violation) {
          const { rule, why } = violation;
          return this.#ended({ pair, happening: next.happening, breach: { rule, why } });
        }
        pair = next.pair;
      }
    } catch (complaint) {
      if (complaint instanceof Complaint) return this.#ended({ pair, complaint });
      throw complaint;
    }
    return { steps: this.#steps, isActive: this.#isActive, way: this.#way };
  }

  #ended(parting: Parting): WalkOutcome {
    const { breach, complaint } = parting;
    if (breach) this.#referee.broken("contract", breach.rule, breach.why, []);
    else if (complaint) this.#referee.broken("code", complaint.message, complaint.details.join("\n"), []);
    else this.#referee.broken("model", "model", "the code takes a step that the model does not allow", []);
    return {
      violation: this.#referee.violation!,
      parting,
      steps: this.#steps,
      isActive: this.#isActive,
      way: this.#way,
    };
  }

  // ----------------------------------------------------------------------------------------------------------- time

  /**
   * Draws a time for each step and returns the earliest. Steps that differ only in parameters share one draw, so they
   * are no more likely together than a single step.
   */
  #earliest(candidates: readonly Reached[], odds: Odds, random: Random): Reached | undefined {
    const groups = new Map<string, Reached[]>();
    for (const candidate of candidates) {
      const name = this.#groupOf(candidate);
      const group = groups.get(name) ?? [];
      groups.set(name, group);
      group.push(candidate);
    }
    let best: { readonly at: number; readonly one: Reached } | undefined;
    for (const group of groups.values()) {
      const one = random.pick(group);
      const mean = this.#meanOf(one, odds);
      if (mean === undefined) continue;
      const at = this.#dueOf(one) ?? this.#now - mean * Math.log(1 - random.fraction());
      if (!best || at < best.at) best = { at, one };
    }
    if (best) this.#now = Math.max(this.#now, best.at);
    return best?.one;
  }

  #meanOf({ happening, ways }: Reached, odds: Odds): number | undefined {
    if (happening.kind === "model") return oddsOf(ways[0]!.steps[0]!.label.action.kind, odds);
    if (happening.kind === "crash") return odds.crash;
    if (happening.kind === "round")
      return happening.shares.some(({ failure }) => failure) ? odds.interruption : odds.delivery;
    const { opening, deed, input, node } = happening;
    if (deed?.interrupted) return odds.interruption;
    if (opening === "restart") return odds.recovery;
    return opening || input.from === node.name ? odds.delivery : odds.action;
  }

  #dueOf({ happening }: Reached): number | undefined {
    if (happening.kind !== "code" || happening.opening) return undefined;
    const { from, ...timer } = happening.input;
    return from === happening.node.name ? this.#due.get(timerKey(happening.node, timer)) : undefined;
  }

  #startTimers(node: CodeNode, call: Pick<Call, "steps">, random: Random): void {
    const { protocol, sides } = this.#play;
    for (const { after, ...timer } of effectsOf(call).timers) {
      const isOfModel = sides.model.machine.model.variables.some(
        ({ role, name }) => role === "timer" && name === timer.type,
      );
      // The model controls the timers that it has.
      if (isOfModel || after === null) this.#due.delete(timerKey(node, timer));
      else this.#due.set(timerKey(node, timer), this.#now + random.between(...waitOf(after, protocol.waits)));
    }
  }

  // ---------------------------------------------------------------------------------------------------------- steps

  #judgeStep(pair: StatePair, { happening }: Reached, random: Random): void {
    if (happening.kind === "crash") this.#goDown(happening.node);
    if (happening.kind === "code") this.#judgeCall(pair, { ...happening, deed: happening.deed! }, random);
    if (happening.kind === "round") for (const share of happening.shares) this.#judgeCall(pair, share, random);
  }

  #judgeCall(pair: StatePair, { node, input, deed }: Share, random: Random): void {
    this.#steps++;
    const state = pair.nodes[this.#play.sides.nodes.indexOf(node)]!;
    const before = state.up ? state : node.recovered(state);
    if (!state.up) this.#referee.recovered(node.me, before.memory, 0);
    if (deed.interrupted) {
      this.#goDown(node);
      return;
    }
    const { steps, after } = deed;
    const call = { me: node.me, before: before.memory, input, steps, after: after.memory };
    this.#referee.stepped(call, 0);
    this.#startTimers(node, call, random);
  }

  #goDown(node: CodeNode): void {
    this.#referee.down(node.name);
    for (const key of this.#due.keys()) if (key.startsWith(`${node.name} `)) this.#due.delete(key);
  }

  /** A key that is equal for steps that are alternatives to each other. */
  #groupOf(candidate: Reached): string {
    const { happening } = candidate;
    if (happening.kind === "code" && !happening.opening && !happening.deed?.interrupted)
      return `${happening.node.name} ${happening.input.type} ${happening.input.from}`;
    return this.#textOf(candidate);
  }

  #textOf({ happening, ways }: Reached): string {
    if (happening.kind === "crash") return `${happening.node.name} crashes`;
    const shareText = ({ node, input, deed }: Pick<Share, "node" | "input"> & Partial<Share>) =>
      `${node.name} ${dataText(input, "an input")} ${deed?.interrupted?.performed ?? ""}`;
    if (happening.kind === "code") return shareText(happening);
    if (happening.kind === "round") return happening.shares.map(shareText).join("\n");
    const { action, self, envelope, parameters } = ways[0]!.steps[0]!.label;
    const message = envelope && `${envelope.from} ${envelope.to} ${messageText(envelope, this.#show)}`;
    return [self, action.name, ...parameters.map(({ value, type }) => this.#show(value, type)), message].join(" ");
  }
}

const timerKey = (node: CodeNode, timer: object): string => `${node.name} ${dataText(timer, "a timer")}`;
