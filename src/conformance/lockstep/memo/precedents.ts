/**
 * What became of a step of the code in the model, for all pairs in which the model looks the same to the node: the same. There are
 * far more pairs than there are steps with different views, so most of them are never looked for twice.
 */

import { cached } from "../../../base/source/index.ts";
import type { Changes, Machine, State } from "../../../checker/interpreter/index.ts";
import type { Actor, Explained } from "../model/adversary.ts";
import { isOfCode, NodeView } from "./view.ts";

/** How the model can follow; when it can't, `why`. */
export interface Ruling<Why extends string> {
  readonly found: readonly Explained[];
  readonly why?: Why;
}

/** What is asked of a node's state or step. */
export interface Query {
  readonly node: Actor;
  readonly text: string;
  /**
   * On what the answer depends: on what its steps do; on what befalls it, too; or also on what its code shows, where the code is down
   * and the model is not.
   */
  readonly on: "steps" | "faults" | "memory";
}

interface Precedent {
  readonly ruling: Ruling<string>;
  readonly changes: readonly Changes[];
}

export class Precedents {
  private readonly machine: Machine;
  private readonly known = new Map<object, Map<string, Precedent>>();
  private readonly answers = new Map<object, Map<string, unknown>>();
  private readonly views: ReadonlyMap<Actor, { readonly [On in Query["on"]]: View }>;

  constructor(machine: Machine, nodes: readonly Actor[]) {
    this.machine = machine;
    this.views = new Map(
      nodes.map((node) => {
        const steps = new NodeView(machine, node, isOfCode);
        const all = new NodeView(machine, node);
        return [
          node,
          {
            steps: new View((state) => steps.textOf(state)),
            faults: new View((state) => all.textOf(state)),
            memory: new View((state) => all.wholeTextOf(state)),
          },
        ];
      }),
    );
  }

  /** `about`: the state of the node, or what it does, which has one before. */
  rule<Why extends string>(
    about: object,
    query: Query,
    states: readonly State[],
    find: () => Ruling<Why>,
  ): Ruling<Why> {
    const key = this.keyOf(query, states);
    if (key === undefined) return find();
    const [state] = states;
    const known = cached(this.known, about, () => new Map<string, Precedent>());
    const precedent = known.get(key);
    if (precedent) {
      const { ruling, changes } = precedent;
      if (ruling.found.length === 0) return ruling as Ruling<Why>;
      const found = ruling.found.map(({ steps }, at) => ({ state: this.machine.changed(state!, changes[at]!), steps }));
      return { ...(ruling as Ruling<Why>), found };
    }
    const ruling = find();
    known.set(key, { ruling, changes: ruling.found.map(({ steps }) => this.machine.changes(state!, steps)) });
    return ruling;
  }

  /** The same about what does not come from steps. */
  once<Answer>(about: object, query: Query, states: readonly State[], find: () => Answer): Answer {
    const key = this.keyOf(query, states);
    if (key === undefined) return find();
    const known = cached(this.answers, about, () => new Map<string, unknown>());
    if (!known.has(key)) known.set(key, find());
    return known.get(key) as Answer;
  }

  private keyOf({ node, text, on }: Query, [state, ...others]: readonly State[]): string | undefined {
    const view = state && others.length === 0 ? this.views.get(node)![on].of(state) : undefined;
    return view === undefined ? undefined : `${text} ${on} ${view}`;
  }
}

/** Numbers in place of texts, which are long and asked for again and again. */
class View {
  private readonly textOf: (state: State) => string | undefined;
  private readonly numbers = new Map<string | undefined, number | undefined>([[undefined, undefined]]);
  /** Many things are asked of one state, then it is done with. */
  private last: { readonly state: State; readonly number: number | undefined } | undefined;

  constructor(textOf: (state: State) => string | undefined) {
    this.textOf = textOf;
  }

  /** Equal for states that look the same; undefined when nobody can tell. */
  of(state: State): number | undefined {
    if (this.last?.state !== state) {
      const text = this.textOf(state);
      if (!this.numbers.has(text)) this.numbers.set(text, this.numbers.size);
      this.last = { state, number: this.numbers.get(text) };
    }
    return this.last.number;
  }
}
