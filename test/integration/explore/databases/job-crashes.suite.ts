/** A crash of a worker on real job queues. The integration tier runs BullMQ, and the extended tier the slower ones. */
import { describe, expect, it } from "vitest";
import { explore } from "../../../../src/index.ts";
import type { Sample } from "../../../sample.ts";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

const { jobSystem } = await import(clientFile("jobs/systems.js"));
const systemOf = (queue: string, variant: string) =>
  jobSystem(queue, variant, { postgres: startPostgres, redis: startRedis });
const failureOf = (options: object) => explore(options as never).then(expect.unreachable, (error) => error);
const rowsIn = (report: string) => report.match(/^ {2}\d+ /gm)!.length;

export function jobCrashTests(sample: Sample): void {
  describe.each(sample.isExtended ? ["pgBoss", "graphileWorker"] : ["bullmq"])("%s", (queue) => {
    it("charges twice after a crash, in a short trace that can be replayed", async () => {
      const system = await systemOf(queue, "double charge");
      const { result: outcome, message, replay } = await failureOf(system);
      expect(outcome.counterexample.violation.kind).toBe("always");
      expect(message).toContain("idle steps");
      expect(rowsIn(message)).toBeLessThanOrEqual(35);
      expect((await failureOf({ ...system, replay })).result.counterexample.violation.kind).toBe("always");
    });

    it("loses a job between a commit and its enqueueing", async () => {
      const { violation, finalState } = (await failureOf(await systemOf(queue, "lost job"))).result.counterexample;
      expect(violation.kind).toBe("atUntil");
      expect(finalState.bank).toContain("charges: 0");
    });

    it("charges once with an outbox and an idempotent handler", async () => {
      const { verdict, statistics } = await explore(await systemOf(queue, "fixed"));
      expect(verdict).toBe("holds");
      expect(statistics.schedules).toBeGreaterThan(10);
    });
  });
}
