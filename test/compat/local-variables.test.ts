/**
 * Opens the files of a model with a `var`, for which release e7064343 added a scratch variable to the state. That release
 * wrote the trace with `--trace-out` and the folder with `--config all --disk data --max-states 1000`, and accepts the log.
 */
import { cpSync } from "node:fs";
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { newFolder } from "./fixtures.ts";

const fixtures = "test/compat/fixtures/e7064343/local-variables";

it("replays the trace", async () => {
  expect(await createSession(200).run(["--replay", `${fixtures}/tally.itf.json`])).toMatchObject({
    code: 0,
    text: expect.stringContaining("is still a counterexample"),
  });
});

it("accepts the log", async () => {
  expect((await createSession().run(["conform", `${fixtures}/tally.spec`, `${fixtures}/run.jsonl`])).code).toBe(0);
});

it("restarts the search of the checkpoint, and finds the counts of that release", async () => {
  const folder = newFolder();
  cpSync(`${fixtures}/data`, folder, { recursive: true });
  const { code, text } = await createSession(200).run([
    `${fixtures}/tally.spec`,
    "--config",
    "all",
    "--disk",
    folder,
    "--resume",
    "--verbose",
  ]);
  expect(text).toContain("3,003 states · ");
  expect(text).toContain("the search started again");
  expect(code).toBe(0);
});
