/**
 * Resumes finished searches of release a2a68938, each written by `check NAME.spec --disk NAME`. That release passed all
 * of them, because it counted every step behind a false `bound`, and every redelivery, against a deadlock.
 */
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { copyOfFixture, fixtures } from "./fixtures.ts";

const root = "a2a68938/checkpoint-deadlocks";
const resume = (name: string) =>
  createSession(200).run([`${fixtures}/${root}/${name}.spec`, "--disk", copyOfFixture(`${root}/${name}`), "--resume"]);

it.each(["bound", "redelivery"])(
  "starts %s again beside the old search, says so, and finds the deadlock",
  async (name) => {
    expect(await resume(name)).toMatchObject({
      code: 11,
      output: expect.stringMatching(/may be wrong.*started again/),
    });
  },
);

// This one was stopped with `--max-states 10`.
it("continues a search whose model has, in every state, an action that cannot block", async () => {
  const { code, output } = await resume("covered");
  expect([code, output]).toEqual([0, expect.stringMatching(/ 49 states.*resumed at \d+ states/s)]);
});

it.each([
  ["any state may be final", "terminal"],
  ["deadlock is not checked", "unchecked"],
  ["no body can block", "unblocked"],
])("keeps the result if %s", async (_why, name) => {
  expect(await resume(name)).toMatchObject({ code: 0, output: expect.stringMatching(/resumed at \d states/) });
});
