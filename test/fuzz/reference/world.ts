/**
 * The generator's context: the declarations so far, and the scope of the code being generated. Names are never
 * shadowed.
 */
import type { Dice } from "../soundness/dice.ts";
import type { Env, Expr, Value } from "./state.ts";
import type { Sort, Type } from "./types.ts";

export type Storage = "state" | "shared" | "durable" | "volatile" | "ghost";

export interface Field {
  readonly name: string;
  readonly type: Type;
  readonly storage: Storage;
}

export interface Kind {
  readonly sort: Sort;
  readonly alias: string;
  readonly fields: Field[];
  readonly timers: { readonly name: string; readonly most: number; readonly storage: "durable" | "volatile" }[];
  readonly tasks: { readonly name: string; readonly steps: readonly string[]; readonly shared: boolean }[];
}

export interface Message {
  readonly name: string;
  readonly fields: { readonly [name: string]: Type };
  readonly from: readonly Kind[];
  readonly to: readonly Kind[];
  /** Index into the list of networks. */
  readonly network: number;
}

export interface Network {
  readonly discipline: "unordered" | "fifo" | "set" | "synchronous";
  readonly capacity: number | undefined;
  readonly each: boolean;
  readonly overflow: "error" | "drop" | "block" | "bound";
}

export type FaultKind =
  | "crash"
  | "restart"
  | "loss"
  | "duplication"
  | "disconnect"
  | "partition"
  | "pause"
  | "drift"
  | "byzantine";

export interface Fault {
  readonly kind: FaultKind;
  readonly of: readonly Kind[];
  readonly messages: readonly Message[];
  readonly atOnce: number | undefined;
  readonly total: number | undefined;
  readonly restarts: boolean;
  /** The Byzantine process, if it is fixed. */
  readonly who: string | undefined;
  /** The configuration sets the budgets, overriding different ones in the declaration. */
  readonly isSet: boolean;
}

export interface Attacker {
  readonly messages: readonly Message[];
  readonly secrets: readonly Type[];
  readonly hashes: readonly Type[];
  /** What it knows from the start: the names of a type and of one of its members. */
  readonly knows: readonly (readonly [string, string])[];
}

/** A typed expression that is readable in the current scope. */
export interface Known extends Expr {
  readonly type: Type;
}

/** A `define` declaration. */
export interface Define {
  readonly name: string;
  readonly owner: Kind | undefined;
  readonly parameters: readonly Type[];
  readonly result: Type;
  /** Whether it uses `old`. */
  readonly isPast: boolean;
  readonly of: (env: Env, given: readonly Value[]) => Value;
}

export interface Procedure {
  readonly name: string;
  readonly owner: Kind | undefined;
  readonly parameters: readonly Type[];
  readonly run: (env: Env, given: readonly Value[]) => readonly Env[];
}

/** An action that `enabled` can refer to. */
export interface Askable {
  /** Its name in formulas, such as `act1` or `Node.act2`. */
  readonly name: string;
  readonly short: string;
  readonly owner: Kind | undefined;
}

export interface World {
  readonly kinds: Kind[];
  readonly sorts: Sort[];
  readonly types: Type[];
  readonly state: Field[];
  readonly messages: Message[];
  readonly networks: Network[];
  readonly faults: Fault[];
  /** The built-in message of `fault disconnect`, if some process handles it. Code cannot send it. */
  notice?: Message;
  attacker?: Attacker;
  /** The type that `fresh` draws from. */
  pool?: Sort;
  readonly defines: Define[];
  readonly procedures: Procedure[];
  readonly actions: Askable[];
  readonly constants: Known[];
  /** Defines that hold parts of temporal formulas. */
  readonly abbreviations: { readonly owner: Kind | undefined; readonly text: string }[];
  /** The number of the last round. */
  rounds: number | undefined;
  /** A counter whose only purpose is to add states. */
  wide: { readonly name: string; readonly most: number } | undefined;
  /** An action has the name of an environment step, so the checker may reject the model as ambiguous. */
  isAmbiguous: boolean;
  /**
   * Whether some branch of the action completes, for the given member or for any. Assigned once the model is complete.
   */
  enabled: (name: string, self: string | undefined, env: Env) => boolean;
}

