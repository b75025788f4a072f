/**
 * The coordinator collects votes, decides, and announces the decision. It commits once all managers are prepared, and
 * aborts if it times out first. Only a commit is written to disk (presumed abort: Mohan, Lindsay and Obermarck, TODS
 * 1986), because a coordinator that restarts with an empty disk cannot have sent Commit. If a decision is lost, the
 * managers ask for it again.
 */
import type { Process } from "lockstep";
import type { Answer } from "./application.ts";
import type { Coordinator } from "./model.ts";

interface Own {
  readonly inputs: { readonly type: "patience" | "outcome" };
  readonly sends: Answer;
}

export const coordinator: Process<Coordinator, Own> = {
  recover: ({ committed = false }) => ({ committed, decision: committed ? "Committed" : "Open", prepared: [] }),

  inputs: () => [{ type: "outcome", from: "application" }],

  step(state, input, { nodes: { ResourceManager: managers } }) {
    const isOpen = state.decision === "Open";
    switch (input.type) {
      case "start":
        return { later: { type: "patience", after: "patience" } };

      // §3.1: the coordinator may abort at any time before it commits. After a crash, it no longer knows which managers
      // are prepared.
      case "patience":
      case "restart":
        return isOpen ? { state: { ...state, decision: "Aborted" }, send: { type: "Abort", to: managers } } : undefined;

      case "Ready": {
        // A vote after the decision means that the manager has not received the decision.
        if (!isOpen) return { send: { type: state.committed ? "Commit" : "Abort", to: input.from } };
        const prepared = [...new Set([...state.prepared, input.from])].sort();
        if (prepared.length < managers.length) return { state: { ...state, prepared } };
        // §3.1: commit once every manager is prepared.
        return {
          state: { committed: true, decision: "Committed", prepared },
          store: { committed: true },
          send: { type: "Commit", to: managers },
        };
      }

      case "outcome":
        return { send: { type: "outcome", to: input.from, outcome: state.decision } };
    }
  },
};
