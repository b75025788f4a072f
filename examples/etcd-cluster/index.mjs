// Checks three real etcd members against register.spec, while they are paused and killed.
import { randomUUID } from "node:crypto";
import { Cluster, Unavailable } from "./cluster.mjs";

export const definitionOf = (cluster, { serializable }) => ({
  model: new URL("register.spec", import.meta.url),
  // Only `simulate` has faults, because the tours of `compare` would wait for hundreds of elections.
  runs: { Values: 9, Faults: 1 },
  system: {
    // The runs share the cluster. Each has its own key, which a late write of an earlier run cannot reach.
    async start() {
      await cluster.heal();
      return btoa(randomUUID());
    },
    actions: {
      async read(key, { self }) {
        const { kvs } = await cluster.send(self, "kv/range", { key, serializable });
        return kvs ? Number(atob(kvs[0].value)) : 0;
      },
      write: (key, { self, next }) => cluster.send(self, "kv/put", { key, value: btoa(next) }),
      async swap(key, { self, expected, next }) {
        // The model's 0 is a key that does not exist yet.
        const test = expected === 0 ? { target: "VERSION", version: 0 } : { target: "VALUE", value: btoa(expected) };
        const request = { compare: [{ key, ...test }], success: [{ requestPut: { key, value: btoa(next) } }] };
        return (await cluster.send(self, "kv/txn", request)).succeeded === true;
      },
      pause: (_, { self }) => cluster.pause(self),
      resume: (_, { self }) => cluster.resume(self),
      crash: (_, { self }) => cluster.kill(self),
      restart: (_, { self }) => cluster.restart(self),
    },
    uncompared: ["value"],
    answers: ["seen", "swapped"],
    unknown: (error) => error instanceof Unavailable,
    randomCalls: 300,
    timeout: 30_000,
  },
});

export default definitionOf(new Cluster(), { serializable: false });
