/**
 * What people write and read who hold their code against a model: the types of `import { lockstep } from "lockstep"`. The code
 * plays its processes; the model plays everything else: the network, faults, time, and each kind of process without code.
 */

/** The code of a kind of process. `K`: its names in the model; `O`: what the code has beside that (inputs, sends) or in its place (state, disk). */
export type Process<K extends Kind = Untyped, O extends Own = object> = Shown<K, O> & {
  /** The memory that a node begins with, from what is on its disk: `{}` at first. */
  recover(disk: Partial<DiskOf<K, O>>, me: Me<K>): StateOf<K, O>;
  /** What an input does: a message, a timer, a request, `start`, `restart`. Nothing: `undefined`. A list is carried out in its order. */
  step(state: StateOf<K, O>, input: InputOf<K, O>, me: Me<K>): Some<Step<K, O>> | undefined;
  /** Kinds of which the n-th node is the n-th process, too: proposer, acceptor and learner in one. */
  readonly also?: readonly string[];
  /** What may come at any moment, in place of all actions of the model. */
  readonly inputs?: (me: Me<K>) => readonly InputOf<K, O>[];
  /** A failure detector: the input that tells it that another node has failed. The model's action of that name says when it may. */
  readonly detector?: (failed: Anything) => Typed;
  /** Variables of the whole model that all nodes have in common. The others are the model's own. */
  readonly uses?: readonly string[];
};

/** What a step does, in this order. A crash may come between any two of these lines, and between two messages. */
export interface Step<K extends Kind = Untyped, O extends Own = object> {
  /** The memory afterwards, all of it. */
  readonly state?: StateOf<K, O>;
  /** Fields of the disk that are replaced; the others stay. Synced, and whole or not at all, together with `append`. */
  readonly store?: Partial<DiskOf<K, O>>;
  /** What is added to lists on the disk. */
  readonly append?: {
    readonly [F in keyof DiskOf<K, O>]?: DiskOf<K, O>[F] extends readonly unknown[] ? DiskOf<K, O>[F] : never;
  };
  /** What is written to memory that others read: `{ r1: { vote: "Prepared" } }`, as the input has it under `shared`. */
  readonly share?: object;
  /** Messages, and answers: whoever is no process of the model is a client. */
  readonly send?: Some<SendOf<K, O>>;
  /** Timers: inputs that come to itself `after` milliseconds, a range of them, or a name in the protocol's `waits`; `null` stops one. */
  readonly later?: Some<LaterOf<InputOf<K, O>>>;
  /** Which actions of the model this was, for logs. Lock-step finds them without, and holds this against them. */
  readonly action?: Some<K["actions"]>;
}

/** Who it is; the others of its kind; everybody, by kind; and with `also` its name in each kind. */
export interface Me<K extends Kind = Untyped> {
  readonly name: K["name"];
  readonly peers: readonly K["name"][];
  readonly nodes: K["nodes"];
  readonly names: NamesOf<K["nodes"]>;
  /** The model's, as they are set: numbers, truth values, and all others as they are written, `"Merge"`. */
  readonly parameters: { readonly [name: string]: Anything };
}

export interface Options {
  /** One of the model's `check`s; `default`, or the first. */
  readonly config?: string;
  /** Other values for parameters of the model, `Clients: 3`, and budgets of its faults, `"crash.total": 2`. */
  readonly set?: { readonly [parameter: string]: number | boolean | string };
  /** What the n-th of the model's interchangeable values is in the code, from 1: `{ Value: (n) => command(n) }`. */
  readonly values?: { readonly [type: string]: (n: number) => unknown };
  /** Pairs of a state of the code and those of the model: 100,000. To reach them is inconclusive and rejects, too. */
  readonly pairs?: number;
  /** So many pairs are enough. */
  readonly partial?: boolean;
  /** This one way only, a text for each thing that happens: what `check lockstep --test-out` has written. */
  readonly replay?: readonly string[];
  /** The format of `replay`, as `--test-out` writes it. */
  readonly replayFormat?: string;
  /** Seconds. If the limit is reached, the result is inconclusive and the promise rejects. */
  readonly maxTime?: number;
  /** Ends the search: then the promise rejects with its reason. */
  readonly signal?: AbortSignal;
}

