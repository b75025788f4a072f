/** Tests definitions with `system` in real processes: reports, saved tests, signals, and calls that never end. */
// @module-tag node
import { spawnSync } from "node:child_process";
import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { copyOfFixture } from "../../compat/fixtures.ts";
import { connect } from "../../unit/apps/mcp/client.ts";
import { installedProject } from "../installed/package.ts";

const cli = "node_modules/lockstep/dist/cli.js";

/** `changed.mjs` has `put` as that handler, reports `stop`, and leaves a timer running. */
async function shelf(put = "Object", timeout = 2000) {
  const cwd = copyOfFixture("a7a83108/system");
  symlinkSync(join(await installedProject(), "node_modules"), join(cwd, "node_modules"));
  const system = `{ ...shelf.system, timeout: ${timeout}, actions: { ...shelf.system.actions, put: ${put} }, stop }`;
  writeFileSync(
    join(cwd, "changed.mjs"),
    `import shelf from "./shelf.mjs";
    const stop = async () => { await new Promise(setImmediate); console.error("stopped"); };
    setInterval(Object, 1000);
    export default { ...shelf, system: ${system} };`,
  );
  writeFileSync(
    join(cwd, "call.mjs"),
    'import { lockstep } from "lockstep"; import one from "./changed.mjs"; await lockstep(one);',
  );
  const node = (line: string, FIXED = "") =>
    spawnSync(process.execPath, line.split(" "), { cwd, encoding: "utf8", env: { ...process.env, FIXED } });
  return { cwd, node, read: (name: string) => readFileSync(join(cwd, name), "utf8") };
}

it("replays a test in the format `lockstep/calls/1`", { tags: "essential" }, async () => {
  const { node } = await shelf();
  expect(node("saved.mjs")).toMatchObject({ status: 1, stdout: expect.stringContaining("2 steps, replayed") });
  expect(node("saved.mjs", "1").status).toBe(0);
});

it.each([
  ["compare", "lockstep", "replay: ["],
  ["simulate", "simulated", '"Items":"4"'],
])("%s writes its reports", async (command, field, saved) => {
  const { node, read } = await shelf();
  const { status, stdout } = node(`${cli} ${command} shelf.mjs --json --junit r.xml --html r.html --test-out t.mjs`);
  const { violation, system } = JSON.parse(stdout)[field];
  expect([status, violation.differences[0].what, system.repeatedFailures]).toEqual([12, "items", 5]);
  for (const name of ["r.xml", "r.html", "t.mjs"]) expect(read(name)).toContain(violation.title);
  expect(read("t.mjs")).toContain(saved);
});

it("answers an agent", { tags: "slow" }, async () => {
  const agent = await connect((await shelf()).cwd);
  try {
    for (const tool of ["lockstep", "simulate"])
      expect(await agent.ask(tool, { protocol: "shelf.mjs", maxTime: 600 })).toMatchObject({
        verdict: "violated",
        differences: [{ field: "items" }],
        places: [{ line: 6 }],
      });
  } finally {
    await agent.client.close();
  }
});

it.each([
  ["SIGINT", `${cli} compare changed.mjs`, { status: 130 }],
  ["SIGTERM", `${cli} simulate changed.mjs`, { status: 143 }],
  ["SIGHUP", `${cli} compare changed.mjs`, { status: 143 }],
  ["SIGINT", "call.mjs", { signal: "SIGINT" }],
])("stops the system after %s to `%s`", async (signal, line, ending) => {
  const { node } = await shelf(`() => { process.kill(process.pid, "${signal}"); return new Promise(Object); }`);
  expect(node(line, "1")).toMatchObject({ ...ending, stderr: expect.stringContaining("stopped") });
});

it.each([
  ["() => new Promise(Object)", "did not finish"],
  ["() => { for (;;); }", "did not finish"],
  ["async () => { for (;;) await 0; }", "did not finish"],
  ["() => new Promise(() => setTimeout(() => { for (;;); }))", "did not finish"],
  ["() => void Promise.reject(new Error('lost'))", "unhandled Error: lost at changed.mjs:4"],
  ["() => void setImmediate(() => { for (;;); })", "did not finish"],
])("reports the handler %s", { tags: "slow" }, async (put, words) => {
  const { status, stdout, stderr } = (await shelf(put)).node(`${cli} compare changed.mjs --json`, "1");
  expect([status, JSON.parse(stdout).checks[0].reason]).toEqual([12, expect.stringContaining(words)]);
  // A slow failure is also printed before it is shrunk.
  expect(stderr.replace(/^(?:✗| ) .*\n/gm, "")).toMatch(/^(stopped\n)+$/);
});

it("does not pass a call that hangs until the time limit", async () => {
  const put = "(items, { item }) => ((globalThis.first ??= items) === items ? items.add(item) : new Promise(Object))";
  expect((await shelf(put, 600_000)).node(`${cli} simulate changed.mjs --max-time 3`, "1").status).toBe(3);
});

it("keeps the system's output out of the JSON", async () => {
  const { stdout, stderr } = (await shelf("() => console.log('hello')")).node(`${cli} compare changed.mjs --json`);
  expect([JSON.parse(stdout).exit, stderr]).toEqual([12, expect.stringContaining("hello")]);
});

