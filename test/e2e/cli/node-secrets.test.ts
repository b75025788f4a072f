/** A value that was in the environment of any node or server, at any time, reaches no report. All secrets are made up. */
// @module-tag node
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { explore, lockstep } from "../../../src/index.ts";
import { newFolder } from "../../compat/fixtures.ts";
import { slowIf } from "../../tiers.ts";
import { connect } from "../../unit/apps/mcp/client.ts";

const secret = "made-up-4242";
const leak = /made-up|madeup/;

function project(files: Readonly<Record<string, string>>) {
  const cwd = newFolder();
  mkdirSync(join(cwd, "node_modules"));
  symlinkSync(resolve("."), join(cwd, "node_modules/lockstep"), "junction");
  const all = { ".env": `PAYMENT_KEY=${secret}\n`, "counter.spec": counter, ...files };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(cwd, name), text);
  const check = (...args: readonly string[]) =>
    spawnSync(process.execPath, [resolve("dist/cli.js"), ...args], { cwd, encoding: "utf8" });
  const read = (name: string) => readFileSync(join(cwd, name), "utf8");
  /** Runs a failing command with every kind of report, each of which must name the variable instead of its value. */
  function expectMasked(...args: readonly string[]): void {
    const { status, stdout, stderr } = check(...args, "--json", "--html", "html", "--junit", "xml", "--sarif", "sarif");
    expect(status, stdout + stderr).toBe(12);
    expect(stdout).toContain("$PAYMENT_KEY");
    expect([stdout, stderr, ...["html", "xml", "sarif"].map(read)].join()).not.toMatch(leak);
  }
  return { cwd, check, read, expectMasked };
}

const counter = "model Counter\nstate n: 0..1 = 0\naction add { n := 1 }\n";
const envFile = 'new URL(".env", import.meta.url)';
const parsed = `parseEnv(readFileSync(${envFile}, "utf8"))`;
const imports = 'import { readFileSync } from "node:fs"; import { parseEnv } from "node:util";';

/** The ways in which a program gets the key into its environment. The first is what `dotenv` does. */
const loadings = {
  assignment: `for (const [name, value] of Object.entries(${parsed})) process.env[name] ??= value;`,
  loadEnvFile: `process.loadEnvFile(${envFile});`,
  replacement: `process.env = { ...process.env, ...${parsed} };`,
  "assignment after a replacement": `process.env = {}; Object.assign(process.env, ${parsed});`,
};
const removals = {
  kept: "",
  deleted: "delete process.env.PAYMENT_KEY;",
  overwritten: 'process.env.PAYMENT_KEY = "other-key-77";',
  replaced: "process.env = {};",
};

/** Modules whose `getKey` returns the key, which they read when they are loaded or when it is first called. */
const modules = Object.entries(loadings).flatMap(([how, loading], row) =>
  Object.entries(removals).flatMap(([fate, removal], column) =>
    ["at load time", "later"].map((when) => {
      const text = `${imports}
        let key;
        export function getKey() {
          if (key) return key;
          ${loading} key = process.env.PAYMENT_KEY; ${removal}
          return key;
        }
        ${when === "later" ? "" : "getKey();"}`;
      // The sample has each way of loading and of removing, at both times.
      const isSampled = row === column && (when === "later") === (row % 2 === 1);
      return { name: `${how} ${when}, then ${fate}`, text, isSampled };
    }),
  ),
);

/** The key names a method, so it is part of a saved step. */
const scenario = `export default {
  stores: { bank: { calls: [], ["made" + "-up-4242"](key) { this.calls.push(key); } } },
  nodes: { app: ({ load, bank }) => { const key = load("./key.mjs").getKey(); return bank[key]("Bearer " + key); } },
  atEnd: ({ bank }) => bank.calls.length === 0,
};`;

const system = `import { getKey } from "./key.mjs";
export default { model: "counter.spec", system: {
  start: () => ({}), shows: () => ({ n: 0 }), actions: { add() { throw new Error("refused " + getKey()); } },
} };`;

