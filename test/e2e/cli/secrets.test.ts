/** Secrets in the environment, and the unread fields of a log, reach no report and no saved file. All of them are made up. */
// @module-tag essential
// @module-tag node
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { inspect } from "node:util";
import { expect, it, onTestFinished, vi } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { conform, explore } from "../../../src/index.ts";
import { newFolder } from "../../compat/fixtures.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { connect } from "../../unit/apps/mcp/client.ts";

const secret = "made-up-4242";
/** Also finds the start of the secret, which remains when a value is cut. */
const leak = /made-up|madeup/;
const env = { ...process.env, PAYMENT_KEY: secret };
const reports = { "--html": "r.html", "--junit": "r.xml", "--sarif": "r.sarif" };

function project(files: Readonly<Record<string, string>>, variables: Readonly<Record<string, string>> = {}) {
  const cwd = newFolder();
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(resolve("."), join(cwd, "node_modules/lockstep"), "junction");
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  const node = (...args: readonly string[]) =>
    spawnSync(process.execPath, args, { cwd, env: { ...env, ...variables }, encoding: "utf8" });
  const check = (...args: readonly string[]) => node(resolve("dist/cli.js"), ...args);
  const read = (name: string) => readFileSync(join(cwd, name), "utf8");
  /** Runs a command with every kind of report, none of which may leak. */
  function expectNoLeak(exit: number, ...args: readonly string[]): string {
    const drawn = check(...args, "--mermaid", ...Object.entries(reports).flat());
    const json = check(...args, "--json");
    expect([drawn.status, json.status], drawn.stderr).toEqual([exit, exit]);
    for (const text of [json.stdout, read("r.sarif")]) JSON.parse(text);
    const files = exit === 12 ? Object.values(reports) : ["r.xml", "r.sarif"];
    for (const text of [drawn.stdout, drawn.stderr, json.stdout, ...files.map(read)]) expect(text).not.toMatch(leak);
    return drawn.stderr;
  }
  return { cwd, node, check, read, expectNoLeak };
}

const charges = `
  const key = process.env.PAYMENT_KEY;
  const bank = { calls: [], [key](...given) { this.calls.push(given); } };
  const padding = "x".repeat(1990);
  export default {
    stores: { bank },
    nodes: { app: ({ bank }) => bank[key]("Bearer " + key, padding + key, Buffer.from(key)) },
    atEnd: ({ bank }) => { throw new Error("charged with " + bank.calls[0][0]); },
  };`;

it("masks the reports of `explore`, and replays its masked failure", () => {
  const { check, read, expectNoLeak } = project({ "charges.mjs": charges });
  expect(expectNoLeak(12, "explore", "charges.mjs", "--trace-out", "saved.json")).toContain("Bearer $PAYMENT_KEY");
  expect(read("saved.json")).toContain("bank.$PAYMENT_KEY");
  expect(check("explore", "charges.mjs", "--replay", "saved.json").status).toBe(12);
});

it("masks the error of the function `explore`, but gives the code the real value", async () => {
  vi.stubEnv("PAYMENT_KEY", secret);
  onTestFinished(() => void vi.unstubAllEnvs());
  const error = await explore({
    stores: { db: new Map() },
    nodes: { app: ({ db }) => db.set("key", process.env.PAYMENT_KEY) },
    atEnd: ({ db }) => expect(db.get("key")).not.toBe(secret),
  }).catch((thrown) => thrown);
  const { message, stack, result, checks, cause } = error;
  expect(message).toContain("$PAYMENT_KEY");
  expect(JSON.stringify([stack, result, checks, cause.stack, { ...cause }])).not.toMatch(leak);
});

it.each([
  ["a URL", () => Object.assign(new Error("failed"), { url: new URL(`https://api.test/?key=${secret}`) })],
  ["Headers", () => Object.assign(new Error("failed"), { headers: new Headers({ authorization: secret }) })],
  ["a Buffer", () => Object.assign(new Error("failed"), { body: Buffer.from(secret) })],
  ["a symbol's field", () => Object.assign(new Error("failed"), { request: { [Symbol("headers")]: secret } })],
  ["a DOMException", () => new DOMException(`bad key ${secret}`, "DataError")],
  ["a frozen error", () => Object.freeze(new Error(`bad key ${secret}`))],
])("masks %s in the cause of the error of `explore`", async (_, errorOf) => {
  vi.stubEnv("PAYMENT_KEY", secret);
  onTestFinished(() => void vi.unstubAllEnvs());
  const thrown = errorOf();
  const { cause } = await explore({
    stores: { db: new Map() },
    nodes: { app: ({ db }) => db.set("key", 1) },
    atEnd: () => {
      throw thrown;
    },
  }).catch((error) => error);
  expect(inspect(cause)).toContain("$PAYMENT_KEY");
  expect(inspect(cause) + cause.message).not.toMatch(leak);
});

