/** Runs the smoke tests, which build the program and run each command once, with Node for Windows under Wine. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";

it("every command runs under Wine", async ({ signal }) => {
  const child = spawn(".ci/in-wine", ["npm exec --no -- vitest run test/smoke"], {
    signal,
    killSignal: "SIGKILL",
  });
  const [output, errors, [exit]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  expect(exit, output + errors).toBe(0);
  expect(output).toMatch(/Tests.*\d+ passed/);
});
