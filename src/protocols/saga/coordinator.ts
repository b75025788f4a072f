/**
 * The saga execution component (§4) for one saga. It runs T1 … Tn in order. If a transaction is refused, the client
 * cancels or the deadline passes, it runs the compensations Cj … C1. The next action is derived from the log, so lost
 * messages and crashes are handled in the same way.
 */
import type { NodeContext, Process, Step } from "lockstep";
import { type Entry, type Progress, replay } from "./log.ts";
import type { Coordinator } from "./model.ts";

interface Own {
  readonly disk: { readonly log: readonly Entry[] };
  readonly inputs: { readonly type: "beginSaga" | "status" | "deadline" };
  readonly sends: { readonly type: "status"; readonly to: string; readonly status: Progress["status"] };
}

const retry = { type: "retry", after: "retry" } as const;
const deadline = { type: "deadline", after: "deadline" } as const;

export const coordinator: Process<Coordinator, Own> = {
  recover: ({ log = [] }) => replay(log),

  step(state, { type, from }, me) {
    const { status, begun: step } = state;
    const isRunning = status === "Running";
    // Responses to earlier steps may arrive late or be duplicated.
    const isAwaited = from === me.nodes.Service[step - 1];
    const log = (...entries: readonly Entry[]) => carryOut(state, entries, me);
    switch (type) {
      // §2: a repeated request does not start the saga again.
      case "beginSaga":
        return isRunning && step === 0 ? { ...log(), later: [retry, deadline] } : undefined;

      case "Executed":
        return isRunning && isAwaited ? log({ command: "end-transaction", step }) : undefined;

      // §4: an aborted transaction leaves nothing to compensate.
      case "Refuse":
        return isRunning && isAwaited
          ? log({ command: "abort-transaction", step }, { command: "abort-saga" })
          : undefined;

      // §2: the transaction in progress may or may not have committed, so it is compensated too.
      case "abortSaga":
      case "deadline":
        return isRunning ? log({ command: "abort-saga" }) : undefined;

      case "Undone":
        return isAwaited ? log({ command: "end-compensation", step }) : undefined;

      // §6: a compensation is retried until it succeeds.
      case "retry":
        return request(state, me);

      // §5: each begin-transaction is a save-point, so a crash does not require backward recovery.
      case "restart":
        return isPending(state) ? { later: [retry, deadline] } : undefined;

      case "status":
        return { send: { type: "status", to: from, status } };
    }
  },
};

/** Logs the given events together with the entries that follow from them, and then sends the next request. */
function carryOut(before: Progress, happened: readonly Entry[], me: NodeContext<Coordinator>): Step<Coordinator, Own> {
  const log = [...happened, ...sequel(replay(happened, before), me.nodes.Service.length)];
  const state = replay(log, before);
  return { state, append: { log }, ...request(state, me) };
}

/** §1: a saga ends after Tn, or after C1. */
function sequel({ status, begun }: Progress, steps: number): readonly Entry[] {
  if (status === "Compensating") return begun === 0 ? [{ command: "end-saga" }] : [];
  return [begun === steps ? { command: "end-saga" } : { command: "begin-transaction", step: begun + 1 }];
}

const isPending = ({ status, begun }: Progress): boolean => begun > 0 && status !== "Committed";

/** Requests Ti while the saga is running, and Ci while it is compensating. */
function request(state: Progress, { nodes }: NodeContext<Coordinator>): Step<Coordinator, Own> | undefined {
  if (!isPending(state)) return undefined;
  const type = state.status === "Running" ? "Execute" : "Compensate";
  return { send: { type, to: nodes.Service[state.begun - 1]! }, later: retry };
}
