// Checks a real beanstalkd against jobs.spec. The model's `fault restart` kills the server, and starts it again.
import { Server } from "./server.mjs";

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
    start: async ({ Jobs }) => ({
      server: await new Server().start(),
      // The server's id for each job of the model. It never assigns 0.
      ids: new Map(Array.from({ length: Jobs }, (_, index) => [index + 1, 0])),
    }),
    stop: ({ server }) => server.remove(),
    actions: {
      async put({ server, ids }, { job }) {
        const body = String(job);
        // Priority 0, no delay, and an hour until a reservation expires.
        const reply = await server.send("admin", `put 0 0 3600 ${body.length}\r\n${body}`);
        ids.set(job, reply.value);
        return reply.word === "INSERTED";
      },
      async reserve({ server }, { worker }) {
        const reply = await server.send(worker, "reserve-with-timeout 0");
        return isSuccess(reply, "RESERVED", "TIMED_OUT") ? Number(reply.body) : null;
      },
      release: async ({ server, ids }, { worker, job }) =>
        isSuccess(await server.send(worker, `release ${ids.get(job)} 0 0`), "RELEASED"),
      bury: async ({ server, ids }, { worker, job }) =>
        isSuccess(await server.send(worker, `bury ${ids.get(job)} 0`), "BURIED"),
      delete: async ({ server, ids }, { worker, job }) =>
        isSuccess(await server.send(worker, `delete ${ids.get(job)}`), "DELETED"),
      async kick({ server }) {
        const reply = await server.send("admin", "kick 1");
        return isSuccess(reply, "KICKED") && Number(reply.value) > 0;
      },
      async restart({ server }) {
        await server.kill();
        await server.start();
      },
    },
    async shows({ server, ids }) {
      const status = {};
      for (const [job, id] of ids) {
        const reply = await server.send("admin", `stats-job ${id}`);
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
