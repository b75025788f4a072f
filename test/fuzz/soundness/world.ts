/**
 * The generator's context: the declarations so far, and the scope of the code being generated. All names are fresh, so
 * none is shadowed.
 */
import type { Members, Shape } from "./shapes.ts";

export type Storage = "state" | "ghost" | "durable" | "volatile" | "shared";

export interface Field {
  readonly name: string;
  readonly shape: Shape;
  readonly storage: Storage;
}

export interface Kind {
  readonly members: Members;
  readonly alias: string;
  readonly fields: Field[];
  readonly timers: { readonly name: string; readonly most: number; readonly storage: Storage }[];
  readonly defines: Define[];
  /** The steps of this process type's tasks. */
  readonly steps: string[];
}

export interface Define {
  readonly name: string;
  readonly parameters: readonly Shape[];
  readonly result: Shape;
  /** Uses `old`, so it is valid only in steps. */
  readonly past: boolean;
}

export interface Procedure {
  readonly name: string;
  readonly owner: Kind | undefined;
  readonly parameters: readonly Shape[];
}

export interface Message {
  readonly name: string;
  readonly fields: readonly { readonly name: string; readonly shape: Shape }[];
  readonly from: readonly Kind[];
  readonly to: readonly Kind[];
  readonly network: Network;
}

export interface Network {
  readonly discipline: "unordered" | "fifo" | "set" | "synchronous";
  readonly overflow: "error" | "drop" | "block" | "bound";
  readonly capacity: number | undefined;
}

/** The declarations of the model being generated. */
export interface World {
  /** Whether the generator may occasionally write code that causes a model error. */
  readonly risky: boolean;
  /** The declared types, for use in fields, parameters and domains. */
  readonly types: Shape[];
  readonly kinds: Kind[];
  readonly state: Field[];
  /** Parameters. */
  readonly constants: Known[];
  readonly defines: Define[];
  readonly procedures: Procedure[];
  readonly messages: Message[];
  readonly faults: Set<string>;
  /** The number of the last round, with a synchronous network. */
  rounds: number | undefined;
  /** An estimate of the ways to run one round: the product of the choices of all processes. */
  roundChoices: number;
  /** Actions that formulas may refer to, as in `enabled(Node.act1)`. */
  readonly actions: { readonly owner: Kind | undefined; readonly name: string }[];
  /** The operation history and its client type. */
  history: { readonly name: string; readonly by: Kind } | undefined;
  /** Returns an unused name: `prefix1`, `prefix2`, … */
  fresh(prefix: string): string;
}

export function emptyWorld(risky: boolean): World {
  let last = 0;
  return {
    risky,
    types: [],
    kinds: [],
    state: [],
    constants: [],
    defines: [],
    procedures: [],
    messages: [],
    faults: new Set(),
    rounds: undefined,
    roundChoices: 1,
    actions: [],
    history: undefined,
    fresh: (prefix) => `${prefix}${++last}`,
  };
}

/** A typed expression that is readable in the current scope. */
export interface Known {
  readonly text: string;
  readonly shape: Shape;
  /** Whether it is a `var`. */
  readonly isMutable?: boolean;
}

/**
 * The context of the text being generated. Its mode is one of:
 * - code: reads own fields, global state and shared fields;
 * - property, ghost: read everything;
 * - step: a formula over two states;
 * - initial: an initializer.
 */
export interface Scope {
  readonly mode: "code" | "property" | "ghost" | "step" | "initial";
  readonly self?: Kind;
  /** Everything that is readable by name: locals, message fields, own fields and global state. */
  readonly known: readonly Known[];
  /** Inside `old`, which cannot be nested. */
  readonly past?: boolean;
  /** The nesting depth of map keys. */
  readonly keys?: number;
  /** In a handler: the possible process types of the sender, for `reply`. */
  readonly sender?: readonly Kind[];
  /** In a round: messages whose inbox may be read; only own fields may change. */
  readonly inboxes?: readonly Message[];
  /** In a task step: the valid `goto` targets. */
  readonly steps?: readonly string[];
  /** In a round: the message types already sent. Each may be sent to a receiver only once. */
  readonly once?: Set<string>;
  /** In a loop over unordered members, where statements must commute. */
  readonly commuting?: boolean;
  /** Whether `return` is allowed here. */
  readonly returns?: boolean;
}

export const withKnown = (scope: Scope, ...known: Known[]): Scope => ({ ...scope, known: [...scope.known, ...known] });

/** The scope of code in `self`, or of global code if `self` is undefined. */
export function codeOf(world: World, self: Kind | undefined): Scope {
  const own = self ? self.fields.filter(({ storage }) => storage !== "ghost") : [];
  const state = world.state.filter(({ storage }) => storage === "state");
  const known: Known[] = [...[...own, ...state].map(({ name, shape }) => ({ text: name, shape })), ...world.constants];
  if (self) known.push({ text: "self", shape: self.members });
  if (world.rounds !== undefined) known.push({ text: "round", shape: { kind: "int", low: 0, high: world.rounds } });
  return { mode: "code", self, known, returns: true };
}

/** The scope of formulas. */
export function formulaOf(world: World, mode: "property" | "step"): Scope {
  const known: Known[] = [...world.state.map(({ name, shape }) => ({ text: name, shape })), ...world.constants];
  if (world.rounds !== undefined) known.push({ text: "round", shape: { kind: "int", low: 0, high: world.rounds } });
  return { mode, known };
}

/** The same scope, extended for the value of a ghost assignment, which may read everything. */
export function ghostly(world: World, scope: Scope): Scope {
  const ghosts = [...world.state, ...(scope.self?.fields ?? [])].filter(({ storage }) => storage === "ghost");
  return { ...withKnown(scope, ...ghosts.map(({ name, shape }) => ({ text: name, shape }))), mode: "ghost" };
}
