/**
 * Decides what a node's refusal means for a whole operation. A workload retries after a timeout, so the refusal of one
 * request does not show that an earlier one had no effect.
 */
import { isSame, type TypedData } from "../../protocol/runtime/index.ts";
import type { Refusal } from "../node/data-limit.ts";

/** A node's notice that a numbered request had no effect, because it was refused, or only answered. */
export interface NoEffectNotice {
  readonly attempt: number;
  readonly refusal?: Refusal | undefined;
}

/** Ends an operation or a command that a node has refused. */
export class RefusedError extends Error {
  /** Whether none of its requests had an effect. */
  readonly isDefinite: boolean;

  constructor(reason: string, isDefinite: boolean) {
    super(reason);
    this.isDefinite = isDefinite;
  }

  get lines(): readonly string[] {
    const effect = this.isDefinite ? "nothing was changed" : "its earlier requests may have taken effect";
    return [`refused by ${this.message}`, effect];
  }
}

export class Attempts {
  /** The requests of the current operation that have taken effect or still may, by number. */
  readonly #open = new Map<number, TypedData>();
  #refused: { readonly request: TypedData; readonly reason: string } | undefined;

  /** The refusal of the latest request, if there was one. */
  get error(): RefusedError | undefined {
    return this.#refused && new RefusedError(this.#refused.reason, this.#open.size === 0);
  }

  beginOperation(): void {
    this.#open.clear();
    this.#refused = undefined;
  }

  /** `attempt` must be unique in the whole shell, because concurrent commands can have the same client name. */
  noteSent(attempt: number, request: TypedData): void {
    this.#open.set(attempt, request);
    if (this.#refused && !isSame(this.#refused.request, request)) this.#refused = undefined;
  }

  /** Returns an error if the operation ends here. It goes on while another copy of the request may still be answered. */
  noteNoEffect(node: string, { attempt, refusal }: NoEffectNotice): RefusedError | undefined {
    const request = this.#open.get(attempt);
    this.#open.delete(attempt);
    if (!request || !refusal) return undefined;
    this.#refused = { request, reason: `${node}: ${refusal.reason}` };
    const hasCopy = [...this.#open.values()].some((other) => isSame(other, request));
    return refusal.isTemporary || hasCopy ? undefined : this.error;
  }
}
