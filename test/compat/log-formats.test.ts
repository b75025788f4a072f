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
  ['"n2":false', 0],
  ['"n2":true', 12],
])("reads the faults of each node in the format lockstep/3: %s", async (declaration, exit) => {
  const session = createSession(200);
  const folder = "test/compat/fixtures/next/log-format";
  session.files.set("3.jsonl", readFileSync(`${folder}/3.jsonl`, "utf8").replace('"n2":false', declaration));
  const { code, text } = await session.run(["conform", `${folder}/lock.spec`, "3.jsonl"]);
  expect(code, text).toBe(exit);
});
