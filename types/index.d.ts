export interface ModelOptions {
  /** Which model of the file, where it has several. */
  readonly model?: string;
  /** One of the model's `check`s; `default`, or the first. */
  readonly config?: string;
  /** Other values for parameters of the model, `Clients: 3`, and budgets of its faults, `"crash.total": 2`. */
  readonly set?: {
    readonly [parameter: string]: number | boolean | string;
  };
}
/** As on the command line, where `--max-states` is `maxStates`. */
export interface CheckOptions extends ModelOptions {
  /** These properties only; `deadlock` is one. */
  readonly only?: readonly string[];
  readonly maxStates?: number;
  /** The initial state has depth 1. */
  readonly maxDepth?: number;
  /** Seconds. */
  readonly maxTime?: number;
  /** Threads that search; all cores when absent. */
  readonly workers?: number;
  /** Whether states that differ only in the names of members are one; where it is sound and nothing is counted when absent. */
  readonly symmetry?: "off" | "auto";
  /** Stops the search: then the promise rejects with its reason. */
  readonly signal?: AbortSignal;
}
/** What became of one configuration of a model. The names are those of `check --json`. */
export interface CheckResult {
  readonly model: string;
  readonly config: string;
  /** `violated`: a property; `error`: the model itself does what it must not; `inconclusive`: a limit came first. */
  readonly verdict: "holds" | "violated" | "deadlock" | "error" | "assertion" | "inconclusive";
  /** The one that is violated. */
  readonly property?: string;
  readonly error?: Mistake;
  /** What ended the search before everything was explored: `states`, `depth`, `time`, `memory`, … */
  readonly limit?: string;
  /** The bounds for which the verdict holds: `Clients=2, crash ≤ 1`. */
  readonly within: string;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly seconds: number;
  readonly properties: readonly {
    readonly name: string;
    readonly kind: string;
    readonly verdict: "holds" | "violated" | "unreached" | "unknown" | "skipped";
  }[];
  /** The scenarios of the model. */
  readonly runs: readonly {
    readonly name: string;
    readonly passed: boolean;
    readonly message?: string;
  }[];
  /** What holds and says less than it seems to. */
  readonly warnings: readonly Mistake[];
  /** A shortest way to what is wrong. */
  readonly trace?: ModelTrace;
  /** Everything that was to be decided, with its verdict. */
  readonly checks: readonly CheckItem[];
  /** What is wrong, as the command line shows it. Empty exactly when the command line would exit with 0. */
  readonly card: string;
}
/**
 * Visits every state of a model, and says whether its properties hold. A violation is a result like others; mistakes in the
 * model reject, with the message of the command line and `diagnostics` as data.
 *
 * The model's file is looked for beside the file that calls this, then in the working folder.
 *
 *     const { verdict, card } = await check("lock.spec", { set: { Clients: 3 } });
 */
export declare function check(model: string | URL | ModelText, options?: CheckOptions): Promise<CheckResult>;
export interface WithChecks {
  /** What was asked, and the verdict of each item. It is not enumerable, so `toEqual` and `JSON.stringify` skip it. */
  readonly checks: readonly CheckItem[];
}
/** A model that can be walked through. Its states are plain data: they may be stored, compared and sent elsewhere. */
export interface LoadedModel {
  readonly name: string;
  readonly config: string;
  /** The initial states. */
  start(): readonly ModelState[];
  /** Everything that can happen in a state. Steps that a bound of the model cuts are left out. */
  steps(state: ModelState): readonly ModelStep[];
  /**
   * The states that an event can lead to. When there are none, `why` has the reasons, a line each: the guard that is false with
   * its values, or in what the nearest step differs. What the event does not tell may be anything.
   */
  explain(state: ModelState, event: ModelEvent): {
    readonly next: readonly ModelState[];
    readonly why: readonly string[];
  };
}
export interface LoadOptions extends ModelOptions {
  /** Ends it: `load` rejects, and `start`, `steps` and `explain` throw, with its reason. */
  readonly signal?: AbortSignal;
}
/**
 * Reads a model, so that a program can walk through its states. Rejects as `check` does when something is wrong with it.
 *
 *     const lock = await load("lock.spec");
 *     const [start] = lock.start();
 *     for (const { node, action, next } of lock.steps(start)) console.log(node, action, next.messages);
 */
