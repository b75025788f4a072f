/** Checks that what each version of the format has added to the header of a recorded log still applies. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

it("reads a log in the format lockstep/2", async () => {
  const session = createSession(200);
  const files = ["counter.spec", "2.jsonl"];
  for (const name of files)
    session.files.set(name, readFileSync(`test/compat/fixtures/a7a83108/log-format/${name}`, "utf8"));
  const { code, text } = await session.run(["conform", ...files]);
  expect(code, text).toBe(0);
  expect(text).toContain("MaxCount");
  expect(text).not.toContain("guessed");
});

it.each([
  ["3.jsonl", 0],
  ["3-wrong.jsonl", 12],
])("reads the faults of each node in %s, in the format lockstep/3", async (log, exit) => {
  const files = ["lock.spec", log].map((name) => `test/compat/fixtures/next/log-format/${name}`);
  const { code, text } = await createSession(200).run(["conform", ...files]);
  expect(code, text).toBe(exit);
});
