/**
 * The resource that the lock protects: a number, stored on a server that checks fencing tokens (Burrows, §2.4) and
 * never contacts the lock service.
 */
import type { Process, Step } from "lockstep";
import type { Storage } from "./model.ts";

export interface Access {
  readonly token: number;
  readonly application: string;
  /** The application's sequence number for this operation, starting at 1. Without one, every copy of a write applies. */
  readonly sequence: number | null;
  /** The value to write, or null for a read. */
  readonly value: number | null;
}

interface State {
  readonly highest: number;
  readonly value: number;
  /**
   * The sequence number of each application's last write. An application that misses a reply retries, possibly with a
   * new token.
   */
  readonly sessions: { readonly [application: string]: number };
}

type Names = Omit<Storage, "inputs"> & { readonly inputs: Storage["inputs"] & Access };

interface Own {
  readonly state: State;
  readonly disk: State;
  readonly sends: { readonly to: string; readonly token: number } & (
    | { readonly type: "lost" }
    | { readonly type: "read" | "written"; readonly sequence: number | null; readonly value: number }
  );
}

export const storage: Process<Names, Own> = {
  recover: (disk) => ({ highest: 0, value: 0, sessions: {}, ...disk }),

  step(before, input, { parameters }): Step<Names, Own> | undefined {
    if (input.type !== "Access") return undefined;
    const { token, application: to, sequence, value } = input;
    if (parameters.Fencing && token < before.highest) return { send: { type: "lost", to, token } };
    const last = Object.hasOwn(before.sessions, to) ? before.sessions[to]! : 0;
    const isNew = value !== null && (sequence ?? Infinity) > last;
    // A read also raises the fence, so that an earlier holder cannot change the value after it was read.
    const store = { highest: token, ...(isNew && { value, sessions: { ...before.sessions, [to]: sequence ?? last } }) };
    const state = { ...before, ...store };
    const send = { type: value === null ? "read" : "written", to, token, sequence, value: state.value } as const;
    return isNew || token !== before.highest ? { state, store, send } : { send };
  },
};
