// Checks a real beanstalkd against jobs.spec. The model's `fault restart` kills the server, and starts it again.
import { server } from "lockstep";
import { clientOf } from "./client.mjs";

const statuses = { ready: "Ready", reserved: "Reserved", buried: "Buried" };

/** Returns whether a reply is a success or a refusal. Any other reply fails the check. */
function isSuccess({ word }, success, refusal = "NOT_FOUND") {
  if (word !== success && word !== refusal) throw new Error(`expected ${success} or ${refusal}, but got ${word}`);
  return word === success;
}

export default {
  model: new URL("jobs.spec", import.meta.url),
  runs: { Jobs: 5, Workers: 3 },
  system: {
    // -F skips fsync, which only a power failure would need.
    ...server("beanstalkd -l 127.0.0.1 -p $PORT -b $FOLDER -s 262144 -F", {
      connect: clientOf,
      // `ids` has the server's id for each job of the model. It never assigns 0.
      setup: (queue, { Jobs }) => ({ queue, ids: new Map(Array.from({ length: Jobs }, (_, index) => [index + 1, 0])) }),
    }),
    actions: {
      async put({ queue, ids }, { job }) {
        const body = String(job);
        // Priority 0, no delay, and an hour until a reservation expires.
        const reply = await queue.client.send("admin", `put 0 0 3600 ${body.length}\r\n${body}`);
        // Once a start has dropped the log of a deleted job, a later start may give its id to a new one.
        for (const [other, id] of ids) if (id === reply.value) ids.set(other, 0);
        ids.set(job, reply.value);
        return reply.word === "INSERTED";
      },
      async reserve({ queue }, { worker }) {
        const reply = await queue.client.send(worker, "reserve-with-timeout 0");
        return isSuccess(reply, "RESERVED", "TIMED_OUT") ? Number(reply.body) : null;
      },
      release: async ({ queue, ids }, { worker, job }) =>
        isSuccess(await queue.client.send(worker, `release ${ids.get(job)} 0 0`), "RELEASED"),
      bury: async ({ queue, ids }, { worker, job }) =>
        isSuccess(await queue.client.send(worker, `bury ${ids.get(job)} 0`), "BURIED"),
      delete: async ({ queue, ids }, { worker, job }) =>
        isSuccess(await queue.client.send(worker, `delete ${ids.get(job)}`), "DELETED"),
      async kick({ queue }) {
        const reply = await queue.client.send("admin", "kick 1");
        return isSuccess(reply, "KICKED") && Number(reply.value) > 0;
      },
    },
    async shows({ queue, ids }) {
      const status = {};
      for (const [job, id] of ids) {
        const reply = await queue.client.send("admin", `stats-job ${id}`);
        status[job] = isSuccess(reply, "OK") ? statuses[/^state: (\w+)/m.exec(reply.body)[1]] : "Absent";
      }
      return { status };
    },
    uncompared: ["owner", "created", "buried", "shuffled"],
    answers: ["given", "accepted"],
    // A second `put` would create another job, which the model has no name for.
    assumeValid: ["put"],
    // Each worker has one connection, on which it sends one command at a time.
    overlap: false,
  },
};
