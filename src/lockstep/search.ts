/**
 * Breadth first through all pairs of a state of the code and the states that the model may be in with it. The first step of the
 * code that none of them can follow, or that does not keep the contract, ends the search; the way there is a shortest one.
 */
import { Complaint } from "../runtime/index.ts";
import { Calls } from "./code/calls.ts";
import { CargoKeys } from "./code/cargo.ts";
import type { CodeNode } from "./code/node.ts";
import type { Report } from "./definition/process.ts";
import type { Protocol } from "./definition/protocol.ts";
import type { Explained } from "./model/adversary.ts";
import type { Sides, Successor } from "./outcome.ts";
import type { Parting, StatePair } from "./pairs.ts";
import { rehearse } from "./rehearsal.ts";
import { retrace } from "./replay.ts";
import { Standstills } from "./standstills.ts";
import { Successors } from "./successors.ts";

export interface Exploration extends Omit<Sides, "calls"> {
  readonly protocol: Pick<Protocol, "contract" | "goal" | "waits">;
  readonly mostPairs: number;
  /** This one way only. */
  readonly replay?: readonly string[] | undefined;
  /** Lets others have their turn, and says whether the search goes on: it may also throw. */
  readonly goesOn: (figures: { readonly pairs: number; readonly steps: number }) => Promise<boolean>;
}

export interface Compared extends Report {
  readonly isComplete: boolean;
  readonly parting?: Parting;
}

interface Found {
  readonly isComplete: boolean;
  readonly parting?: Parting | undefined;
}

/** A pair of a large protocol takes milliseconds: who wants to stop should not wait for hundreds. */
const betweenBreaths = 10;

export async function explorePairs(search: Exploration): Promise<Compared> {
  try {
    return await new PairSearch(search).run();
  } catch (problem) {
    // Whoever ends the search ends the programs that play processes, too.
    for (const node of search.nodes) node.end();
    throw problem;
  }
}

class PairSearch {
  private readonly search: Exploration;
  private readonly pairs: StatePair[] = [];
  private readonly known = new Set<string>();
  private readonly taken = new Set<string>();
  private readonly cargoKeys = new CargoKeys();
  private steps = 0;
  private cut = 0;
  private unsent = 0;

  constructor(search: Exploration) {
    this.search = search;
  }

  /** Again, when the code can tell apart what was taken for the same. */
  async run(): Promise<Compared> {
    for (;;) {
      const before = this.lessons();
      const found = await this.explore(() => this.lessons() === before);
      if (this.lessons() === before) return this.outcome(found);
      this.pairs.length = 0;
      this.known.clear();
      this.taken.clear();
      [this.steps, this.cut, this.unsent] = [0, 0, 0];
    }
  }

  private lessons = (): number => this.search.nodes.reduce((sum, { lessons }) => sum + lessons, 0);

  private async explore(isRight: () => boolean): Promise<Found> {
    const { mostPairs, goesOn, protocol, replay } = this.search;
    const sides: Sides = { ...this.search, calls: new Calls(protocol.contract), waits: protocol.waits };
    const successors = new Successors(sides);
    const first = successors.first();
    if ("pair" in first) return { isComplete: true, parting: this.impurity(first) ?? first };
    if (replay) return this.again(replay, first, sides, successors);
    const impure = this.complaintAbout((node) => rehearse(node, this.search), first[0]);
    if (impure) return { isComplete: false, parting: impure };
    for (const pair of first) this.add(pair);
    let at = 0;
    for (; at < this.pairs.length && this.pairs.length < mostPairs && isRight(); at++) {
      if (at % betweenBreaths === 0 && !(await goesOn({ pairs: this.pairs.length, steps: this.steps }))) break;
      for (const successor of successors.of(this.pairs[at]!)) {
        if (successor.kind === "parting")
          return { isComplete: false, parting: this.impurity(successor.parting) ?? successor.parting };
        this.count(successor);
      }
    }
    const parting = this.impurity() ?? (await this.stuck(sides, successors));
    return { isComplete: at === this.pairs.length, parting };
  }

  /** All calls once more, to find what is no function: then whatever else was found may be wrong. */
  private impurity(found?: Parting): Parting | undefined {
    return found?.complaint ? undefined : this.complaintAbout((node) => node.repeat(), this.pairs[0] ?? found?.pair);
  }

  /** One way only. */
  private async again(
    way: readonly string[],
    first: readonly StatePair[],
    sides: Sides,
    successors: Successors,
  ): Promise<Found> {
    const { pairs, parting } = retrace(way, first, successors, sides.model.machine);
    this.pairs.push(...pairs);
    return { isComplete: true, parting: parting ?? (await this.stuck(sides, successors)) };
  }

  /** The first pair from which the code does not come to its goal. */
  private async stuck(sides: Sides, successors: Successors): Promise<Parting | undefined> {
    const { protocol, goesOn } = this.search;
    if (!protocol.goal) return undefined;
    const standstills = new Standstills(sides, successors, protocol.goal, protocol.waits);
    for (const [at, pair] of this.pairs.entries()) {
      if (at % betweenBreaths === 0 && !(await goesOn({ pairs: this.pairs.length, steps: this.steps }))) break;
      const standstill = standstills.from(pair);
      if (standstill) return { pair, standstill };
    }
    return undefined;
  }

  private outcome({ isComplete, parting: found }: Found): Compared {
    const { nodes, model } = this.search;
    // Of a program that has printed too much, nobody knows which answer was which.
    const parting = this.complaintAbout((node) => node.end(), found?.pair) ?? found;
    const own = ["action", "step", "handler"] as const;
    const kinds = new Set(nodes.flatMap(({ parts }) => parts.map(({ kind }) => kind)));
    const actions = [...kinds].flatMap((kind) => own.flatMap((one) => model.actionsOf(kind, one)));
    // One that only writes ghosts or a history, as a query does, has no body here, and leaves nothing to be seen.
    const visible = actions.filter(({ kind, body }) => kind !== "action" || body.length > 0);
    const never = [...new Set(visible.map(({ name }) => name))].filter((name) => !this.taken.has(name));
    const { steps, cut, unsent } = this;
    return { pairs: this.pairs.length, steps, cut, unsent, never, isComplete, ...(parting ? { parting } : {}) };
  }

  private count(successor: Exclude<Successor, { kind: "parting" }>): void {
    switch (successor.kind) {
      case "pair":
        this.take(successor.ways);
        if (successor.happening.kind === "code") this.steps++;
        if (successor.happening.kind === "round") this.steps += successor.happening.shares.length;
        this.add(successor.pair);
        return;
      case "cut":
        this.take(successor.ways ?? []);
        this.cut += successor.count;
        return;
      case "unsent":
        this.unsent++;
        return;
      case "nothing":
    }
  }

  private take(ways: readonly Explained[]): void {
    for (const { steps } of ways) for (const { label } of steps) this.taken.add(label.action.name);
  }

  private add(pair: StatePair): void {
    const { model } = this.search;
    const key = [
      pair.waiting.join(),
      this.cargoKeys.of(pair.cargo),
      ...pair.nodes.map(({ id }) => id),
      ...pair.states.map((state) => model.sight.key(state)).sort(),
    ].join("\n");
    if (this.known.has(key)) return;
    this.known.add(key);
    this.pairs.push(pair);
  }

  private complaintAbout(act: (node: CodeNode) => void, pair = this.pairs[0]!): Parting | undefined {
    try {
      for (const node of this.search.nodes) act(node);
      return undefined;
    } catch (complaint) {
      if (complaint instanceof Complaint) return { pair, complaint };
      throw complaint;
    }
  }
}