/** What was compared, when everything agreed. */
export interface Report {
  /** States of the code, each with those that the model can be in at the same time. */
  readonly pairs: number;
  /** Steps of the code that the model followed. */
  readonly steps: number;
  /** Steps that lead beyond the bounds of the model: what comes after them was not looked at. */
  readonly cut: number;
  /** Crashes between a write and a message that the model can't follow, because it has no `fault loss`. */
  readonly unsent: number;
  /** Actions of the model that the code never takes. */
  readonly never: readonly string[];
  /** Calls of clocks, random sources and timers that did not affect any result. Absent if there were none. */
  readonly warnings?: readonly CodeWarning[];
}

/** Something that the code under test does and a pure function would not. */
export interface CodeWarning {
  /** A whole sentence, which includes the location. */
  readonly message: string;
  /** The function that was called, such as `Math.random`, or the variable that was changed. */
  readonly call: string;
  readonly file?: string;
  readonly line?: number;
}

/** The names of a kind of process in its model. */
export interface Kind {
  readonly name: string;
  readonly state: object;
  readonly disk: object;
  readonly inputs: Typed & { readonly from: string };
  readonly sends: Typed & { readonly to: Some<string> };
  readonly actions: string;
  readonly nodes: object;
}

/** What code has beside the model, or in its place. */
export interface Own {
  readonly state?: unknown;
  readonly disk?: object;
  readonly inputs?: Typed;
  readonly sends?: Typed & { readonly to: Some<string> };
}

/** One, or several in order. */
export type Some<T> = T | readonly T[];

/** The code, by the name that the model has for the kind of process: `{ Server: server }`. */
export interface Processes {
  readonly [kind: string]: Playing;
}

interface Typed {
  readonly type: string;
}

/** Data whose type nobody has written down. */
export type Anything = ReturnType<typeof JSON.parse>;

/** A kind of process whose names nobody has written down. */
export interface Untyped extends Kind {
  readonly name: Anything;
  readonly state: Anything;
  readonly disk: Anything;
  readonly inputs: Anything;
  readonly sends: Anything;
  readonly nodes: Anything;
}

/** Any `Process`, whatever its types. */
interface Playing {
  recover(disk: Anything, me: Anything): unknown;
  step(state: Anything, input: Anything, me: Anything): Some<object> | undefined;
  readonly also?: readonly string[];
  readonly inputs?: (me: Anything) => readonly object[];
  readonly detector?: (failed: Anything) => Typed;
  readonly uses?: readonly string[];
  readonly shows?: { readonly [variable: string]: ((state: Anything) => unknown) | undefined };
}

type NamesOf<N> = { readonly [kind in keyof N]?: N[kind] extends readonly (infer M)[] ? M : Anything };

/** A node of several kinds has all of their variables. */
type All<U> = (U extends unknown ? (one: U) => void : never) extends (all: infer I) => void ? I : never;
export type StateOf<K extends Kind, O extends Own> = O extends { readonly state: infer S } ? S : All<K["state"]>;
export type DiskOf<K extends Kind, O extends Own> = O extends { readonly disk: infer D } ? D : All<K["disk"]>;
export type InputOf<K extends Kind, O extends Own> = Circumstances &
  (
    | K["inputs"]
    | { readonly type: "start" | "restart"; readonly from: string }
    | (O extends { readonly inputs: infer I extends Typed } ? From<I> : never)
  );
interface Circumstances {
  /** With `also`: to which of the node's processes a message goes. */
  readonly to?: string;
  /** Memory that others may read and change, where the model has any: `{ r1: { vote: "Working" } }`. */
  readonly shared?: Anything;
}
type From<I> = I extends unknown ? I & { readonly from: string } : never;
export type SendOf<K extends Kind, O extends Own> = K["sends"] | (O extends { readonly sends: infer S } ? S : never);
export type LaterOf<I> = I extends Typed
  ? Omit<I, "from"> & { readonly after: number | string | readonly [from: number, to: number] | null }
  : never;
/** A variable of the model that the code's state lacks has to be shown. */
type Missing<K extends Kind, O extends Own> = Exclude<keyof All<K["state"]>, keyof StateOf<K, O>>;
/** Where two kinds of one node have a variable of the same name, `"Acceptor.round"` says which is meant. */
type Shows<K extends Kind, O extends Own> = {
  readonly [V in keyof All<K["state"]> | `${string}.${string}`]?: (state: StateOf<K, O>) => unknown;
};
type Shown<K extends Kind, O extends Own> = [Missing<K, O>] extends [never]
  ? { readonly shows?: Shows<K, O> }
  : { readonly shows: Shows<K, O> & Required<Pick<Shows<K, O>, Missing<K, O>>> };
