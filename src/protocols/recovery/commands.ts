/** The commands that this protocol adds to `check cluster`. */
import type { Protocol } from "lockstep";
import type { Answer } from "./state.ts";

const timeout = 3000;

export const commands: Protocol["commands"] = {
  checkpoint: {
    usage: "checkpoint [REPLICA]",
    help: "write a checkpoint and truncate the log, on one replica or on all",
    *run([chosen], client) {
      const replicas = client.nodes.Replica!;
      if (chosen !== undefined && !replicas.includes(chosen))
        return client.reject(`\`${chosen}\` is not a replica`, `the replicas are ${replicas.join(", ")}`);
      const lines: string[] = [];
      let isAnswered = false;
      for (const to of chosen === undefined ? replicas : [chosen]) {
        let answer: Answer | undefined = yield { to, request: { type: "checkpoint" }, within: timeout };
        while (answer && (answer.type !== "checkpointed" || answer.replica !== to)) answer = yield { within: timeout };
        isAnswered ||= answer !== undefined;
        lines.push(answer ? `${to} has a checkpoint at record ${answer.position}` : `${to} did not answer`);
      }
      return isAnswered ? lines : undefined;
    },
  },
};
