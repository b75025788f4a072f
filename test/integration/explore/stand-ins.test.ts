/** The option `standIns`, and the refusals that suggest it. */
// @module-tag node
import { spawnSync } from "node:child_process";
import path from "node:path";
import { expect, it } from "vitest";
import { explore } from "../../../src/index.ts";
import { endsOf, Log, outcomeOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

const mailer = {
  "node_modules/mailer/index.js": 'exports.send = () => require("transport")(); exports.version = 1',
  "node_modules/transport/index.js": 'module.exports = () => require("child_process").execFileSync("true", ["-t"])',
};
const sending = { "a.mjs": 'import { send } from "mailer"; export const run = async () => String(await send("hi"))' };

function scenario(file: string, standIns?: object) {
  const app = async ({ load, log }) => log.add(await load(file).run());
  return { stores: { log: new Log() }, nodes: { app }, standIns };
}
const logOf = (options: object) => endsOf(options, ({ log }) => log.entries);

it.each([
  ["the package mailer, through transport", sending],
  [
    "node:child_process",
    { "a.cjs": 'exports.run = () => void require("child_process").spawn("true", ["-t"]).unref()' },
  ],
])("names %s and the resource, and prints a line that works", { tags: "slow" }, async (origin, files) => {
  const file = project({ ...files, ...mailer });
  const { message } = await outcomeOf(scenario(file));
  expect(message).toContain("The command is `true -t`");
  expect(message).toContain(origin);
  const { assumptions } = await explore(scenario(file, JSON.parse(/standIns: (.*),/.exec(message)[1])));
  expect(assumptions).toEqual([expect.stringContaining("is replaced by a stand-in that does nothing")]);
});

it("lets detect-libc ask for the C library, and refuses other commands and packages", async () => {
  const systemOf = (name: string, call: string) =>
    scenario(
      project({
        "a.cjs": `exports.run = () => require("${name}")`,
        [`node_modules/${name}/index.js`]: `module.exports = String(require("child_process").spawnSync(${call}, { encoding: "utf8" }).stdout)`,
      }),
    );
  const getconf = '"getconf", ["GNU_LIBC_VERSION"]';
  const { stdout } = spawnSync("getconf", ["GNU_LIBC_VERSION"], { encoding: "utf8" });
  expect(await logOf(systemOf("detect-libc", getconf))).toEqual([JSON.stringify([String(stdout)])]);
  for (const system of [systemOf("detect-libc", '"true", []'), systemOf("other", getconf)])
    expect((await outcomeOf(system)).message).toContain("starts a process");
});

it("calls a function with the node's handles and name, also for a package that is not installed", async () => {
  const mailer = ({ log }, name) => ({ send: (text) => log.add(`${name}: ${text}`) });
  expect(await logOf(scenario(project(sending), { mailer }))).toEqual(['["app: hi","1"]']);
});

it("replaces a file however it is named, and gives the stand-in the original", async () => {
  const file = project({
    "a.ts": 'import n from "./b.js"; export const run = async () => n + (await import("./b")).default',
    "b.ts": "export default 1",
    "fake.ts": 'import n from "./b"; export default 10 * n',
  });
  const near = (name) => path.join(path.dirname(file), name);
  expect(await logOf(scenario(file, { [near("b.ts")]: near("fake.ts") }))).toEqual(["[20]"]);
  expect(await logOf(scenario(file, { [near("b.ts")]: { default: 3 } }))).toEqual(["[6]"]);
});

it("gives `noop` every export, and leaves decorated classes as they are", async () => {
  const file = project({
    "a.ts": `import * as all from "sdk"; import Client, { Traced } from "sdk/client";
      class Own extends all.Base { get() { return 7 } }
      Own = Traced()(Own) ?? Own;
      export const run = async () => (await new Client().mail.send()).close().then(() => new Own().get())`,
  });
  expect(await logOf(scenario(file, { sdk: "noop" }))).toEqual(["[7]"]);
});

it("does not pass if a stand-in keeps state outside the node", async () => {
  let sent = 0;
  const search = explore(scenario(project(sending), { mailer: { send: () => ++sent > 0 } }));
  await expect(search).rejects.toMatchObject({ verdict: "inconclusive", message: expect.stringContaining("`sent`") });
});

it("reports mistakes in the option", async () => {
  const file = project(sending);
  await expect(explore(scenario(file, { mailer: true }))).rejects.toThrow("standIns.mailer");
  await expect(explore(scenario(file, { mailer: "./absent.js" }))).rejects.toThrow("./absent.js");
  await expect(explore(scenario(file, { mailer() {} }))).rejects.toThrow("gets nothing from a function");
  const { warnings } = await explore(scenario(file, { mailer: "noop", maler: "noop" }));
  expect(warnings).toContainEqual(expect.stringContaining("maler was not used"));
});

it.each([
  "mailer.createTransport().sendMail({}).then(done)",
  "mailer.createTransport().sendMail({}, (error) => error || done())",
  'child.exec("true", (error, output) => error || output || done())',
  'child.spawn("true").on("close", (code) => code === 0 && done())',
  'promisify(child.execFile)("true").then(({ stdout }) => stdout === "" && done())',
])('lets requests overlap until "noop" completes %s', async (call) => {
  const file = project({
    "a.mjs": `import mailer from "mailer"; import child from "node:child_process"; import { promisify } from "node:util";
      let sent, count = 0;
      export const sendOnce = async () => (sent ??= await new Promise((done) => ${call}).then(() => ++count));`,
  });
  const client = ({ app }) => app.sendOnce();
  const nodes = { app: ({ load }) => load(file), a: client, b: client };
  const standIns = { mailer: "noop", "node:child_process": "noop" };
  expect(await endsOf({ nodes, standIns }, ({ a, b }) => a + b)).toEqual(["2", "3"]);
});
