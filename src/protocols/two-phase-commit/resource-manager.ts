/**
 * A resource manager prepares or aborts when the application asks it to. Once prepared, it waits for the decision and
 * asks for it periodically. Each vote is written to disk before it is sent.
 */
import type { Process } from "lockstep";
import type { Answer, Vote } from "./application.ts";
import type { ResourceManager } from "./model.ts";

interface Own {
  readonly inputs: { readonly type: "inquiry" | "outcome" };
  readonly sends: Answer;
}

const ready = { type: "Ready", to: "coordinator" } as const;
const inquiry = { type: "inquiry", after: "inquiry" } as const;

export const manager: Process<ResourceManager, Own> = {
  recover: ({ vote = "Working" }) => ({ vote }),

  inputs: () => (["prepare", "chooseToAbort", "outcome"] as const).map((type) => ({ type, from: "application" })),

  step({ vote }, { type, from }) {
    const isWorking = vote === "Working";
    const isDecided = vote === "Committed" || vote === "Aborted";
    const answer = (outcome: Vote) => ({ type: "outcome", to: from, outcome }) as const;
    switch (type) {
      // §3.1: once prepared, a manager can commit, and can no longer abort on its own.
      case "prepare":
        return isWorking
          ? { ...become("Prepared"), send: [ready, answer("Prepared")], later: inquiry }
          : { send: answer(vote) };

      // §3.1: until it is prepared, a manager may abort.
      case "chooseToAbort":
        return isWorking ? { ...become("Aborted"), send: answer("Aborted") } : { send: answer(vote) };

      // The vote or the decision may have been lost. Voting again makes the coordinator resend the decision.
      case "inquiry":
        return vote === "Prepared" ? { send: ready, later: inquiry } : undefined;

      // A manager that restarts prepared is in doubt.
      case "restart":
        return vote === "Prepared" ? { later: inquiry } : undefined;

      // A decision is final, even if a coordinator that has lost its disk announces another.
      case "Commit":
        return isDecided ? undefined : become("Committed");

      case "Abort":
        return isDecided ? undefined : become("Aborted");

      case "outcome":
        return { send: answer(vote) };
    }
  },
};

const become = (vote: Vote) => ({ state: { vote }, store: { vote } });
