/** The adversary, who plays whatever the code does not: processes without code, time, and what befalls the network and the nodes. */
import {
  equal,
  type ImmutableSet,
  type Machine,
  none,
  type State,
  type Step,
  some,
  type Value,
} from "../../../checker/interpreter/index.ts";
import type { Action } from "../../../language/ir/index.ts";

/** A state of the model, and the steps that led there since the code's last one. */
export interface Explained {
  readonly state: State;
  readonly steps: readonly Step[];
  /** Where it was before a step of the code; nowhere when the node has come back with it. */
  readonly origin?: State;
}

/** Who acts: a node, which is one process of the model or several. */
export interface Actor {
  readonly name: string;
  readonly parts: readonly { readonly name: string; readonly kind: { readonly name: string } }[];
  /** Variables of the whole model that its code reads and writes. */
  readonly uses?: readonly string[];
  /** What its memory has at the place of one of its variables, when that is no value of the type. */
  misreading?(memory: unknown, at: number): string | undefined;
}

/** What befalls a node, and the model does to each of its processes. */
type Misfortune = "crash" | "restart" | "pause" | "resume";

export class Adversary {
  private readonly machine: Machine;
  private readonly nodes: readonly Actor[];
  /** Steps of nobody whom the code plays. */
  private readonly actions: readonly Action[];

  /** `nodes`: whom the code plays. */
  constructor(machine: Machine, nodes: readonly Actor[]) {
    const kinds = new Set(nodes.flatMap(({ parts }) => parts.map(({ kind }) => kind.name)));
    this.machine = machine;
    this.nodes = nodes;
    this.actions = machine.model.actions.filter(
      ({ process, kind }) => kind !== "round" && (!process || !kinds.has(process.name)),
    );
  }

  /** All steps of its own from these states; `cut`: how many its bounds have kept it from. */
  moves(states: readonly State[]): { readonly found: readonly Explained[]; readonly cut: number } {
    const found: Explained[] = [];
    let cut = 0;
    for (const state of states) {
      for (const action of this.actions) {
        const attempt = this.machine.take(state, { action });
        cut += attempt.cut + attempt.refusals.filter(({ failure }) => failure).length;
        const steps = attempt.steps.filter((step) => !this.nodes.some((node) => this.tearsApart(state, step, node)));
        found.push(...steps.map((step) => ({ state: step.target, steps: [step] })));
      }
      for (const node of this.nodes)
        for (const fault of ["pause", "resume"] as const) found.push(...this.befall({ state, steps: [] }, node, fault));
    }
    return { found, cut };
  }

  /** It befalls all processes of a node, one after the other in one step. */
  befall(explained: Explained, { parts }: Actor, fault: Misfortune): readonly Explained[] {
    return parts.reduce<readonly Explained[]>(
      (all, { name: self, kind }) =>
        all.flatMap(({ state, steps }) =>
          this.actionsOf(kind, fault).flatMap((action) =>
            this.machine
              .take(state, { action, self })
              .steps.map((step) => ({ state: step.target, steps: [...steps, step] })),
          ),
        ),
      [explained],
    );
  }

  /** Whether it may happen now, whatever comes of it. */
  mayBefall(state: State, { parts }: Actor, fault: Misfortune): boolean {
    return parts.every(({ name, kind }) =>
      this.actionsOf(kind, fault).some(({ conditions }) =>
        conditions.every(({ condition }) => this.machine.value(condition, state, undefined, undefined, name)),
      ),
    );
  }

  /** Byzantine nodes are so in all of their processes. */
  isByzantine = (state: State, { parts }: Actor): boolean => this.byzantineParts(state, parts).length > 0;

  /** Whether it is possible for the nodes to be as the model has their processes: none is byzantine in some of them only. */
  isOfNodes = (state: State): boolean =>
    this.nodes.every(({ parts }) => [0, parts.length].includes(this.byzantineParts(state, parts).length));

  private byzantineParts(state: State, parts: Actor["parts"]): Actor["parts"] {
    const { byzantine } = this.machine.model;
    const liars = byzantine && (state.get(byzantine.variable) as ImmutableSet<Value>);
    return liars ? parts.filter(({ name }) => liars.has(name)) : [];
  }

  actionsOf = (kind: { readonly name: string }, what: Action["kind"]): readonly Action[] =>
    this.machine.model.actions.filter((action) => action.process?.name === kind.name && action.kind === what);

  /** Processes of one node are never cut off from each other, and have one clock. */
  private tearsApart(state: State, { label: { action, parameters } }: Step, { parts }: Actor): boolean {
    if (parts.length < 2 || (action.kind !== "partition" && action.kind !== "drift")) return false;
    const fault = this.machine.model.faults.find(({ kind }) => kind === action.kind);
    const concerned = parts.filter(
      (part) =>
        fault?.of.includes(part.kind.name) && (action.kind === "partition" || this.hasRunningTimer(state, part)),
    );
    const side = parameters[0]?.value as ImmutableSet<Value>;
    const inside = concerned.filter(({ name }) => side.has(name));
    return inside.length > 0 && inside.length < concerned.length;
  }

  private hasRunningTimer(state: State, { name, kind }: Actor["parts"][number]): boolean {
    const timers = this.machine.model.variables.filter(
      ({ role, process }) => role === "timer" && process?.name === kind.name,
    );
    return timers.some((timer) => ![none, some(0)].some((stopped) => equal(state.get(timer, name), stopped)));
  }
}
