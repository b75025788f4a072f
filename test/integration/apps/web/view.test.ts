/** Tests `check view` without a browser: what it serves, which requests it accepts, and what it exports. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { get, type IncomingMessage } from "node:http";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import type { Site } from "../../../../src/output/view/index.ts";

const command = [resolve("dist/cli.js"), "view"];
const view = (cwd: string, ...args: readonly string[]) =>
  spawnSync(process.execPath, [...command, ...args], { cwd, encoding: "utf8" });

function projectWith(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), "view-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, "shop", name)), { recursive: true });
    writeFileSync(join(root, "shop", name), text);
  }
  return join(root, "shop");
}

it("exports a site under 1.15 MiB with the model and its imports, but none of the user's other files", {
  tags: "slow",
}, () => {
  const folder = projectWith({
    "cart.spec": 'use "lockstep/consensus"\nuse "spec/consensus"\nmodel Cart\n',
    "spec/consensus.spec": "theory Mine\n",
    "secret.spec": "model Secret\n",
  });
  expect(view(folder, "cart.spec", "--out", "site").status).toBe(0);
  const read = (name: string) => readFileSync(join(folder, "site", name), "utf8");
  const { files, opened }: Site = JSON.parse(read("site.json"));
  expect(opened).toEqual({ path: "shop/cart.spec" });
  const users = Object.keys(files).filter((path) => !/^(?:examples|models|spec)\//.test(path));
  expect(users).toEqual(["shop/cart.spec", "shop/spec/consensus.spec"]);
  expect(files["spec/consensus.spec"]).toContain("theory Consensus");
  const downloaded = readdirSync(join(folder, "site"));
  const sizes = downloaded.map((name) => gzipSync(read(name)).length);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(1.15 * 2 ** 20);
});

it("reports invalid arguments, and does not overwrite an existing page", { tags: "slow" }, () => {
  const folder = projectWith({ "cart.spec": "model Cart\n", "index.html": "mine", "run.jsonl": "" });
  for (const [shows = "", ...args] of [
    ["did you mean `cart.spec`?", "card.spec"],
    ["such as `cart.spec`", "."],
    ["unknown-configuration", "cart.spec", "--config", "large"],
    [" conform`", "run.jsonl"],
    ["port 70000", "--port", "70000"],
    ["refusing to overwrite `index.html`", "--out", "."],
  ])
    expect(view(folder, ...args)).toMatchObject({ status: 151, stderr: expect.stringContaining(shows) });
});

it("accepts a configuration that only one of the file's models has", { tags: "slow" }, () => {
  const folder = projectWith({ "two.spec": "model A\nmodel B\ncheck large { } expect holds\n" });
  expect(view(folder, "two.spec", "--config", "large", "--out", "site").status).toBe(0);
});

it("opens a bundled model from any folder", { tags: "slow" }, () => {
  const folder = projectWith({ "cart.spec": "" });
  expect(view(folder, "models/raft.spec", "--out", ".").status).toBe(0);
  expect(JSON.parse(readFileSync(join(folder, "site.json"), "utf8")).opened).toEqual({ path: "models/raft.spec" });
});

it("serves localhost only, announces saves, and exits when interrupted", async () => {
  const cwd = projectWith({ "cart.spec": 'use "later"\nmodel Cart\n' });
  const server = spawn(process.execPath, [...command, "cart.spec", "--port", "0"], { cwd });
  onTestFinished(() => void server.kill());
  const [address = ""] = /http\S+/.exec(String(await once(server.stdout, "data"))) ?? [];
  const ask = (path: string, host = "localhost") =>
    new Promise<IncomingMessage>((answer) => get(address, { path, headers: { host } }, answer));
  expect((await ask("/")).headers).toMatchObject({ "cross-origin-embedder-policy": "require-corp" });
  expect((await ask("/site.json")).headers["content-type"]).toBe("application/json; charset=utf-8");
  expect((await ask("/site.json", "localhost.example.org")).statusCode).toBe(403);
  for (const path of ["/cart.spec", "/../cli.js", "/%"]) expect((await ask(path)).statusCode).toBe(404);

  const saves = await ask("/saved");
  writeFileSync(join(cwd, "later.spec"), "theory Later\n");
  await once(saves, "data");
  const site: Site = await (await fetch(`${address}site.json`)).json();
  expect(site.files["later.spec"]).toBe("theory Later\n");
  server.kill("SIGINT");
  expect(await once(server, "exit")).toEqual([0, null]);
});

it("finds the model of a saved trace, and says what is wrong with either", { tags: "slow" }, () => {
  const [model, trace] = ["counter.spec", "counter.itf.json"].map((name) =>
    readFileSync(`test/fixtures/saved-trace/${name}`, "utf8"),
  );
  const folder = projectWith({
    "moved.spec": model!,
    "other.spec": "model Other\n",
    "t.itf.json": trace!,
    "x.json": "{",
  });
  for (const [shows = "", ...args] of [
    ["`view t.itf.json models/that.spec`", "t.itf.json"],
    ["Counter", "t.itf.json", "other.spec"],
    ["unknown-configuration", "t.itf.json", "moved.spec", "--config", "large"],
    ["not valid JSON", "x.json"],
    ["too many paths", "moved.spec", "other.spec"],
  ])
    expect(view(folder, ...args, "--out", "site")).toMatchObject({
      status: 151,
      stderr: expect.stringContaining(shows),
    });
  expect(view(folder, "t.itf.json", "moved.spec", "--out", "site").status).toBe(0);
  expect(JSON.parse(readFileSync(join(folder, "site/site.json"), "utf8")).opened).toEqual({
    path: "moved.spec",
    trace: { name: "t.itf.json", text: trace, model: "Counter" },
  });
});
