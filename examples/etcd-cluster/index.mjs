// Checks three real etcd members against register.spec, while they are paused and killed.
import { randomUUID } from "node:crypto";
import { server } from "lockstep";
import { awaitLeader, awaitMember, commandOf, env, names, send, Unavailable } from "./cluster.mjs";

export const definitionOf = ({ serializable }) => ({
  model: new URL("register.spec", import.meta.url),
  // Only `simulate` has faults, because the tours of `compare` would wait for hundreds of elections.
  runs: { Values: 9, Faults: 1 },
  system: {
    ...server(commandOf, {
      members: names,
      env,
      connect: awaitMember,
      // The runs share the cluster. Each has its own key, which a late write of an earlier run cannot reach.
      shared: true,
      setup: ({ members }) => awaitLeader(members).then(() => ({ members, key: btoa(randomUUID()) })),
    }),
    actions: {
      async read({ members, key }, { self }) {
        const { kvs } = await send(members[self], "kv/range", { key, serializable });
        return kvs ? Number(atob(kvs[0].value)) : 0;
      },
      write: ({ members, key }, { self, next }) => send(members[self], "kv/put", { key, value: btoa(next) }),
      async swap({ members, key }, { self, expected, next }) {
        // The model's 0 is a key that does not exist yet.
        const test = expected === 0 ? { target: "VERSION", version: 0 } : { target: "VALUE", value: btoa(expected) };
        const request = { compare: [{ key, ...test }], success: [{ requestPut: { key, value: btoa(next) } }] };
        return (await send(members[self], "kv/txn", request)).succeeded === true;
      },
    },
    uncompared: ["value"],
    answers: ["seen", "swapped"],
    unknown: (error) => error instanceof Unavailable,
    randomCalls: 300,
    timeout: 30_000,
  },
});

export default definitionOf({ serializable: false });