/** A part of the model that the shrinker can switch off. */
export interface Switch {
  on: boolean;
}

/** The context passed to every generator. */
export interface GenContext {
  readonly dice: Dice;
  readonly world: World;
  readonly switches: Switch[];
  /** Returns a fresh name. With an `owner`, it is unique only within that owner, so different owners reuse names. */
  readonly fresh: (prefix: string, owner?: string) => string;
  /** The model is for random walks, not exhaustive search, so its state space may be large. */
  readonly isLarge: boolean;
  /** The model has little data, and keeps one small network busy. */
  readonly isAboutNetworks: boolean;
  /** Overrides the generator of Boolean expressions. */
  readonly condition?: (scope: Scope) => Expr;
}

export interface Scope {
  /**
   * What is readable. code: own fields, global state and shared fields; formula: everything; step: also `old` values.
   */
  readonly mode: "code" | "formula" | "step";
  readonly self: Kind | undefined;
  readonly known: readonly Known[];
  /** In a handler: the possible process types of the sender. */
  readonly sender?: readonly Kind[];
  /** In a round: messages whose inbox may be read. */
  readonly inboxes?: readonly Message[];
  /** Whether a handshake may be sent here. */
  readonly offers?: boolean;
  /** Whether `return` is allowed here. */
  readonly returns?: boolean;
  readonly steps?: { readonly task: string; readonly names: readonly string[] };
}

/** `small` models are searched exhaustively. The others are for random walks. */
export type ModelStyle = "small" | "large" | "networks";

export function newGenContext(dice: Dice, style: ModelStyle = "small"): GenContext {
  const counts = new Map<string, number>();
  const fresh: GenContext["fresh"] = (prefix, owner) => {
    const key = owner ? `${owner} ${prefix}` : "";
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return `${prefix}${owner ? "0" : ""}${counts.get(key)}`;
  };
  const world: World = {
    kinds: [],
    sorts: [],
    types: [],
    state: [],
    messages: [],
    networks: [],
    faults: [],
    defines: [],
    procedures: [],
    actions: [],
    constants: [],
    abbreviations: [],
    rounds: undefined,
    wide: undefined,
    isAmbiguous: false,
    enabled: () => false,
  };
  return { dice, world, switches: [], fresh, isLarge: style !== "small", isAboutNetworks: style === "networks" };
}

export const withKnown = (scope: Scope, ...known: readonly Known[]): Scope => ({
  ...scope,
  known: [...scope.known, ...known],
});

/** A local variable. */
export const local = (name: string, type: Type): Known => ({
  text: name,
  type,
  of: ({ names }) => names[name] ?? null,
});

export const scopeOf = (gen: GenContext, mode: Scope["mode"], self?: Kind): Scope => ({
  mode,
  self,
  known: [
    ...gen.world.constants,
    ...(self ? [{ text: "self", type: memberOf(self), of: (env: Env) => env.self ?? null }] : []),
  ],
});

export const memberOf = ({ sort }: Kind): Type => ({ kind: "member", sort });

export const allMembers = (of: readonly Kind[]): readonly string[] => of.flatMap(({ sort }) => sort.members);

export const abbreviationsOf = ({ abbreviations }: World, kind?: Kind): readonly string[] =>
  abbreviations.filter(({ owner }) => owner === kind).map(({ text }) => text);

/** Creates a switchable part and registers it with the shrinker. */
export function piece<T extends Switch>(gen: GenContext, of: Omit<T, "on">): T {
  const made = { ...of, on: true } as T;
  gen.switches.push(made);
  return made;
}

export const hasFault = ({ faults }: World, kind: FaultKind): boolean => faults.some((fault) => fault.kind === kind);