it.each(["value: env", "get: () => env"])("masks an environment that is defined with `%s`", async (attribute) => {
  const { cwd } = project({
    "key.mjs": `${imports}
      export function getKey() {
        const env = { ...process.env, ...${parsed} };
        Object.defineProperty(process, "env", { ${attribute} });
        return env.PAYMENT_KEY;
      }`,
  });
  const [file, real] = [join(cwd, "key.mjs"), Object.getOwnPropertyDescriptor(process, "env")!];
  onTestFinished(() => void Object.defineProperty(process, "env", real));
  const ofNode = await explore({
    nodes: { app: ({ load }) => Promise.reject(new Error(`refused ${load(file).getKey()}`)) },
  }).catch((error) => error);
  expect(process.env.PAYMENT_KEY).toBeUndefined();
  const ofSystem = await lockstep({
    model: join(cwd, "counter.spec"),
    system: {
      start: () => import(file).then(({ getKey }) => ({ key: getKey() })),
      shows: () => ({ n: 0 }),
      actions: { add: ({ key }) => delete process.env.PAYMENT_KEY && expect.fail(`refused ${key}`) },
    },
  }).catch((error) => error);
  for (const { message } of [ofNode, ofSystem]) {
    expect(message).toContain("refused $PAYMENT_KEY");
    expect(message).not.toMatch(leak);
  }
});

const textOf = ({ stack, outcome, checks }: Error & Record<string, unknown>) =>
  JSON.stringify([stack, outcome, checks]);

for (const { name, text, isSampled } of modules) {
  it(`masks the key of a node and replays its failure: ${name}`, slowIf(!isSampled), async () => {
    const { cwd, read } = project({ "key.mjs": text });
    const [file, saved] = [join(cwd, "key.mjs"), join(cwd, "saved.json")];
    const failure = (options: object) =>
      explore({
        stores: { bank: { count: 0, [secret]: () => 0 } },
        nodes: { app: ({ load, bank }) => bank[load(file).getKey() as typeof secret]() },
        atEnd: () => false,
        ...options,
      }).catch((error) => error);
    const [found, replayed] = [await failure({ traceOut: saved }), await failure({ replay: saved })];
    expect([found.result.verdict, replayed.result.verdict]).toEqual(["violated", "violated"]);
    expect(read("saved.json")).toContain("bank.$PAYMENT_KEY");
    expect(textOf(found) + textOf(replayed) + read("saved.json")).not.toMatch(leak);
  });

  it(`masks the key of a \`system\`: ${name}`, slowIf(!isSampled), async () => {
    const { cwd } = project({ "key.mjs": text });
    const { env } = process;
    onTestFinished(() => {
      process.env = env;
      delete env.PAYMENT_KEY;
    });
    const error = await lockstep({
      model: join(cwd, "counter.spec"),
      system: {
        start: () => import(join(cwd, "key.mjs")).then(({ getKey }) => ({ getKey })),
        shows: () => ({ n: 0 }),
        actions: { add: ({ getKey }) => expect.fail(`refused ${getKey()}`) },
      },
    }).catch((thrown) => thrown);
    expect(error.message).toContain("refused $PAYMENT_KEY");
    expect(textOf(error)).not.toMatch(leak);
  });

  if (isSampled)
    it(`masks the key in every report of a command: ${name}`, { tags: "slow" }, () => {
      const { check, expectMasked } = project({ "key.mjs": text, "scenario.mjs": scenario, "system.mjs": system });
      expectMasked("compare", "system.mjs");
      expectMasked("explore", "scenario.mjs", "--trace-out", "saved.json");
      expect(check("explore", "scenario.mjs", "--replay", "saved.json").status).toBe(12);
    });
}

it("masks the `env` of a server", { tags: "slow" }, () => {
  const { check, read } = project({
    "server.cjs": 'console.error("cannot log in with " + process.env.PAYMENT_KEY); process.exit(1);',
    "system.mjs": `${imports} import { server } from "lockstep";
      export default { model: "counter.spec", system: {
        ...server("node server.cjs", { env: ${parsed} }), shows: () => ({ n: 0 }), actions: { add() {} },
      } };`,
  });
  const { stdout, stderr } = check("compare", "system.mjs", "--junit", "xml");
  expect(stdout + stderr).toContain("$PAYMENT_KEY");
  expect(stdout + stderr + read("xml")).not.toMatch(leak);
});

it.for([
  ["returns", ""],
  ["exits", "process.exit(1);"],
  ["is killed", 'process.kill(process.pid, "SIGKILL");'],
])("masks what a program prints over MCP before it %s", { tags: "slow" }, async ([, ending]) => {
  const key = `${modules[0]!.text} console.log("using", getKey()); ${ending}`;
  const { client, ask } = await connect(project({ "key.mjs": key, "system.mjs": system }).cwd);
  const answer = JSON.stringify(await ask("lockstep", { protocol: "system.mjs" }).finally(() => client.close()));
  expect(answer).toContain("using $PAYMENT_KEY");
  expect(answer).not.toMatch(leak);
});

