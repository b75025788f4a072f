/**
 * A transition cache: memoizes how the model follows an implementation step, for all product states in which the node
 * has the same view of the model. There are far more product states than distinct views, so most lookups hit.
 */

import { cached } from "../../../base/support/index.ts";
import type { Changes, Machine, State } from "../../../checker/interpreter/index.ts";
import type { Actor, Explained } from "../model/adversary.ts";
import { isCodeAction, NodeView } from "./node-view.ts";
import { ReadRecorder } from "./read-recorder.ts";
import type { Reads } from "./read-set.ts";

/** The ways in which the model can follow a step, or `why` it cannot. */
export interface MatchResult<Why> {
  readonly found: readonly Explained[];
  readonly why?: Why;
}

/** A question about a node's state or step. */
export interface Query {
  readonly node: Actor;
  readonly text: string;
  /**
   * The view on which the answer depends: what the node's own steps access (`steps`); also what its faults access
   * (`faults`); or also the variables that its code exposes, needed if the code is down while the model is not
   * (`memory`). An answer that depends on `everything` is not cached.
   */
  readonly on: "steps" | "faults" | "memory" | "everything";
}

interface Recorded {
  readonly result: unknown;
  readonly reads: Reads;
}

interface CachedTransition extends Recorded {
  readonly result: MatchResult<unknown>;
  /** What each match changes. It is computed at the first hit, from the state in which the matches were found. */
  changes: readonly Changes[] | undefined;
  readonly before: State;
}

export class TransitionCache {
  readonly #machine: Machine;
  readonly #recorder: ReadRecorder;
  readonly #known = new Map<object, Map<string, CachedTransition>>();
  readonly #answers = new Map<object, Map<string, Recorded>>();
  readonly #views: ReadonlyMap<Actor, { readonly [On in Exclude<Query["on"], "everything">]: View }>;

  /** Only queries about `nodes` are cached. A hit reports the reads of the original computation to `recorder`. */
  constructor(machine: Machine, nodes: readonly Actor[], recorder = new ReadRecorder(machine.model)) {
    this.#recorder = recorder;
    this.#machine = machine;
    this.#views = new Map(
      nodes.map((node) => {
        const steps = new NodeView(machine, node, isCodeAction);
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

  /** Memoizes `find`. `about` is a node state, or the effects of a step, which imply the state before it. */
  lookUp<Why>(about: object, query: Query, states: readonly State[], find: () => MatchResult<Why>): MatchResult<Why> {
    const key = this.#keyOf(query, states);
    if (key === undefined) return find();
    const [state] = states;
    const known = cached(this.#known, about, () => new Map<string, CachedTransition>());
    const entry = known.get(key);
    if (entry) {
      const { result, reads, before } = entry;
      this.#recorder.add(reads);
      if (result.found.length === 0) return result as MatchResult<Why>;
      entry.changes ??= result.found.map(({ steps }) => this.#machine.changes(before, steps));
      const { changes } = entry;
      const found = result.found.map(({ steps }, at) => ({
        state: this.#machine.changed(state!, changes[at]!),
        steps,
      }));
      return { ...(result as MatchResult<Why>), found };
    }
    const { result, reads } = this.#recorder.record(find);
    known.set(key, { result, reads, changes: undefined, before: state! });
    return result;
  }

  /** Like `lookUp`, for answers that do not contain model steps. */
  once<Answer>(about: object, query: Query, states: readonly State[], find: () => Answer): Answer {
    const key = this.#keyOf(query, states);
    if (key === undefined) return find();
    const known = cached(this.#answers, about, () => new Map<string, Recorded>());
    const { result, reads } = cached(known, key, () => this.#recorder.record(find));
    this.#recorder.add(reads);
    return result as Answer;
  }

  #keyOf({ node, text, on }: Query, [state, ...others]: readonly State[]): string | undefined {
    const view =
      state && others.length === 0 && on !== "everything" ? this.#views.get(node)?.[on].of(state) : undefined;
    return view === undefined ? undefined : `${text} ${on} ${view}`;
  }
}

/** Interns the texts of views as numbers, because they are long and are requested often. */
class View {
  readonly #textOf: (state: State) => string | undefined;
  readonly #numbers = new Map<string | undefined, number | undefined>([[undefined, undefined]]);
  /** A one-entry cache: queries about one state arrive together. */
  #last: { readonly state: State; readonly number: number | undefined } | undefined;

  constructor(textOf: (state: State) => string | undefined) {
    this.#textOf = textOf;
  }

  /** Returns a number that is equal for states with the same view, or undefined if the view cannot be determined. */
  of(state: State): number | undefined {
    if (this.#last?.state !== state) {
      const text = this.#textOf(state);
      if (!this.#numbers.has(text)) this.#numbers.set(text, this.#numbers.size);
      this.#last = { state, number: this.#numbers.get(text) };
    }
    return this.#last.number;
  }
}