it("keeps the verdict and the keys of a report that equal a password", () => {
  const variables = { A_PASSWORD: "violated", B_PASSWORD: "warnings", C_PASSWORD: "counterexample" };
  const { status, stdout } = project({ "charges.mjs": charges }, variables).check("explore", "charges.mjs", "--json");
  expect([status, stdout]).toEqual([12, expect.stringContaining('"violated"')]);
  expect(stdout).not.toContain("_PASSWORD");
});

it("replays a step that spells a secret otherwise than its variable", { tags: "slow" }, () => {
  const { check, read } = project({ "charges.mjs": charges.replace("KEY;", 'KEY.replaceAll("-", "_");') });
  check("explore", "charges.mjs", "--trace-out", "saved.json");
  expect(read("saved.json")).toContain("bank.$PAYMENT_KEY");
  expect(check("explore", "charges.mjs", "--replay", "saved.json").status).toBe(12);
});

it("masks an answer over MCP", { tags: "slow" }, async () => {
  const { cwd } = project({ "charges.mjs": `process.env.PAYMENT_KEY = "${secret}";${charges}` });
  const { client, ask } = await connect(cwd);
  const answer = JSON.stringify(await ask("explore", { path: "charges.mjs" }).finally(() => client.close()));
  expect(answer).toContain("Bearer $PAYMENT_KEY");
  expect(answer).not.toMatch(leak);
});

const counter = "model Counter\nstate n: 0..2 = 0\naction add when n < 2 { n += 1 }\naction clear { n := 0 }\n";
const failingSystem = `export default { model: "counter.spec", system: {
  start: () => ({ n: 0 }),
  shows: ({ n }) => ({ n }),
  actions: { clear() {}, add() { throw new Error("refused ${"word ".repeat(11)}key=" + process.env.PAYMENT_KEY); } },
} };`;

it("masks the reports and the saved test of a `system`", { tags: "slow" }, () => {
  const { node, read, expectNoLeak } = project({ "counter.spec": counter, "system.mjs": failingSystem });
  expect(expectNoLeak(12, "compare", "system.mjs", "--test-out", "saved.test.mjs")).toContain("$PAYMENT_KEY");
  expectNoLeak(12, "simulate", "system.mjs");
  const { status, stdout } = node("saved.test.mjs");
  expect([status, stdout]).toEqual([1, expect.stringContaining("$PAYMENT_KEY")]);
  expect(stdout + read("saved.test.mjs")).not.toMatch(leak);
});

it("replays a saved test whose steps are masked", { tags: "slow" }, () => {
  const { cwd, read } = project({
    "shop.spec":
      "model Shop\nprocess Shop as shop {\n  volatile n: 0..2 = 0\n  action add4242x when n < 2 { n += 1 }\n}\nterminal when True\n",
    "shop.mjs": `const step = ({ n }) => (n < 2 ? { state: { n: n + 1 } } : process.env.FIXED ? undefined : { state: { n: 0 } });
      export default { model: "shop.spec", processes: { Shop: { matching: "inferred", recover: () => ({ n: 0 }), step } } };`,
  });
  const node = (FIXED: string, ...args: readonly string[]) =>
    spawnSync(process.execPath, args, { cwd, env: { ...env, FIXED, TOKEN: "add4242x" } }).status;
  expect(node("", resolve("dist/cli.js"), "compare", "shop.mjs", "--test-out", "saved.test.mjs")).toBe(12);
  expect(read("saved.test.mjs")).toContain('"shop: $TOKEN from client"');
  expect([node("", "saved.test.mjs"), node("yes", "saved.test.mjs")]).toEqual([1, 0]);
});

it("masks what an external program prints before it fails", { tags: "slow" }, () => {
  const { check, read } = project({
    "counter.spec": counter,
    "server.cjs": 'console.error("cannot log in with " + process.env.PAYMENT_KEY); process.exit(1);',
    "system.mjs":
      'import { program } from "lockstep";\nexport default { model: "counter.spec", system: program("node server.cjs") };',
  });
  const { stdout, stderr } = check("compare", "system.mjs", "--junit", "r.xml");
  expect(stdout + stderr).toContain("$PAYMENT_KEY");
  expect(stdout + stderr + read("r.xml")).not.toMatch(leak);
});

