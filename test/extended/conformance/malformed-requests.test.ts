/** Sends malformed requests to each bundled protocol as real processes, and then ordinary ones, also after a restart. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { malformedRequests, operationsOn, unstorable } from "../../integration/protocols/malformed-requests.ts";
import { systemOfBundled } from "../../integration/protocols/memory-cluster.ts";
import { runProgram } from "../../unit/conformance/cluster/run-program.ts";
import { subjects } from "../../unit/protocols/subjects.ts";

function lineOf({ to, message: { type, from, ...fields } }): string {
  const words = Object.entries(fields).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return [`${from}:`, type, ...words.map((word) => word.replaceAll(" ", "\\u0020")), to].join(" ");
}

it.each(Object.keys(subjects))("%s survives malformed requests as processes", async (name) => {
  const { protocol, system } = await systemOfBundled(name);
  const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-malformed-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const run = (lines: readonly string[]) =>
    runProgram(["cluster", name, "--data", "data"], { cwd, input: `${lines.join("\n")}\n` });
  const ordinary = operationsOn(protocol).map((operation) => (operation ? Object.values(operation).join(" ") : "run"));
  const malformed = malformedRequests(protocol, system, unstorable).flat().map(lineOf);

  // A first operation waits for a leader. The table of `status` marks the end of the malformed requests.
  const { output, errors } = await run([...(protocol.object ? ordinary : []), ...malformed, "status", ...ordinary]);
  expect(output).toContain('there is no request "unknown"');
  expect(output + errors).not.toMatch(/(?<!that )has ended|rejects a message|cannot send `|internal error/);
  const [, ...afterStatus] = output.split(/^\S+ +up\b.*$/m);
  expect(afterStatus.at(-1)).not.toMatch(/no answer|refused by/);
  expect(await run(ordinary)).toMatchObject({ exit: 0 });
});
