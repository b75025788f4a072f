/**
 * The adversary takes all model steps that the implementation does not: processes without code, the passing of time,
 * and network and node faults.
 */
import {
  equal,
  type ImmutableSet,
  type Machine,
  none,
  type State,
  type Step,
  type StepFilter,
  some,
  type Value,
} from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";
import type { AttemptCauses, Bound } from "./bound.ts";

/** A model state, with the steps that led to it since the implementation's last step. */
export interface Explained {
  readonly state: State;
  readonly steps: readonly Step[];
  /** The state before the implementation's step. Undefined if the node restarted with that step. */
  readonly origin?: State;
}

/** A node, which implements one or more model processes. */
export interface Actor {
  readonly name: string;
  readonly parts: readonly { readonly name: string; readonly kind: { readonly name: string } }[];
  /** The global variables that its code reads and writes. */
  readonly uses?: readonly string[];
  /** The variables of its processes that its code does not expose. */
  readonly uncompared?: readonly string[] | undefined;
  readonly readings?: { readonly clockVariables: readonly string[] };
  /** Returns an error message if the node's value for a compared variable is not of the variable's type. */
  conversionErrorAt?(memory: unknown, at: number): string | undefined;
}

/** A node fault. The model applies it to each of the node's processes. */
type NodeFault = "crash" | "restart" | "pause" | "resume";

/** A source of adversary steps: an action that belongs to no implemented process, or a node's pauses and resumptions. */
export type MoveSource = Pick<StepFilter, "action" | "self" | "envelope"> | { readonly node: Actor };

export class Adversary {
  /** The sources of all steps, in search order. */
  readonly sources: readonly MoveSource[];
  readonly #machine: Machine;
  readonly #nodes: readonly Actor[];
  readonly #causes: AttemptCauses;

  /** `nodes` are the implemented nodes. */
  constructor(machine: Machine, nodes: readonly Actor[], causes: AttemptCauses) {
    const kinds = new Set(nodes.flatMap(({ parts }) => parts.map(({ kind }) => kind.name)));
    this.#machine = machine;
    this.#nodes = nodes;
    this.#causes = causes;
    const { actions } = machine.model;
    const own = actions.filter(({ process, kind }) => kind !== "round" && (!process || !kinds.has(process.name)));
    this.sources = [
      ...own.flatMap((action) => action.process?.members.map((self) => ({ action, self })) ?? [{ action }]),
      ...(actions.some(({ kind }) => kind === "pause") ? nodes.map((node) => ({ node })) : []),
    ];
  }

  /**
   * Returns the adversary's steps from these states: all of them, or those of one source. `cuts` has the bound of each
   * step that one prevented.
   */
  moves(
    states: readonly State[],
    only?: MoveSource,
  ): { readonly found: readonly Explained[]; readonly cuts: readonly Bound[] } {
    const found: Explained[] = [];
    const cuts: Bound[] = [];
    for (const state of states)
      for (const source of only ? [only] : this.sources) {
        if ("node" in source) {
          for (const fault of ["pause", "resume"] as const)
            found.push(...this.applyFault({ state, steps: [] }, source.node, fault));
          continue;
        }
        const attempt = this.#machine.take(state, source);
        cuts.push(...this.#causes.ofAttempt(attempt, source.action));
        const steps = attempt.steps.filter((step) => !this.#nodes.some((node) => this.#splitsNode(state, step, node)));
        found.push(...steps.map((step) => ({ state: step.target, steps: [step] })));
      }
    return { found, cuts };
  }

  /** Applies a fault to all processes of a node in turn, as one step. */
  applyFault(explained: Explained, { parts }: Actor, fault: NodeFault): readonly Explained[] {
    return parts.reduce<readonly Explained[]>(
      (all, { name: self, kind }) =>
        all.flatMap(({ state, steps }) =>
          this.actionsOf(kind, fault).flatMap((action) =>
            this.#machine
              .take(state, { action, self })
              .steps.map((step) => ({ state: step.target, steps: [...steps, step] })),
          ),
        ),
      [explained],
    );
  }

  /** Whether the fault is enabled, regardless of its outcome. */
  isFaultEnabled(state: State, { parts }: Actor, fault: NodeFault): boolean {
    return parts.every(({ name, kind }) =>
      this.actionsOf(kind, fault).some(({ conditions }) =>
        conditions.every(({ condition }) => this.#machine.value(condition, state, undefined, undefined, name)),
      ),
    );
  }

  /** Whether a node is Byzantine. If so, all of its processes are. */
  isByzantine = (state: State, { parts }: Actor): boolean => this.#byzantineParts(state, parts).length > 0;

  /** Whether the state is consistent with the nodes: no node is Byzantine in only some of its processes. */
  isConsistentWithNodes = (state: State): boolean =>
    this.#nodes.every(({ parts }) => [0, parts.length].includes(this.#byzantineParts(state, parts).length));

  #byzantineParts(state: State, parts: Actor["parts"]): Actor["parts"] {
    const { byzantine } = this.#machine.model;
    const byzantineSet = byzantine && (state.get(byzantine.variable) as ImmutableSet<Value>);
    return byzantineSet ? parts.filter(({ name }) => byzantineSet.has(name)) : [];
  }

  actionsOf = (kind: { readonly name: string }, what: Action["kind"]): readonly Action[] =>
    this.#machine.model.actions.filter((action) => action.process?.name === kind.name && action.kind === what);

  /** Whether a fault would split a node. Its processes share one clock and do not communicate over the network. */
  #splitsNode(state: State, { label: { action, parameters } }: Step, { parts }: Actor): boolean {
    if (action.kind === "disconnect")
      return parts.filter(({ name }) => (parameters[0]!.value as ImmutableSet<Value>).has(name)).length === 2;
    if (parts.length < 2 || (action.kind !== "partition" && action.kind !== "drift")) return false;
    const fault = this.#machine.model.faults.find(({ kind }) => kind === action.kind);
    const concerned = parts.filter(
      (part) =>
        fault?.of.includes(part.kind.name) && (action.kind === "partition" || this.#hasRunningTimer(state, part)),
    );
    return parameters.some(({ value }) => {
      const inside = concerned.filter(({ name }) => (value as ImmutableSet<Value>).has(name));
      return inside.length > 0 && inside.length < concerned.length;
    });
  }

  #hasRunningTimer(state: State, { name, kind }: Actor["parts"][number]): boolean {
    const timers = this.#machine.model.variables.filter(
      ({ role, process }) => role === "timer" && process?.name === kind.name,
    );
    return timers.some((timer) => ![none, some(0)].some((stopped) => equal(state.get(timer, name), stopped)));
  }
}
