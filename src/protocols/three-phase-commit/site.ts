/**
 * A site, which stores accounts, votes on the transaction's writes, and follows the current leader. Skeen assumes a
 * reliable network and this one is lossy, so rounds are repeated and a duplicate request gets the same response.
 */
import type { Process, Step } from "lockstep";
import type { Answer, Request } from "./application.ts";
import { decide, nextRound, roundOf } from "./coordinator.ts";
import type { Site } from "./model.ts";
import { isDecided, leads, type Name, rankOf, type Self, type Stable, type State } from "./state.ts";

interface Own {
  readonly state: State;
  readonly disk: Stable;
  readonly inputs: Request | { readonly type: "repeat" };
  readonly sends: Answer;
}
type Transition = Step<Site, Own>;

const repeat = { type: "repeat", after: "repeat" } as const;

export const site: Process<Site, Own> = {
  recover: (disk, { nodes: { Site: sites } }) => ({
    phase: "Initial",
    coordinator: sites[0]!,
    recovering: false,
    redo: {},
    announces: false,
    ...disk,
    operational: sites,
    answers: [],
    workspace: {},
  }),

  detector: (failed) => ({ type: "notice", site: failed }),

  step(state, input, me) {
    const { phase, workspace } = state;
    const obeys = input.from === state.coordinator && !state.recovering;
    const isAsking = leads(state, me) && !isDecided(state);
    switch (input.type) {
      // The coordinator has no accounts and therefore no vote. Other sites accept no more writes after voting.
      case "write":
        if (phase !== "Initial" || rankOf(me.name, me) === 0) return { send: { type: "refused", to: input.from } };
        return {
          state: { ...state, workspace: { ...workspace, [input.account]: input.balance } },
          send: { type: "written", to: input.from },
        };

      case "outcome":
        return { send: { type: "outcome", to: input.from, phase, balances: phase === "Committed" ? state.redo : {} } };

      // q1 → w1
      case "begin":
        return phase === "Initial" && isAsking && rankOf(me.name, me) === 0
          ? lead(state, { ...state, phase: "Waiting" }, me)
          : undefined;

      // q → w, or q → a if an account would be overdrawn.
      case "Transaction": {
        const yes = Object.values(workspace).every((balance) => balance >= 0);
        const send = { type: "Vote", to: input.from, yes } as const;
        if (!obeys) return undefined;
        // A site that voted no still has its workspace and votes no again. One that has received the decision need not
        // respond.
        if (phase !== "Initial") return phase === "Waiting" || !yes ? { send } : undefined;
        return { ...move(state, yes ? { phase: "Waiting", redo: workspace } : { phase: "Aborted" }), send };
      }

      // w1 → a1 on the first no vote.
      case "Vote":
        if (!isAsking || phase !== "Waiting") return undefined;
        return input.yes ? count(state, input.from, me) : lead(state, decide(state, false), me);

      // w → p
      case "Prepare":
        if (!obeys || isDecided(state)) return undefined;
        return { ...move(state, { phase: "Prepared" }), send: { type: "Ack", to: input.from } };

      case "Ack":
      case "Aligned":
        return isAsking ? count(state, input.from, me) : undefined;

      // p → c, or → a. A backup finishes its own round instead, because it may be the only site that the failed sender
      // reached.
      case "Decision":
        if (isDecided(state) || isAsking) return undefined;
        return move(state, { phase: input.commit ? "Committed" : "Aborted", workspace: {} });

      // Termination, phase 1, which may also move a site back from p to w. Messages from earlier leaders are ignored
      // from now on.
      case "Align":
        if (state.recovering || rankOf(input.from, me) < rankOf(state.coordinator, me)) return undefined;
        return {
          ...move(state, { coordinator: input.from, phase: isDecided(state) ? phase : input.phase, answers: [] }),
          send: { type: "Aligned", to: input.from },
        };

      case "notice":
        return exclude(state, input.site, me);

      case "Recovered":
        return exclude(state, input.from, me);

      // Recovery: a site that has not voted must abort, since its workspace is lost. After voting, it must learn the
      // outcome from the others.
      case "restart":
        return {
          ...move(state, { recovering: true, phase: phase === "Initial" ? "Aborted" : phase }),
          send: { type: "Recovered", to: me.peers },
          later: repeat,
        };

      // Repeat `Recovered` too, because the other sites may have missed a brief failure and would keep waiting for this
      // site.
      case "repeat": {
        const recovered = state.recovering ? [{ type: "Recovered", to: me.peers } as const] : [];
        return { send: [...roundOf(state, me), ...recovered], later: repeat };
      }
    }
  },
};

const stable = ["phase", "coordinator", "recovering", "redo", "announces"] as const;

/** An atomic local state transition: a single write, before any message is sent. */
function move(state: State, changes: Partial<State>): Transition {
  const next = { ...state, ...changes };
  const changed = stable.filter((field) => next[field] !== state[field]).map((field) => [field, next[field]]);
  return changed.length > 0 ? { state: next, store: Object.fromEntries(changed) } : { state: next };
}

/** Starts a round, and any following rounds that have no site to wait for. */
function lead(state: State, first: State, me: Self): Transition {
  const rounds = [first];
  for (let next = nextRound(first, me); next; next = nextRound(next, me)) rounds.push(next);
  return { ...move(state, rounds.at(-1)!), send: rounds.flatMap((round) => roundOf(round, me)), later: repeat };
}

function proceed(state: State, me: Self): Transition {
  const next = nextRound(state, me);
  return next ? lead(state, next, me) : { state };
}

const count = (state: State, from: Name, me: Self): Transition =>
  proceed({ ...state, answers: me.peers.filter((peer) => peer === from || state.answers.includes(peer)) }, me);

/** Removes a failed site, which no longer participates and never leads. */
const exclude = (state: State, failed: Name, me: Self): Transition | undefined =>
  state.recovering
    ? undefined
    : proceed({ ...state, operational: state.operational.filter((one) => one !== failed) }, me);