it("fails a test whose system exits the process", async () => {
  const { status, stderr } = (await shelf("() => process.exit(0)")).node("call.mjs", "1");
  expect([status, stderr]).toEqual([1, expect.stringMatching(/stopped.*process\.exit\(0\)/s)]);
});

it("does not call an action never enabled because no walk took it", async () => {
  const { cwd, node } = await shelf();
  const actions = ["pay", "cancel"].map((name) => `action ${name} when ¬done { done := True }`);
  writeFileSync(
    join(cwd, "once.spec"),
    `model Once\nstate done: Bool = False\n${actions.join("\n")}\nterminal when done\n`,
  );
  writeFileSync(
    join(cwd, "once.mjs"),
    `const end = (order) => (order.done = true);
    const system = { start: () => ({ done: false }), actions: { pay: end, cancel: end }, shows: (order) => order };
    export default { model: "once.spec", system };`,
  );
  const { status, stdout } = node(`${cli} simulate once.mjs --seeds 1`);
  expect([status, stdout]).toEqual([0, expect.stringMatching(/never taken: (?:pay|cancel)( ·|\n)/)]);
});

async function racyCounter(fixture = "a2a68938/calls-2") {
  const cwd = copyOfFixture(fixture);
  symlinkSync(join(await installedProject(), "node_modules"), join(cwd, "node_modules"));
  const node = (line: string, FIXED = "") =>
    spawnSync(process.execPath, line.split(" "), { cwd, encoding: "utf8", env: { ...process.env, FIXED } });
  return { cwd, node, read: (name: string) => readFileSync(join(cwd, name), "utf8") };
}

it("replays a test in the format `lockstep/calls/2`", { tags: "essential" }, async () => {
  const { node } = await racyCounter();
  expect(node("saved.mjs")).toMatchObject({ status: 1, stdout: expect.stringContaining("no order of incr and incr") });
  expect(node("saved.mjs", "1").status).toBe(0);
});

it("replays a test in the format `lockstep/calls/3`", { tags: "essential" }, async () => {
  const { node } = await racyCounter("e171ace1c/calls-3");
  expect(node("saved.mjs")).toMatchObject({ status: 1, stdout: expect.stringContaining("repeatedly unknown") });
  expect(node("saved.mjs", "1").status).toBe(0);
});

it.each(["compare", "simulate"])("%s says in every format how to turn off a default", async (command) => {
  const { node, read } = await racyCounter("e171ace1c/calls-3");
  const { stdout } = node(`${cli} ${command} counter.mjs --json --junit r.xml --sarif r.sarif --html r.html`);
  for (const text of [stdout, ...["r.xml", "r.sarif", "r.html"].map(read)])
    expect(text).toContain("write `skipShows: false`");
});

it("reports a race, and what a pass has overlapped, in every format", async () => {
  const { node, read } = await racyCounter();
  const line = `${cli} compare counter.mjs --json --junit r.xml --html r.html --test-out t.mjs`;
  const { violation } = JSON.parse(node(line).stdout).lockstep;
  expect(violation.rows.map(({ overlap }) => overlap)).toEqual([
    { name: "a", start: 0, end: 2 },
    { name: "b", start: 1, end: 3 },
  ]);
  expect(read("r.xml")).toContain("a ├───┤");
  expect(read("r.html")).toContain("b starts: incr");
  expect(read("t.mjs")).toContain('replayFormat: "lockstep/calls/4"');
  expect(JSON.parse(node(line, "1").stdout).lockstep.system.overlaps.omitted).toEqual(["reset"]);
  expect(read("r.xml")).toContain("timings are sampled");
});

it("tells an agent about a race", { tags: "slow" }, async () => {
  const agent = await connect((await racyCounter()).cwd);
  try {
    expect(await agent.ask("lockstep", { protocol: "counter.mjs", maxTime: 600 })).toMatchObject({
      verdict: "violated",
      next: expect.stringContaining("ran at the same time"),
    });
  } finally {
    await agent.client.close();
  }
});

it("reports two overlapping calls that both never yield", { tags: "slow" }, async () => {
  const { cwd, node } = await racyCounter();
  writeFileSync(
    join(cwd, "loop.mjs"),
    `import { lockstep } from "lockstep";
    import counter from "./counter.mjs";
    let running = 0;
    const incr = async (s) => { running++; await new Promise(setImmediate); while (running > 1); running--; return ++s.n; };
    const start = () => ((running = 0), { n: 0 });
    const system = { ...counter.system, start, timeout: 1000, actions: { ...counter.system.actions, incr } };
    await lockstep({ ...counter, system }, {}, { replay: ["incr {}", "+0ms incr {}", "20 times"] });`,
  );
  expect(node("loop.mjs")).toMatchObject({ status: 1, stderr: expect.stringContaining("did not finish") });
});

it("ends although the definition has installed a fake clock when it was imported", async () => {
  const { cwd, node } = await racyCounter();
  writeFileSync(
    join(cwd, "faked.mjs"),
    `import counter from "./counter.mjs";
    globalThis.setInterval = () => { throw new Error("the fake clock was given a timer"); };
    export default { ...counter, system: { ...counter.system, overlap: false } };`,
  );
  expect(node(`${cli} compare faked.mjs`)).toMatchObject({ status: 0, stderr: "" });
});