/** Too long for a column of a table. Any two repetitions show as a leak. */
const long = "madeup9".repeat(9);
const payment = "model Payment\nstate paid: Bool = False\naction pay when ¬paid { paid := True }\nterminal when paid\n";
const lines = (...all: readonly unknown[]) =>
  all.map((one) => `${typeof one === "string" ? one : JSON.stringify(one)}\n`).join("");
const register = (value: string) =>
  lines(
    ...[
      [{ kind: "write", value }, { kind: "written" }],
      [{ kind: "write", value: "revoked" }, { kind: "written" }],
      [{ kind: "read" }, { kind: "value", value }],
    ].flatMap(([call, result], id) => [
      { operation: "invoke", client: "c1", id, call },
      { operation: "ok", client: "c1", id, result },
    ]),
  );

it.for([
  ["API_KEY", "history h.jsonl --object register"],
  ["STRIPE", "history h.jsonl --object register"],
  ["API_KEY", "compare tok.mjs -w 1"],
  ["STRIPE", "simulate tok.mjs"],
  ["STRIPE", "simulate shop.mjs -w 1"],
  ["STRIPE", "conform payment.spec keys.log --map keys.mjs"],
])("masks $%s before `%s` lays it out", { tags: "slow" }, ([name, command]) => {
  const value = command.startsWith("history") ? long.slice(0, 40) : long;
  const files = {
    "h.jsonl": register(value),
    "tok.spec": "model Tok\nghost answer: Miss | Hit = Miss\naction get { answer := Hit }\n",
    "tok.mjs": `export default { model: "tok.spec", system: {
      start: () => ({}), actions: { get: () => process.env.${name} }, answers: ["answer"] } };`,
    "shop.spec": "model Shop\nprocess Shop as shop {\n  volatile n: 0..1 = 0\n  action add { n := 1 }\n}\n",
    "shop.mjs": `const step = () => ({ state: { n: process.env.${name} } });
      export default { model: "shop.spec", processes: { Shop: { recover: () => ({ n: 0 }), step } } };`,
    "payment.spec": payment,
    "keys.log": lines({ key: value, n: 1 }, { key: value, n: 2 }),
    "keys.mjs": 'export const mapping = { read: ({ key }) => ({ key, action: "pay" }) };',
  };
  expect(project(files, { [name]: value }).expectNoLeak(12, ...command.split(" "))).toContain(`$${name}`);
});

it.for(["BRANCH_NAME", "CACHE_KEY"])("keeps paths and names that equal $%s", { tags: "slow" }, (name) => {
  const files = { "counter.spec": counter, "cache-42.mjs": failingSystem };
  const { node, check, read } = project(files, { [name]: "cache-42" });
  const { stdout } = check("compare", "cache-42.mjs", "--test-out", "saved.test.mjs", "--junit", "r.xml");
  expect(stdout).toContain("compare cache-42.mjs");
  expect(stdout + read("saved.test.mjs") + read("r.xml")).not.toContain(name);
  expect(node("saved.test.mjs").stdout).toContain("refused word");
});

it("keeps the format of a saved failure that equals a variable", () => {
  const { check, read } = project({ "charges.mjs": charges }, { JOB_NAME: "lockstep-explore-2" });
  check("explore", "charges.mjs", "--trace-out", "saved.json");
  expect(JSON.parse(read("saved.json")).format).toBe("lockstep/explore/5");
});

it("keeps the path of a log that equals a variable", { tags: "slow" }, () => {
  const files = { "payment.spec": payment, "orders-v2.log": serviceLog, "op.mjs": mapping(readsOp) };
  const { check, read } = project(files, { SERVICE_NAME: "orders-v2" });
  const { stdout } = check("conform", "payment.spec", "orders-v2.log", "--map", "op.mjs", "--sarif", "r.sarif");
  expect(read("r.sarif")).toContain("orders-v2.log");
  expect(stdout + read("r.sarif")).not.toContain("SERVICE_NAME");
});

const token = "madeup.token";
const serviceLog = lines(
  { op: "pay", token },
  { op: "login", msg: `logged in with ${token}` },
  `token: ${token}`,
  `{"token":"${token}",damaged}`,
  { op: "pay", token },
);
const mapping = (read: string) => `export const mapping = { read: ${read} };`;
const readsOp = '({ op }) => (op === "pay" ? { action: op } : undefined)';
const header = {
  trace: "lockstep/1",
  model: "Payment",
  constants: {},
  nodes: ["a"],
  logged: { variables: [], args: false, msg: false, pre: false, faults: true },
  order: ["lines"],
};
const operation = { ClientId: 1, Call: 1, Return: 2, token };

