/** The changes that the steps and crashes of one node make to the calls that other nodes have made to it. */
import type { Interner } from "../../base/row-search/index.ts";
import type { NodeState } from "../runtime/index.ts";
import type { HttpFailures } from "./http-failures.ts";
import type { CallerEdit } from "./moves.ts";
import { answer, arriving, isServed, type NumberedAnswer, type PendingCall } from "./pending-calls.ts";

export interface EditSetting {
  readonly edits: Interner<CallerEdit>;
  /** What a caller gets when a call fails, or when the node that serves it crashes. HTTP requests have their own errors. */
  readonly failure: NumberedAnswer;
  readonly http: HttpFailures;
}

export class CallerEdits {
  readonly #node: number;
  readonly #setting: EditSetting;

  /** `node` is the index of the node that is called. */
  constructor(node: number, setting: EditSetting) {
    this.#node = node;
    this.#setting = setting;
  }

  /** A poll phase begins, which can see the calls that are on their way. */
  poll(): CallerEdit {
    const isOnItsWay = ({ target, phase }: PendingCall) =>
      target === this.#node && (phase === "sent" || phase === "closing");
    return this.#edit("poll", (calls) => calls.map((call) => (isOnItsWay(call) ? { ...call, isPolled: true } : call)));
  }

  accept(slot: number): CallerEdit {
    const isArriving = (call: PendingCall) => this.#serves(call) && call.slot === arriving;
    return this.#edit(`accept ${slot}`, (calls) =>
      calls.some(isArriving) ? calls.map((call) => (isArriving(call) ? { ...call, slot } : call)) : calls,
    );
  }

  reply(slot: number, given: NumberedAnswer): CallerEdit {
    const isAnswered = (call: PendingCall) => this.#serves(call) && call.slot === slot;
    return this.#edit(`reply ${slot} ${given.id}`, (calls) => answer(calls, isAnswered, given));
  }

  /** The calls that the node was serving fail. Undefined if a crash in this state affects no caller. */
  crash({ requests, hasListened }: NodeState): CallerEdit | undefined {
    if (requests.length === 0 && !hasListened) return undefined;
    const { http, failure } = this.#setting;
    return this.#edit(`crash ${hasListened}`, (calls) => {
      const closed = answer(calls, (call) => this.#serves(call) && call.request.isHttp === true, http.closed);
      return answer(hasListened ? http.interrupt(closed, this.#node) : closed, (call) => this.#serves(call), failure);
    });
  }

  #serves(call: PendingCall): boolean {
    return call.target === this.#node && isServed(call);
  }

  #edit(key: string, apply: CallerEdit["apply"]): CallerEdit {
    return this.#setting.edits.intern(`${this.#node} ${key}`, (id) => ({ id, apply }));
  }
}