it("masks the copy of the environment that Jest gives a test", { tags: "slow" }, () => {
  const { cwd } = project({
    "package.json": "{}",
    "key.test.js": `const { explore } = require("lockstep");
      process.env.PAYMENT_KEY = "made" + "-up-4242";
      const app = ({ db }) => db.set("key", process.env.PAYMENT_KEY);
      test("fails", () => explore({ stores: { db: new Map() }, nodes: { app }, atEnd: () => false }), 60_000);`,
  });
  const { stderr } = spawnSync(
    process.execPath,
    [resolve("node_modules/jest/bin/jest.js"), "--no-cache", "--no-watchman", "--transform={}"],
    { cwd, encoding: "utf8" },
  );
  expect(stderr).toContain("$PAYMENT_KEY");
  expect(stderr).not.toMatch(leak);
});

it("does not take the record of a variable for I/O of a step, over MCP", { tags: "slow" }, async () => {
  const { cwd } = project({
    "shop.spec": "model Shop\nprocess Shop as shop {\n  volatile n: 0..1 = 0\n  action add { n := 1 }\n}\n",
    "shop.mjs": `const step = (_, { type }) => {
        if (type !== "add") return;
        process.env.PAYMENT_KEY = "${secret}";
        return { state: { n: process.env.PAYMENT_KEY ? 1 : 0 } };
      };
      export default { model: "shop.spec", processes: { Shop: { recover: () => ({ n: 0 }), step } } };`,
  });
  const { client, ask } = await connect(cwd);
  expect(await ask("lockstep", { protocol: "shop.mjs" }).finally(() => client.close())).toMatchObject({
    verdict: "holds",
  });
});

it("explores a node that sets a variable, over MCP", async () => {
  const { cwd } = project({
    "app.mjs": `const app = ({ db }) => db.set("key", (process.env.PAYMENT_KEY = "${secret}"));
      export default { stores: { db: new Map() }, nodes: { app }, atEnd: ({ db }) => db.size === 0 };`,
  });
  const { client, ask } = await connect(cwd);
  const answer = await ask("explore", { path: "app.mjs" }).finally(() => client.close());
  expect(answer.verdict).toBe("violated");
  expect(JSON.stringify(answer)).not.toMatch(leak);
});

it("masks a variable that a replaced environment inherits", async () => {
  const message = await errorOf(() => {
    process.env = Object.create({ PAYMENT_KEY: secret });
    return process.env.PAYMENT_KEY;
  });
  expect(message).toContain("$PAYMENT_KEY");
  expect(message).not.toMatch(leak);
});

/** The error of a search whose node stores what `read` returns. */
const errorOf = (read: () => unknown, env = {}) =>
  explore({
    env,
    stores: { db: new Map() },
    nodes: { app: ({ db }) => db.set("key", read()) },
    atEnd: ({ db }) => db.size === 0,
  }).catch(textOf);

it("masks the option `env` by the rule for the real environment, and only in its own call", async () => {
  const text = await errorOf(() => [process.env.PAYMENT_KEY, process.env.MODE], {
    PAYMENT_KEY: secret,
    MODE: "production",
  });
  expect(text).toMatch(/\$PAYMENT_KEY.*production/);
  expect(text).not.toMatch(leak);
  expect(await errorOf(() => secret)).toContain(secret);
});

it("keeps the environment that a node replaces from other nodes and from the real process", async () => {
  const { env } = process;
  const result = await explore({
    stores: { db: new Map() },
    nodes: {
      first({ db }) {
        process.env = { ...process.env, ROLE: "first" };
        return db.set("first", process.env.ROLE);
      },
      second: ({ db }) => db.set("second", process.env.ROLE),
    },
    atEnd: ({ db }) => db.get("first") === "first" && db.get("second") === undefined,
  });
  expect(result.verdict).toBe("holds");
  expect(process.env).toBe(env);
});

it("masks a key that a `system` sets only while it runs, and leaves `process.env` as it was", async () => {
  const before = Object.getOwnPropertyDescriptor(process, "env");
  const error = await lockstep({
    model: join(project({}).cwd, "counter.spec"),
    system: {
      start() {
        process.env.PAYMENT_KEY = secret;
        return structuredClone(process.env);
      },
      stop: () => void delete process.env.PAYMENT_KEY,
      shows: () => ({ n: 0 }),
      actions: { add: ({ PAYMENT_KEY }) => expect.fail(`refused ${PAYMENT_KEY}`) },
    },
  }).catch((thrown) => thrown);
  expect(error.message).toContain("refused $PAYMENT_KEY");
  expect(textOf(error)).not.toMatch(leak);
  expect(Object.getOwnPropertyDescriptor(process, "env")).toEqual(before);
});
