/** Tests oversized input, programs that hang and a deleted working folder, with real processes. */
// @module-tag node
// @module-tag slow
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, it, onTestFinished } from "vitest";
import { counter, eventually, program, project } from "../editors/project.ts";

const node = (cwd: string, args: readonly string[], input = "") =>
  spawnSync(process.execPath, args, { cwd, input, encoding: "utf8" });

it("reads a saved trace that is larger than any model", () => {
  const name = "n".repeat(200);
  const cwd = project({
    "m.spec": `model M
state big: Map<1..400, { ${name}: Bool }> = { k: { ${name}: False } for k in 1..400 }
state n: 0..400 = 0
action step when n < 400 { n += 1 }
invariant Low: n < 400`,
  });
  expect(node(cwd, [program, "m.spec", "-q", "-w", "1", "--trace-out", "t.itf.json"]).status).toBe(12);
  expect(statSync(join(cwd, "t.itf.json")).size).toBeGreaterThan(32 * 2 ** 20);
  expect(node(cwd, [program, "--replay", "t.itf.json", "-q"])).toMatchObject({ status: 12, stderr: "" });
});

it.skipIf(!existsSync("/dev/zero"))("stops reading a model that never ends", () => {
  const stderr = expect.stringContaining("larger than the limit of 512 MB");
  expect(node(".", [program, "/dev/zero"])).toMatchObject({ status: 151, stderr });
});

it.each([
  ["many objects", `[${"{},".repeat(3e6)}0]`, 151],
  ["a long string that is parsed again for an exact integer", `[9007199254740993,"${"x".repeat(9e6)}"]`, 151],
  ["a long string", `"${"{},".repeat(3e6)}"`, 0],
])("a record with %s does not abort a small heap", (_, value, status) => {
  const cwd = project({
    "m.spec": "model M\nstate n: 0..1 = 0\naction go { n := 1 }\n",
    "map.mjs": "export const mapping = { read: ({ key, action }) => ({ key, action }) };\n",
    "a.log": `{"key":1,"action":"go","extra":${value}}\n`,
  });
  const stderr = status === 0 ? "" : expect.stringMatching(/input-limit.* needs more memory than the limit of \d+ MB/s);
  const args = ["--max-old-space-size=128", program, "conform", "m.spec", "a.log", "--map", "map.mjs"];
  expect(node(cwd, args)).toMatchObject({ status, stderr });
});

it("the MCP server refuses oversized requests, and keeps serving", () => {
  const params = { name: "check", arguments: { id: 9, text: '"}\\'.repeat(2.5e6) } };
  const requests = [
    { jsonrpc: "2.0", id: 1, method: "tools/call", params },
    { method: "tools/call", params, jsonrpc: "2.0", id: "é" },
    { jsonrpc: "2.0", id: 3, method: "ping" },
  ];
  const { stdout, status } = node(".", [program, "mcp"], requests.map((one) => `${JSON.stringify(one)}\n`).join(""));
  const error = { message: expect.stringContaining("the limit of 10 MB") };
  const answers = stdout.trim().split("\n");
  expect(answers.map((line) => JSON.parse(line))).toMatchObject([
    { id: 1, error },
    { id: "é", error },
    { id: 3, result: {} },
  ]);
  expect(status).toBe(0);
});

describe("an external program", () => {
  const library = JSON.stringify(pathToFileURL(resolve("dist/index.js")).href);
  const definitions = {
    system: 'system: { ...program("node driver.mjs"), timeout: 600_000 }',
    processes: 'processes: { P: program("node driver.mjs") }',
  };
  /** `atStep` is the statement that the driver runs instead of answering a step. */
  const setUp = (kind: keyof typeof definitions, atStep: string) =>
    project({
      "m.spec": "model M\nprocess P as p {\ndurable n: 0..1 = 0\naction go { n := 1 } }\n",
      "code.mjs": `import { program } from ${library};\nexport default { model: "m.spec", ${definitions[kind]} };`,
      "test.mjs": `import { lockstep } from ${library};\nimport code from "./code.mjs";\nawait lockstep(code);`,
      "driver.mjs": `import { writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
setInterval(() => {}, 1000);
for await (const line of createInterface({ input: process.stdin })) {
  const { op } = JSON.parse(line);
  if (!op) console.log('{"protocol":"lockstep-stateful/1","identity":"history"}');
  else if (op !== "step") console.log('{"shows":{"n":0}}');
  else ${atStep};
}`,
    });
  const hang = 'writeFileSync("pid", String(process.pid))';

  it.each([
    ["system", `${program} compare code.mjs`, "SIGINT", 130],
    ["system", `${program} simulate code.mjs`, "SIGTERM", 143],
    ["system", `${program} compare code.mjs --max-time 8`, undefined, 3],
    ["system", "test.mjs", "SIGINT", "SIGINT"],
    ["processes", `${program} compare code.mjs`, "SIGTERM", 143],
    ["processes", `${program} simulate code.mjs`, "SIGINT", 130],
  ] as const)("that hangs is ended with the check (%#)", async (kind, command, signal, ending) => {
    const cwd = setUp(kind, hang);
    const child = spawn(process.execPath, command.split(" "), { cwd, stdio: "ignore" });
    onTestFinished(() => void child.kill("SIGKILL"));
    const exited = once(child, "exit");
    const pid = await eventually(() => /\d+/.exec(readFileSync(join(cwd, "pid"), "utf8"))![0]);
    if (signal) child.kill(signal);
    expect(await exited).toContain(ending);
    const state = () => spawnSync("ps", ["-o", "stat=", "-p", pid], { encoding: "utf8" }).stdout;
    await eventually(() => expect(state()).not.toMatch(/^\s*[^Z\s]/));
  });

  it.each([
    ["system", 100_000, "1000 levels"],
    ["processes", 200, "100 levels"],
  ] as const)("of `%s` whose answer has %i levels is told the limit", (kind, levels, limit) => {
    const cwd = setUp(
      kind,
      `console.log('{"shows":{"n":1,"deep":' + "[".repeat(${levels}) + "]".repeat(${levels}) + "}}")`,
    );
    const { stdout, stderr, status } = node(cwd, [program, "compare", "code.mjs"]);
    expect((stdout + stderr).replace(/\s+/g, " ")).toContain(`nested deeper than the limit of ${limit}`);
    expect(status).toBe(150);
  });
});

it.skipIf(process.platform === "win32")("a deleted working folder is an error of the environment", () => {
  const [cwd, model] = [project({}), join(project({ "m.spec": counter }), "m.spec")];
  const script = 'rmdir "$PWD" && exec "$@"';
  const ran = spawnSync("sh", ["-c", script, "sh", process.execPath, program, model], { cwd, encoding: "utf8" });
  expect(ran).toMatchObject({ status: 151, stderr: expect.stringContaining("the working folder has been deleted") });
});
