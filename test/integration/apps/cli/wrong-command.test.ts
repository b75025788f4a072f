/** Tests the hints for input that belongs to another command or another language. */
import { expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

it.each([
  ["simulate examples/lock/lock.spec", 151, "`check examples/lock/lock.spec --simulate`"],
  ["explore examples/lock/index.mjs", 150, "`compare` or `simulate`"],
  ["explore examples/lock", 151, "`compare` or `simulate`"],
  ["compare examples/async/payment.mjs", 151, "use the command `explore`"],
  ["examples/lock/index.mjs", 150, "`check compare examples/lock/index.mjs`"],
  ["examples/raft-names-only.jsonl", 150, "`check conform MODEL examples/raft-names-only.jsonl`"],
  ["code examples/lock --model examples/lock/lock.spec", 12, "check them with `compare`"],
  ["start.spec", 150, "Send initial messages from an action"],
])("%s", async (line, code, hint) => {
  const session = createSession(300);
  session.files.set("start.spec", "model M\nprocess P as p { durable x: Bool = False\n on start { x := True } }\n");
  expect(await session.run(line.split(" "))).toMatchObject({ code, text: expect.stringContaining(hint) });
});
