/** What a twin has declared so far, and what a piece of its text can mention. Nothing is ever shadowed. */
import type { Dice } from "../soundness/dice.ts";
import type { Expr, Place, Value } from "./state.ts";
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
  /** Its place among the networks. */
  readonly network: number;
}

export interface Network {
  readonly discipline: "unordered" | "fifo" | "set" | "synchronous";
  readonly capacity: number | undefined;
  readonly each: boolean;
  readonly overflow: "error" | "drop" | "block" | "bound";
}

export type FaultKind = "crash" | "restart" | "loss" | "duplication" | "partition" | "pause" | "drift" | "byzantine";

export interface Fault {
  readonly kind: FaultKind;
  readonly of: readonly Kind[];
  readonly messages: readonly Message[];
  readonly atOnce: number | undefined;
  readonly total: number | undefined;
  readonly restarts: boolean;
  /** The only byzantine process. */
  readonly who: string | undefined;
  /** The configuration gives its budgets, and the declaration others. */
  readonly isSet: boolean;
}

/** Something with a value that can be read by writing its text. */
export interface Known extends Expr {
  readonly type: Type;
}

/** A name for a value, with parameters. */
export interface Define {
  readonly name: string;
  readonly owner: Kind | undefined;
  readonly parameters: readonly Type[];
  readonly result: Type;
  /** It says `old`. */
  readonly isPast: boolean;
  readonly of: (place: Place, given: readonly Value[]) => Value;
}

export interface Procedure {
  readonly name: string;
  readonly owner: Kind | undefined;
  readonly parameters: readonly Type[];
  readonly run: (place: Place, given: readonly Value[]) => readonly Place[];
}

/** Whoever can be asked whether an action could be taken. */
export interface Askable {
  /** `act1`, `Node.act2`: how formulas name it. */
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
  readonly defines: Define[];
  readonly procedures: Procedure[];
  readonly actions: Askable[];
  readonly constants: Known[];
  /** Defines that are parts of formulas about behaviours. */
  readonly abbreviations: { readonly owner: Kind | undefined; readonly text: string }[];
  /** The number of the last round. */
  rounds: number | undefined;
  /** A counter that only makes more states. */
  wide: { readonly name: string; readonly most: number } | undefined;
  /** An action has the name of something that the environment does: which of them is meant need not be guessed. */
  isAmbiguous: boolean;
  /** Set when the twin is whole: whether some branch of the action completes in a state, for somebody or for one. */
  enabled: (name: string, self: string | undefined, place: Place) => boolean;
}

/** Something that can be left out to make a model smaller. */
export interface Switch {
  on: boolean;
}

/** What every generator is given. */
export interface Hand {
  readonly dice: Dice;
  readonly world: World;
  readonly switches: Switch[];
  /** A new name. With an `owner` it is new only there: other owners give the same name to other things. */
  readonly fresh: (prefix: string, owner?: string) => string;
  /** Nobody will visit all states, so there may be any number. */
  readonly isRoomy: boolean;
  /** Where conditions are not made of expressions. */
  readonly condition?: (scope: Scope) => Expr;
}

export interface Scope {
  /** code: own fields, state, shared fields of others; formula: everything; step: everything, now and before. */
  readonly mode: "code" | "formula" | "step";
  readonly self: Kind | undefined;
  readonly known: readonly Known[];
  /** In a handler: who sent the message. */
  readonly sender?: readonly Kind[];
  /** In a round: messages whose inbox may be read. */
  readonly inboxes?: readonly Message[];
  /** Whether a handshake may be sent here. */
  readonly offers?: boolean;
  /** Whether `return` ends something here. */
  readonly returns?: boolean;
  readonly steps?: { readonly task: string; readonly names: readonly string[] };
}

export function newHand(dice: Dice, isRoomy = false): Hand {
  const counts = new Map<string, number>();
  const fresh: Hand["fresh"] = (prefix, owner) => {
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
  return { dice, world, switches: [], fresh, isRoomy };
}

export const withKnown = (scope: Scope, ...known: readonly Known[]): Scope => ({
  ...scope,
  known: [...scope.known, ...known],
});

/** A name that is bound where the code runs. */
export const local = (name: string, type: Type): Known => ({
  text: name,
  type,
  of: ({ names }) => names[name] ?? null,
});

export const scopeOf = (hand: Hand, mode: Scope["mode"], self?: Kind): Scope => ({
  mode,
  self,
  known: [
    ...hand.world.constants,
    ...(self ? [{ text: "self", type: memberOf(self), of: (place: Place) => place.self ?? null }] : []),
  ],
});

export const memberOf = ({ sort }: Kind): Type => ({ kind: "member", sort });

export const everybody = (of: readonly Kind[]): readonly string[] => of.flatMap(({ sort }) => sort.members);

export const abbreviationsOf = ({ abbreviations }: World, kind?: Kind): readonly string[] =>
  abbreviations.filter(({ owner }) => owner === kind).map(({ text }) => text);

/** A switch that the shrinker knows about. */
export function piece<T extends Switch>(hand: Hand, of: Omit<T, "on">): T {
  const made = { ...of, on: true } as T;
  hand.switches.push(made);
  return made;
}

export const hasFault = ({ faults }: World, kind: FaultKind): boolean => faults.some((fault) => fault.kind === kind);
