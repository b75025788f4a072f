/** Runs examples/p-queue on the real class, and on subclasses with planted bugs. */
import { readFileSync } from "node:fs";
import { lockstep, type SystemDefinition, simulate } from "lockstep";
import PQueue, { type QueueAddOptions } from "p-queue";
import { expect, it } from "vitest";
import example from "../../../examples/p-queue/index.mjs";

const withClass = (Queue: new (options: { concurrency: number }) => PQueue): SystemDefinition => ({
  ...example,
  system: {
    ...example.system,
    start: ({ Concurrency }) => ({
      ...example.system.start({ Concurrency }),
      queue: new Queue({ concurrency: Number(Concurrency) }),
    }),
  },
});

it("passes, with its answers", async () => {
  expect((await lockstep(example)).system).toMatchObject({ answered: ["finish"], tours: { untried: 0 } });
});

it("passes walks at a larger size", { tags: "slow" }, async () => {
  expect(await simulate(example, { seeds: 10 })).toMatchObject({ runs: 10, neverTaken: [] });
});

it("fails if priorities are ignored, although the waiting jobs are not shown", async () => {
  class Unordered extends PQueue {
    override add<Result>(work: (options: object) => Result | PromiseLike<Result>): Promise<Result> {
      return super.add(work);
    }
  }
  await expect(lockstep(withClass(Unordered))).rejects.toThrow(/differs from the model.*\n +active +\{/s);
});

it("fails if a job's error is swallowed, which only the answer shows", async () => {
  class Swallowing extends PQueue {
    override add<Result>(
      work: (options: object) => Result | PromiseLike<Result>,
      options?: QueueAddOptions,
    ): Promise<Result> {
      return super.add(work, options).catch((error) => error.cause);
    }
  }
  await expect(lockstep(withClass(Swallowing))).rejects.toThrow(/wrong answer to finish\(\d, False\)/);
});

it("names the installed version in its README", () => {
  const { version } = JSON.parse(readFileSync("node_modules/p-queue/package.json", "utf8"));
  expect(readFileSync("examples/p-queue/README.md", "utf8")).toContain(`p-queue@${version}`);
});
