/** An agent, which runs next to an instance of a service and keeps it registered. */
import { type Process, type Rules, rules } from "lockstep";

export interface AgentState {
  /** Counts the agent's registrations, so that the servers can recognize a late heartbeat. */
  readonly generation: number;
  readonly offered: string | null;
}

const agentRules: Rules = {
  /** Offers a service, or with null leaves. The answer only says that the agent has stored the request. */
  offer(turn, { from, service = null }) {
    if (service !== turn.state.offered) {
      turn.keep({ generation: turn.state.generation + 1, offered: service });
      turn.later({ type: "heartbeat", after: 0 });
    }
    turn.send({ type: "offering", to: from, generation: turn.state.generation, service });
  },

  /** Every server gets the heartbeat, so the agent need not know which one leads. */
  heartbeat({ state: { generation, offered }, me, send, later }) {
    if (generation === 0) return;
    send({ type: "Heartbeat", to: me.nodes.Server!, generation, service: offered });
    later({ type: "heartbeat", after: "heartbeat" });
  },

  restart: ({ later }) => later({ type: "heartbeat", after: 0 }),
};

export const agent: Process = {
  recover: ({ generation = 0, offered = null }): AgentState => ({ generation, offered }),
  step: rules(agentRules),
};
