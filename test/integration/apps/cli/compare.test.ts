/** Tests `check compare` on protocol definitions and external programs: verdicts, limits, reports and errors. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost, type FakeSettings } from "../../../unit/apps/cli/fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-command-"));
afterAll(() => rmSync(home, { recursive: true }));

const model = path.resolve("test/unit/conformance/compare/lock.spec");
const definition = (name: string, server: string, more = ""): string => {
  const file = path.join(home, `${name}.mjs`);
  writeFileSync(
    file,
    `import { server } from ${JSON.stringify(path.resolve("test/unit/conformance/compare/lock.ts"))};
export default { model: ${JSON.stringify(model)}, processes: { Server: ${server} }, ${more} };
`,
  );
  return file;
};
const right = definition("right", "server");
const forgetful = definition(
  "forgetful",
  "{ ...server, step: (...given) => ({ ...server.step(...given), store: undefined }) }",
);

async function run(args: readonly string[], settings: FakeSettings = {}) {
  const host = { ...createFakeHost(new Map(), settings), ...disk };
  const exit = await main(["compare", ...args], host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}

it("reports how much was compared, and what was not", async () => {
  const { exit, text } = await run([right, "--set", "Clients=1"]);
  expect([exit, text]).toEqual([
    0,
    `✓ right conforms to Lock in every state within these limits  0.0 s
  checked   the state and the messages after each of 22 steps of the code
  within    Clients=1
            at most 1 crash (only Server), at most 4 messages in flight
  left out  crashes between a write and a send: the model's budget for lost
              messages is used up
            vacuous, or cannot be false: OneHolder
`,
  ]);
});

it("shows the first step that the model does not allow, and the command that reproduces it", async () => {
  const { exit, text } = await run([forgetful, "--fault", "crash.total=2"]);
  expect(exit).toBe(12);
  expect(text).toContain("server.holder on disk  None      Some(c1)");
  expect(text.replace(/\s+/g, " ")).toContain(`compare ${forgetful} --fault crash.total=2`);
  expect((await run([right, "--quiet"])).text).toBe("");
});

it("is inconclusive when stopped, even if the definition allows a partial search", async () => {
  const enough = definition("enough", "server", "maxStates: 40, partial: true");
  expect(await run([enough])).toMatchObject({
    exit: 0,
    text: expect.stringContaining("product states beyond the first 41: `partial` excludes them"),
  });
  expect(await run([enough, "--max-time", "0"])).toMatchObject({
    exit: 3,
    text: expect.stringContaining("time limit"),
  });
  expect(await run([enough], { interruptAfter: 1 })).toMatchObject({ exit: 130 });
  expect(await run([right, "--max-states", "40"])).toMatchObject({ exit: 3 });
});

it("saves the counterexample as a test with the same settings", async () => {
  const saved = path.join(home, "again.test.mjs");
  const { exit, text } = await run([forgetful, "--set", "Clients=1", "--fault", "crash.total=2", "--test-out", saved]);
  expect([exit, text]).toEqual([12, expect.stringContaining(`  test saved to ${saved}\n`)]);
  const test = new TextDecoder().decode(disk.read(saved) as Uint8Array);
  expect(test.slice(test.indexOf("import"))).toBe(`import { lockstep } from "lockstep";
import { test } from "node:test";
import definition from "./forgetful.mjs";

test("the code takes a step that the model does not allow", () =>
  lockstep(definition, {}, {
    set: {"Clients":"1","crash.total":"2"},
    replayFormat: "lockstep/replay/2",
    replay: [
      "c1: ask",
      "server: Request from c1",
    ],
  }));
`);
  expect(await run([model, "--run", "Server=node x.mjs", "--test-out", saved])).toMatchObject({ exit: 151 });
});

it("writes JSON, JUnit and SARIF reports", async () => {
  const [junit, sarif] = [path.join(home, "all.xml"), path.join(home, "all.sarif")];
  const { exit, text } = await run([forgetful, "--json", "--junit", junit, "--sarif", sarif]);
  const { lockstep } = JSON.parse(text);
  expect([exit, lockstep.verdict, lockstep.violation.differences[0].what]).toEqual([
    12,
    "violated",
    "server.holder on disk",
  ]);
  expect(new TextDecoder().decode(disk.read(junit) as Uint8Array)).toContain("conforms to Lock");
  expect(new TextDecoder().decode(disk.read(sarif) as Uint8Array)).toContain("rejected-code");
});

it.each([
  [[model], 151, "no code to check against"],
  [[model, "--run", "Server"], 151, "expected PROCESS=COMMAND"],
  [[model, "--run", "Sever=node x.js"], 151, "did you mean Server?"],
  [[right, "--set", "Client=1"], 151, "unknown parameter `Client`"],
  [[path.join(home, "nothing")], 151, "cannot find the protocol"],
])("rejects invalid input: %j", async (args, exit, message) => {
  const found = await run(args);
  expect(found.text.replace(/\s+/g, " ")).toContain(message);
  expect(found.exit).toBe(exit);
});

it("accepts an external program as the implementation", async () => {
  const program = path.join(home, "server.mjs");
  writeFileSync(
    program,
    `import { createInterface } from "node:readline";
for await (const line of createInterface({ input: process.stdin })) {
  const { disk, state, input } = JSON.parse(line);
  console.log(JSON.stringify(input === undefined ? { holder: disk.holder ?? null } : null));
}
`,
  );
  const { exit, text } = await run([model, "--run", `Server=node ${program}`]);
  expect(text).toContain("the code takes a step that the model does not allow");
  expect(exit).toBe(12);
});
