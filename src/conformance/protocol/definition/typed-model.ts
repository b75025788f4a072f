/** A model whose names a compiler knows, as `check types` writes it: code for a process that it does not have does not compile. */
import type { Anything, Kind, Processes, Some } from "./process.ts";

export interface Model<Kinds = Loose> {
  readonly file: string | URL;
  /** Of the compiler alone: there is nothing here. */
  readonly kinds?: Kinds;
}

/** The code, by the name that the model has for the kind of process. */
export type ProcessesOf<Kinds> = string extends keyof Kinds
  ? Processes
  : { readonly [N in keyof Kinds]?: Kinds[N] extends Kind ? Plays<Kinds[N]> : never };

/** Kinds of processes that nobody has written down. */
export interface Loose {
  readonly [kind: string]: Kind;
}

/** Code for a kind, which may have more inputs and another state. */
interface Plays<K extends Kind> {
  recover(disk: Anything, me: Anything): unknown;
  step(state: Anything, input: K["inputs"], me: Anything): Some<object> | undefined;
  readonly also?: readonly string[];
  readonly inputs?: (me: Anything) => readonly object[];
  readonly uses?: readonly string[];
  readonly shows?: { readonly [variable: string]: ((state: Anything) => unknown) | undefined };
}
