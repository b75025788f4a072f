/** Symbolic states, and the scope in which code is encoded. Both are immutable, because closures keep them. */
import type { Local, Message, Variable } from "../../language/ir/index.ts";
import type { Term } from "../logic/index.ts";
import { mapValues } from "./shapes.ts";
import { merge, type Value } from "./values.ts";

/** A variable of a process type is a map from its members. `networks.ts` describes the other slots. */
export type State = ReadonlyMap<Slot, Value>;
export type Slot = `variable ${number}` | `message ${number}` | "end of channels";

export const slotOf = (owner: Variable | Message): Slot =>
  "network" in owner ? `message ${owner.id}` : `variable ${owner.id}`;

export interface Frame {
  readonly state: State;
  /** The state before the step. */
  readonly old: State;
  readonly self?: Value;
  /** By id. */
  readonly locals: ReadonlyMap<number, Value>;
}

export const frameOf = (state: State, old = state): Frame => ({ state, old, locals: new Map() });

export const withLocal = (frame: Frame, { id }: Local, value: Value): Frame => ({
  ...frame,
  locals: new Map(frame.locals).set(id, value),
});

export const withSlot = (frame: Frame, slot: Slot, value: Value): Frame => ({
  ...frame,
  state: new Map(frame.state).set(slot, value),
});

/** The frame after two branches. `start` is the frame before them, whose locals are still in scope. */
export const mergeFrames = (condition: Term, a: Frame, b: Frame, start: Frame): Frame => ({
  ...start,
  state: mapValues(a.state, (value, slot) => merge(condition, value, b.state.get(slot)!)),
  locals: mapValues(start.locals, (_, id) => merge(condition, a.locals.get(id)!, b.locals.get(id)!)),
});