export declare function load(model: string | URL | ModelText, options?: LoadOptions): Promise<LoadedModel>;
/**
 * Holds code against a model, in every state that the two can be in together. The code plays its processes, the model everything
 * else: the network, faults, and each kind of process that has no code. Rejects with the shortest way to what the model can't do.
 *
 * The model's file is looked for beside the file that calls this, in the folders above it, then in the working folder. Of a whole
 * protocol, `processes` and `options` replace what it says itself. The error has the way as `replay`, to be given as an option.
 * It also rejects if anything is undecided. The result and the error have the verdict of each item as `checks`.
 */
export declare function lockstep<Kinds = Loose>(of: string | URL | Model<Kinds> | Protocol<Kinds>, processes?: ProcessesOf<NoInfer<Kinds>>, options?: Options): Promise<Report & WithChecks>;
/** Something wrong in a model, or a warning. Lines and columns count from 1. */
export interface Mistake {
  /** `npx lockstep explain RULE` says more. */
  readonly rule: string;
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
  readonly endLine?: number;
  readonly endColumn?: number;
  readonly expected?: string;
  readonly found?: string;
  readonly hint?: string;
  /** Where the replacement is known. */
  readonly fix?: {
    readonly title: string;
    readonly edits: readonly Readonly<Record<"file" | "oldText" | "newText", string> & Record<"line" | "column" | "endLine" | "endColumn", number>>[];
  };
}
/** A model that lies in no file. `use` in it is relative to `file`, which messages call it by. */
export interface ModelText {
  readonly file: string;
  readonly text: string;
}
/**
 * A process whose code is a program in any language, which answers each line of JSON with one: `program("python3 server.py")`.
 *
 * It runs in the folder of the file that calls this. No shell sees the command: spaces separate its words, and quotes, of either
 * kind, keep a word together.
 */
export declare function program(command: string): Process;
export interface SimulateOptions extends Pick<Options, "config" | "set" | "signal" | "maxTime"> {
  /** How many runs: 100. */
  readonly seeds?: number;
  /** That of the first run: 1. */
  readonly seed?: number;
}
/** What was run, when every run has kept all rules. */
export interface SimulateResult {
  readonly runs: number;
  /** Calls of the code. */
  readonly steps: number;
  /** Of clients. */
  readonly operations: number;
  /** @deprecated Never set: if a history is undecided, the promise rejects. */
  readonly undecided?: number;
  /** Calls of clocks, random sources and timers. Absent if there were none. */
  readonly warnings?: readonly CodeWarning[];
}
/**
 * Runs all nodes and clients of a protocol in virtual time, with the faults that its model has, a seed for each run. Rejects with
 * the first run that breaks a rule, as short as it can be. `set` replaces parameters that the protocol has for its `runs`.
 * It also rejects if anything is undecided. The result and the error have the verdict of each item as `checks`.
 */