it.each([
  [12, "conform payment.spec service.log --map op.mjs"],
  [151, "conform payment.spec service.log --map parse.mjs"],
  [12, "conform payment.spec events.jsonl"],
  [151, "conform payment.spec damaged.jsonl"],
  [12, "history history.jsonl"],
  [151, "history cut.jsonl"],
])("exits with %d from `%s`, and quotes no unread field", { tags: "slow" }, (exit, command) => {
  const event = (i: number) => ({ node: "a", i, action: "pay", token });
  const put = { ...operation, Input: { op: "put", key: "a", value: 1 } };
  const { expectNoLeak } = project({
    "payment.spec": payment,
    "service.log": serviceLog,
    "op.mjs": mapping(readsOp),
    "parse.mjs": mapping("(line) => JSON.parse(line.token)"),
    "events.jsonl": lines(header, event(1), event(2), { end: { a: 2 } }),
    "damaged.jsonl": lines(header, JSON.stringify(event(1)).replace(",", ""), { ...event(2), i: "two" }),
    "history.jsonl": lines(put, { ...operation, Call: 3, Return: 4, Input: { op: "get", key: "a" }, Output: 2 }),
    "cut.jsonl": lines(put, JSON.stringify(put).slice(0, -5), put),
  });
  expectNoLeak(exit, ...command.split(" "));
});

it("leaves the unread fields out of the result and the errors of the function `conform`", async () => {
  const check = (read) => conform({ file: "payment.spec", text: payment }, { text: serviceLog }, { mapping: { read } });
  const result = await check(({ op }) => (op === "pay" ? { action: op } : undefined)).catch((error) => error.result);
  expect(result.failures[0].lines).toEqual(["log:5"]);
  const error = await check((line) => expect.fail(`unknown record ${JSON.stringify(line)}`)).catch((thrown) => thrown);
  expect(error.message).toContain("`read` failed on this line: unknown record");
  expect(JSON.stringify([result, error.stack, error.diagnostics])).not.toMatch(leak);
});

it.each([
  ["the result of `read` is a string", (line) => typeof line === "string" && line],
  ["`action` is an object", (line) => ({ action: line })],
  ["`set` is a string", (line) => ({ action: "pay", set: JSON.stringify(line) })],
])("says only that %s when `read` passes on its line", async (message, read) => {
  const checked = conform({ file: "payment.spec", text: payment }, { text: serviceLog }, { mapping: { read } });
  const error = await checked.catch((thrown) => thrown);
  expect(error.message).toContain(message);
  expect(error.message).not.toMatch(leak);
});

it("does not list the field names of a skipped record", async () => {
  const log = { lines: [{ op: "pay" }, { [token]: 1 }, { op: "pay" }] };
  const read = ({ op }) => (op === "pay" ? { action: op } : undefined);
  const result = await conform({ file: "payment.spec", text: payment }, log, { mapping: { read } }).catch(
    (error) => error.result,
  );
  expect(result.report).toContain("1 × (JSON record)");
  expect(JSON.stringify(result)).not.toMatch(leak);
});

/** Returns what `conform` prints in a terminal, after checking that its report file has no token. */
async function inTerminal(log: string, read: string, environment = {}): Promise<string> {
  const path = join(project({ "map.mjs": mapping(read) }).cwd, "map.mjs");
  const files = new Map(Object.entries({ "payment.spec": payment, "service.log": log, [path]: "" }));
  const host = createFakeHost(files, { isTerminal: true, environment });
  await main(["conform", "payment.spec", "service.log", "--map", path, "--junit", "r.xml"], host);
  expect(files.get("r.xml")).not.toMatch(leak);
  return host.written.map(({ text }) => text).join("");
}

it.each([readsOp, "(line) => JSON.parse(line.token)"])(
  "quotes the line in a terminal outside CI, with %s",
  async (read) => {
    expect(await inTerminal(serviceLog, read)).toContain(`{"op":"pay","token":"${token}"}`);
    const inCi = await inTerminal(serviceLog, read, { CI: "true" });
    expect(inCi).toContain("service.log:");
    expect(inCi).not.toMatch(leak);
  },
);

const records = ["login", "pay", "login", "pay"].map((op, at) => ({ op, token: `${token}${at}` }));

it.each([
  ["a compact array", JSON.stringify(records)],
  ["an indented array", JSON.stringify(records, undefined, 2)],
  ["docker compose", lines(...records.map((one) => `\x1b[32mshop-1  |\x1b[0m ${JSON.stringify(one)}`))],
  ["Docker's files", lines(...records.map((one) => ({ log: lines(one), stream: "stdout" })))],
])("quotes each event's own record from %s in a terminal", async (_, log) => {
  expect((await inTerminal(log, readsOp)).match(/(?<=madeup\.token)\d/g)).toEqual(["1", "3"]);
});
