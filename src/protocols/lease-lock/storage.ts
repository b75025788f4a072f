/** What the lock protects: a number, at a server that checks tokens (Burrows, §2.4) and never asks the lock service. */
import type { Process, Step } from "lockstep";
import type { Storage } from "./model.ts";

export interface Access {
  readonly token: number;
  readonly application: string;
  /** Counts the application's operations, from 1. */
  readonly sequence: number;
  /** What is to be written. Without one it is a read. */
  readonly value: number | null;
}

interface State {
  readonly highest: number;
  readonly value: number;
  /** By application, its last write: who has missed the answer tries again, perhaps with another token. */
  readonly sessions: { readonly [application: string]: number };
}

type Names = Omit<Storage, "inputs"> & { readonly inputs: Storage["inputs"] & Access };

interface Own {
  readonly state: State;
  readonly disk: State;
  readonly sends: { readonly to: string; readonly token: number } & (
    | { readonly type: "lost" }
    | { readonly type: "read" | "written"; readonly sequence: number; readonly value: number }
  );
}

export const storage: Process<Names, Own> = {
  recover: (disk) => ({ highest: 0, value: 0, sessions: {}, ...disk }),

  step(before, input, { parameters }): Step<Names, Own> | undefined {
    if (input.type !== "Access") return undefined;
    const { token, application: to, sequence, value } = input;
    if (parameters.Fencing && token < before.highest) return { send: { type: "lost", to, token } };
    const isNew = value !== null && sequence > (before.sessions[to] ?? 0);
    // A read raises the fence, too: what it has read must not be changed by an earlier holder.
    const store = { highest: token, ...(isNew && { value, sessions: { ...before.sessions, [to]: sequence } }) };
    const state = { ...before, ...store };
    const send = { type: value === null ? "read" : "written", to, token, sequence, value: state.value } as const;
    return isNew || token !== before.highest ? { state, store, send } : { send };
  },
};
