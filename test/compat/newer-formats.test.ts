/**
 * Checks that a log in a newer format is rejected with the format's name. Other formats are tested with their readers.
 */
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

const operations = `{"operation":"invoke","client":"a","id":1,"call":{"kind":"write","value":1}}
{"operation":"ok","client":"a","id":1}
`;

function run(format: string, args: readonly string[]) {
  const session = createSession(200);
  session.files.set("m.spec", "model M\nstate x: Bool = False\nterminal when True\n");
  session.files.set("log.jsonl", `{"nodes":{"a":"a new layout"},"trace":"${format}"}\n${operations}`);
  return session.run(args);
}

it.each([
  ["conform", "m.spec", "log.jsonl"],
  ["history", "log.jsonl"],
  ["history", "log.jsonl", "--object", "register"],
])("%s %s refuses a newer log", async (...args) => {
  const { code, text } = await run("lockstep/4", args);
  expect(text).toContain('this log has the format "lockstep/4"');
  expect(code).toBe(151);
});

it("history reads the same operations below a header of today's format", async () => {
  expect((await run("lockstep/1", ["history", "log.jsonl"])).code).toBe(0);
});