export declare function simulate(protocol: Protocol, options?: SimulateOptions): Promise<SimulateResult & WithChecks>;
/** A state as plain data: numbers, names, lists and objects, as in a log. */
export interface ModelState {
  /** Variables of the model itself, with what its faults have used up. */
  readonly variables: Variables;
  /** Variables of each process. */
  readonly nodes: {
    readonly [name: string]: Variables;
  };
  /** Messages in flight, each as often as it is there; those of a queue in their order. */
  readonly messages: readonly MessageView[];
}
/** One thing that can happen in a state, in the words of a log. */
export interface ModelStep {
  /** Whose step it is; nobody's when the network or time takes it. */
  readonly node?: string;
  /** `timeout`, `on Vote`, `crash`, `loss`, `tick`. */
  readonly action: string;
  readonly args: Variables;
  readonly msg: {
    readonly received?: MessageView;
    readonly lost?: MessageView;
    readonly duplicated?: MessageView;
    readonly sent: readonly MessageView[];
  };
  /** The state that it leads to. */
  readonly next: ModelState;
}
/** How a model behaves, from an initial state on. */
export interface ModelTrace {
  readonly start: ModelState;
  readonly steps: readonly ModelStep[];
  /** After the last step it is where it was after so many, and goes round for ever. */
  readonly loop?: number;
}
/** What a line of a log tells of an event, without its number and clocks. What is left out may be anything. */
export interface ModelEvent {
  readonly node: string;
  /** `timeout`, `on Vote`, `crash`; any step of the node without. */
  readonly action?: string;
  readonly args?: Variables;
  /** Variables afterwards. */
  readonly set?: Variables;
  readonly msg?: {
    readonly received?: MessageView;
    readonly sent?: readonly MessageView[];
  };
}
/** Without a request it only waits, or goes on listening. */
export interface Ask {
  readonly to?: string;
  readonly request?: {
    readonly type: string;
  };
  /** Milliseconds. */
  readonly within: number;
}
/** One call of `step`, or of `recover`, which has no input, with what came of it. */
export interface Call {
  readonly me: Me;
  readonly before?: Anything;
  readonly input?: Anything;
  readonly steps: readonly Step[];
  readonly after: Anything;
}
export interface Client {
  /** Another one after an operation whose result is unknown. */
  readonly name: string;
  /** Counts its operations under this name, from 1. */
  readonly operation: number;
  /** By kind. */
  readonly nodes: {
    readonly [kind: string]: readonly string[];
  };
  /** From 0 to 1. */
  readonly random: () => number;
}
export interface Effects {
  /** Messages and answers: one for each receiver, in their order. */
  readonly sent: readonly {
    readonly type: string;
    readonly to: string;
    readonly [field: string]: Anything;
  }[];
  /** For each write, what it replaces on the disk, and what it adds to lists there. */
  readonly written: readonly {
    readonly [field: string]: Anything;
  }[];
  /** `after` is null for one that is stopped. */
  readonly timers: readonly {
    readonly type: string;
    readonly after: number | string | readonly [from: number, to: number] | null;
    readonly [field: string]: Anything;
  }[];
}
export declare function effectsOf({ steps }: Pick<Call, "steps">): Effects;
export interface Goal {
  /**
   * What clients ask for meanwhile, one after the other, each again and again until it is answered; of everybody in turn, unless it
   * says whom: a node or a kind of process, `to`. With `once`, each of them is asked once, and nobody need answer.
   */
  readonly requests?: readonly {
    readonly type: string;
    readonly to?: string;
    readonly once?: boolean;
  }[];
  /** Whether a message is what the client waits for: `notLeader` may not be. Without this, all that is sent to no process is. */
  isAnswer?(message: Anything, request: Anything): boolean;
  /** Maximum number of steps in one fault-free run of the lock-step goal check (default 3,000). If it is reached, the goal is undecided. */
  readonly maxSteps?: number;
  /** What the nodes still lack. `shared`: the memory that they share, if there is any. */
  missing(states: ReadonlyMap<string, Anything>, shared?: Anything): string | undefined;
}
/** The names of a kind of process in its model. */
export interface Kind {
  readonly name: string;
  readonly state: object;
  readonly disk: object;
  readonly inputs: Typed & {
    readonly from: string;
  };
  readonly sends: Typed & {
    readonly to: Some<string>;
  };
  readonly actions: string;
  readonly nodes: object;
}
/** Who it is; the others of its kind; everybody, by kind; and with `also` its name in each kind. */
export interface Me<K extends Kind = Untyped> {
  readonly name: K["name"];
  readonly peers: readonly K["name"][];
  readonly nodes: K["nodes"];
  readonly names: NamesOf<K["nodes"]>;
  /** The model's, as they are set: numbers, truth values, and all others as they are written, `"Merge"`. */
  readonly parameters: {
    readonly [name: string]: Anything;
  };
}
export interface Model<Kinds = Loose> {
  readonly file: string | URL;
  /** Of the compiler alone: there is nothing here. */
  readonly kinds?: Kinds;
}
export interface Options {
  /** One of the model's `check`s; `default`, or the first. */
  readonly config?: string;
  /** Other values for parameters of the model, `Clients: 3`, and budgets of its faults, `"crash.total": 2`. */
  readonly set?: {
    readonly [parameter: string]: number | boolean | string;
  };
  /** What the n-th of the model's interchangeable values is in the code, from 1: `{ Value: (n) => command(n) }`. */
  readonly values?: {
    readonly [type: string]: (n: number) => unknown;
  };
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
/** What code has beside the model, or in its place. */
export interface Own {
  readonly state?: unknown;
  readonly disk?: object;
  readonly inputs?: Typed;
  readonly sends?: Typed & {
    readonly to: Some<string>;
  };
}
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
/** The code, by the name that the model has for the kind of process: `{ Server: server }`. */
export interface Processes {
  readonly [kind: string]: Playing;
}
/** One definition of a protocol: the default export of its folder, which every use takes. */
export interface Protocol<Kinds = Loose> extends Omit<Options, "replay" | "replayFormat" | "maxTime" | "signal"> {
  /** The file of the model, beside the definition or in a folder above it; or what `check types` has written of it. */
  readonly model: string | URL | Model<Kinds>;
  readonly processes: ProcessesOf<NoInfer<Kinds>>;
  /** What byzantine nodes run in simulated runs and clusters. Their `start` and `restart` have a `seed`, to choose lies by. */
  readonly liars?: ProcessesOf<NoInfer<Kinds>>;
  /** Of messages between nodes that hold more than the model's, by type: the fields that the model sees. They arrive whole. */
  readonly messages?: {
    readonly [type: string]: (fields: Anything) => object;
  };
  /** The fields of such a message when the model forges it in lock-step, with the help of those of a type that are in flight. */
  readonly forgery?: (message: Anything, overheard: (type: string) => readonly Anything[], liar: Me) => object;
  /** Bounds lock-step by the states of the honest nodes that are up. A step to the `"edge"` is the last that the model follows. */
  readonly within?: (states: ReadonlyMap<string, Anything>, parameters: Me["parameters"]) => boolean | "edge";
  /** Parameters of the model as simulated runs and clusters have them, which need not be small: `{ Servers: 3 }`. */
  readonly runs?: Options["set"];
  /**
   * What every step owes, by rule: why this one does not keep it. Finds what no model misses: an answer that nobody gets, a
   * timer that nobody starts, a needless write.
   */
  readonly contract?: {
    readonly [rule: string]: (call: Call) => string | undefined;
  };
  /** What it comes to when nothing fails any more. Finds code that waits for ever. */
  readonly goal?: Goal;
  /** What clients do in simulated runs and clusters. Finds what only long runs show. */
  readonly workload?: Workload;
  /** What clients see of it, as `check history --object` has it: `kv`, `stack.spec`. Finds histories that are not linearizable. */
  readonly object?: string | URL;
  /** Whether that is promised with these parameters of the model. If not, clients do the same, and simulated runs do not judge it. */
  readonly linearizable?: (parameters: Me["parameters"]) => boolean;
  /** Milliseconds, for timers whose `after` is a name. */
  readonly waits?: {
    readonly [name: string]: readonly [from: number, to: number];
  };
  /** Of a protocol that assumes synchrony: after so many milliseconds, no fault of a simulated run holds anything up. */
  readonly longestDelay?: number;
  /** Where the model has `fault drift`: in simulated runs, timers of a slow clock take longer by at most this part, as 0.1. */
  readonly clockDrift?: number;
  /** What steps owe in time. Finds elections that begin too early, retries that come too often. One for each run: it may remember. */
  readonly timing?: (now: () => number) => {
    readonly [rule: string]: (call: Call) => string | undefined;
  };
  /** What holds of all nodes together, and why not, in runs that are longer than the model's bounds. One for each run: it may remember. */
  readonly properties?: (parameters: Me["parameters"]) => {
    readonly [name: string]: (states: ReadonlyMap<string, Anything>) => string | undefined;
  };
  /** On the wire and on the disk; JSON without. */
  readonly encoding?: {
    encode(value: unknown): Uint8Array;
    decode(bytes: Uint8Array): unknown;
  };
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
/** By the type of its input, what the node does. An input without a rule changes nothing. */
export type Rules<K extends Kind = Untyped, O extends Own = object> = {
  readonly [T in InputOf<K, O>["type"]]?: (turn: Turn<K, O>, input: OfType<InputOf<K, O>, T>) => void;
};
/**
 * For long protocols: a `step` of one function for each rule of the paper, by the type of its input. Each is given a `Turn`, with a
 * function for each thing that a step does.
 */
export declare function rules<K extends Kind = Untyped, O extends Own = object>(table: Rules<K, O>): StepOf<K, O>;
/** One, or several in order. */
export type Some<T> = T | readonly T[];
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
/** What a step does, gathered in the order of the code. Its functions may be taken apart: `({ state, send }) => …`. */
export interface Turn<K extends Kind = Untyped, O extends Own = object> {
  /** The memory, with the changes so far. */
  readonly state: StateOf<K, O>;
  readonly me: Me<K>;
  /** Replaces these fields of the memory. */
  readonly update: (changes: Partial<StateOf<K, O>>) => void;
  /** Replaces these fields on the disk. What is written with no message in between is one write, whole or not at all. */
  readonly store: (fields: Partial<DiskOf<K, O>>) => void;
  /** Both: in the memory and on the disk. */
  readonly keep: (changes: Partial<DiskOf<K, O>>) => void;
  /** Adds to lists on the disk. */
  readonly append: (items: NonNullable<Step<K, O>["append"]>) => void;
  readonly send: (...messages: readonly SendOf<K, O>[]) => void;
  /** Timers: inputs that come to the node itself. */
  readonly later: (...timers: readonly LaterOf<InputOf<K, O>>[]) => void;
  /** Which action of the model this was, for logs. */
  readonly action: (name: K["actions"]) => void;
}
/**
 * How a client has one operation of the `object` done: it yields what it asks, and is given the answer, or nothing when none has
 * come in time. What it returns is the result; nothing: whether it has happened is unknown. Without an `object` there is one
 * operation, which is all that a client does. Who returns before it has asked anything passes the operation over.
 */
export type Workload = (operation: Anything, client: Client) => Generator<Ask, unknown, Anything>;
/** One thing that a run was asked to decide, and its verdict. */
export interface CheckItem {
  /** The group that the item belongs to: a configuration of a model, a log, a protocol. */
  readonly suite: string;
  /** The claim: `invariant Agreement`, `no deadlock`, `conforms to Raft`. */
  readonly name: string;
  /** A run passes only if each item is `holds` or `not requested`. */
  readonly verdict: "holds" | "violated" | "undecided" | "not requested" | "error";
  /** Why the verdict is not `holds`. */
  readonly reason?: string;
  /** The id of the rule, for `violated` and `error`. */
  readonly rule?: string;
  readonly file?: string;
  readonly line?: number;
}
/** Whether two pieces of data are equal. The order of fields does not count, nor does a field that is undefined. */
export declare function isSame(one: unknown, other: unknown): boolean;
/** A map that never changes. `set` and `delete` return another one, in logarithmic time. Keys are texts or numbers, in no order. */
export interface PersistentMap<Key, Item> extends Iterable<[Key, Item]> {
  readonly size: number;
  get(key: Key): Item | undefined;
  get<Otherwise>(key: Key, otherwise: Otherwise): Item | Otherwise;
  has(key: Key): boolean;
  set(key: Key, item: Item): PersistentMap<Key, Item>;
  delete(key: Key): PersistentMap<Key, Item>;
  keys(): IterableIterator<Key>;
  values(): IterableIterator<Item>;
  map<Other>(change: (item: Item, key: Key) => Other): PersistentMap<Key, Other>;
  filter(stays: (item: Item, key: Key) => boolean): PersistentMap<Key, Item>;
  some(holds: (item: Item, key: Key) => boolean): boolean;
  every(holds: (item: Item, key: Key) => boolean): boolean;
  findKey(holds: (item: Item, key: Key) => boolean): Key | undefined;
}
/** For the memory of a node. Its disk and its messages take the entries: `[...map]`. */
export declare const persistentMap: <Key, Item>(entries?: Iterable<readonly [Key, Item]>) => PersistentMap<Key, Item>;
/** Kinds of processes that nobody has written down. */
interface Loose {
  readonly [kind: string]: Kind;
}
/** The code, by the name that the model has for the kind of process. */
type ProcessesOf<Kinds> = string extends keyof Kinds ? Processes : {
  readonly [N in keyof Kinds]?: Kinds[N] extends Kind ? Plays<Kinds[N]> : never;
};
/** Something that the code under test does and a pure function would not. */
interface CodeWarning {
  /** A whole sentence, which includes the location. */
  readonly message: string;
  /** The function that was called, such as `Math.random`, or the variable that was changed. */
  readonly call: string;
  readonly file?: string;
  readonly line?: number;
}
type Variables = {
  readonly [variable: string]: Json;
};
/** A message as a trace shows it. */
interface MessageView {
  readonly message: string;
  readonly from: string;
  readonly to: string;
  readonly fields: {
    readonly [name: string]: Json;
  };
}
/** Data whose type nobody has written down. */
type Anything = ReturnType<typeof JSON.parse>;
interface Typed {
  readonly type: string;
}
/** A kind of process whose names nobody has written down. */
interface Untyped extends Kind {
  readonly name: Anything;
  readonly state: Anything;
  readonly disk: Anything;
  readonly inputs: Anything;
  readonly sends: Anything;
  readonly nodes: Anything;
}
type NamesOf<N> = {
  readonly [kind in keyof N]?: N[kind] extends readonly (infer M)[] ? M : Anything;
};
type Shown<K extends Kind, O extends Own> = [Missing<K, O>] extends [never] ? {
  readonly shows?: Shows<K, O>;
} : {
  readonly shows: Shows<K, O> & Required<Pick<Shows<K, O>, Missing<K, O>>>;
};
type DiskOf<K extends Kind, O extends Own> = O extends {
  readonly disk: infer D;
} ? D : All<K["disk"]>;
type StateOf<K extends Kind, O extends Own> = O extends {
  readonly state: infer S;
} ? S : All<K["state"]>;
type InputOf<K extends Kind, O extends Own> = Circumstances & (K["inputs"] | {
  readonly type: "start" | "restart";
  readonly from: string;
} | (O extends {
  readonly inputs: infer I extends Typed;
} ? From<I> : never));
/** Any `Process`, whatever its types. */
interface Playing {
  recover(disk: Anything, me: Anything): unknown;
  step(state: Anything, input: Anything, me: Anything): Some<object> | undefined;
  readonly also?: readonly string[];
  readonly inputs?: (me: Anything) => readonly object[];
  readonly detector?: (failed: Anything) => Typed;
  readonly uses?: readonly string[];
  readonly shows?: {
    readonly [variable: string]: ((state: Anything) => unknown) | undefined;
  };
}
/** Those of the inputs that have this type, which one of several may share. */
type OfType<I, T> = I extends {
  readonly type: infer N;
} ? (T extends N ? I & {
  readonly type: T;
} : never) : never;
/** What rules come to: the `step` of a `Process`. */
type StepOf<K extends Kind, O extends Own> = (state: StateOf<K, O>, input: InputOf<K, O>, me: Me<K>) => Some<Step<K, O>> | undefined;
type SendOf<K extends Kind, O extends Own> = K["sends"] | (O extends {
  readonly sends: infer S;
} ? S : never);
type LaterOf<I> = I extends Typed ? Omit<I, "from"> & {
  readonly after: number | string | readonly [from: number, to: number] | null;
} : never;
/** Code for a kind, which may have more inputs and another state. */
interface Plays<K extends Kind> {
  recover(disk: Anything, me: Anything): unknown;
  step(state: Anything, input: K["inputs"], me: Anything): Some<object> | undefined;
  readonly also?: readonly string[];
  readonly inputs?: (me: Anything) => readonly object[];
  readonly uses?: readonly string[];
  readonly shows?: {
    readonly [variable: string]: ((state: Anything) => unknown) | undefined;
  };
}
/**
 * The lines of a trace, as `docs/traces.md` describes them. A core makes events without `node`, `i` and clocks, because it
 * does not know what happened before; a runtime adds them. Each kind of line is known by one field that only it has:
 * `trace`, `action`, `fault`, `gap`, `operation`, `end`.
 */
type Json = null | boolean | number | string | readonly Json[] | {
  readonly [name: string]: Json;
};
/** A variable of the model that the code's state lacks has to be shown. */
type Missing<K extends Kind, O extends Own> = Exclude<keyof All<K["state"]>, keyof StateOf<K, O>>;
/** Where two kinds of one node have a variable of the same name, `"Acceptor.round"` says which is meant. */
type Shows<K extends Kind, O extends Own> = {
  readonly [V in keyof All<K["state"]> | `${string}.${string}`]?: (state: StateOf<K, O>) => unknown;
};
/** A node of several kinds has all of their variables. */
type All<U> = (U extends unknown ? (one: U) => void : never) extends (all: infer I) => void ? I : never;
interface Circumstances {
  /** With `also`: to which of the node's processes a message goes. */
  readonly to?: string;
  /** Memory that others may read and change, where the model has any: `{ r1: { vote: "Working" } }`. */
  readonly shared?: Anything;
}
type From<I> = I extends unknown ? I & {
  readonly from: string;
} : never;
export {};
