/** A client of the store. It always uses the same session, and directs each operation to a random replica. */
import type { Workload } from "lockstep";
import type { Reply } from "./session.ts";

const maxTries = 60;

export const workload: Workload = function* ({ kind, ...fields }, { name, operation: number, nodes, random }) {
  if (kind !== "get" && kind !== "put") return undefined;
  const to = nodes.Session![Number(/\d+/.exec(name)) % nodes.Session!.length]!;
  const request = {
    type: kind,
    number,
    replica: nodes.Replica![Math.floor(random() * nodes.Replica!.length)],
    ...fields,
  };
  for (let tries = 0; tries < maxTries; tries++) {
    let reply: Reply | undefined = yield { to, request, within: 400 };
    for (; reply; reply = yield { within: 200 })
      if (reply.type === "done" && reply.number === number) return reply.result;
  }
  return undefined;
};
