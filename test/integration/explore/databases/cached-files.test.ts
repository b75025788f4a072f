/** The files of a new PostgreSQL server are cached between processes. A wrapper counts the runs of `initdb`. */
// @module-tag slow
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { crc32 } from "node:zlib";
import { afterAll, beforeAll, expect, it } from "vitest";
import { findProgram } from "../../../../src/explore/databases/core/programs.ts";
import { Backend } from "../../../../src/explore/databases/postgres/backend.ts";
import { startOnNewFolder } from "../../../../src/explore/databases/postgres/data-folder.ts";

const search = { product: "PostgreSQL", names: ["postgres"], folders: /^(?:\d+|postgresql(?:@\d+)?)$/, packages: {} };
const real = fs.realpathSync(findProgram(search, { bin: process.env.LOCKSTEP_SERVERS, env: process.env }));
const root = fs.mkdtempSync("/tmp/cached-files-");
const [program, log, folder] = ["postgres", "runs", "cache/lockstep"].map((name) => join(root, name));
const wrap = (name, text) => fs.writeFileSync(join(root, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
const cacheFile = () => join(folder, fs.readdirSync(folder)[0]);

beforeAll(() => {
  // Under root, the programs run as another user.
  fs.chmodSync(root, 0o755);
  fs.writeFileSync(log, "");
  fs.chmodSync(log, 0o666);
  wrap("postgres", `exec '${real}' "$@"`);
  wrap("initdb", `printf . >>${log}; exec '${dirname(real)}/initdb' "$@"`);
});
afterAll(() => fs.rmSync(root, { recursive: true }));

/** Starts a server, and checks that it is new and takes only its own password. */
async function start(variables = {}) {
  const run = `"$PROGRAM" -D data -c listen_addresses= -c unix_socket_directories="$FOLDER" -c fsync=off`;
  const env = { PATH: `${root}:${process.env.PATH}`, XDG_CACHE_HOME: dirname(folder), ...variables };
  const command = { product: "PostgreSQL", program, run, stopSignal: "QUIT", refusesRoot: true };
  const server = await startOnNewFolder(command, { env });
  try {
    const backend = await Backend.open(server, "postgres");
    await backend.query("create role app");
    await expect(Backend.open({ folder: server.folder, password: "unset" }, "postgres")).rejects.toThrow("password");
  } finally {
    await server.stop();
  }
}

async function runsIn(work) {
  const before = fs.statSync(log).size;
  await work();
  return fs.statSync(log).size - before;
}

it("keeps one file, also if two servers start at once", async () => {
  expect([await runsIn(() => Promise.all([start(), start()])), await runsIn(start)]).toEqual([2, 0]);
  expect(fs.readdirSync(folder)).toHaveLength(1);
});

/** Gives the cache file other contents with a correct checksum. */
function replaceArchive(change) {
  const bytes = fs.readFileSync(cacheFile());
  const end = bytes.indexOf("\n");
  const data = change(bytes.subarray(end + 1));
  fs.writeFileSync(
    cacheFile(),
    `${JSON.stringify({ ...JSON.parse(bytes.subarray(0, end)), checksum: crc32(data) })}\n`,
  );
  fs.appendFileSync(cacheFile(), data);
}

it.each([
  ["is truncated", () => fs.truncateSync(cacheFile(), 5_000_000)],
  ["cannot be unpacked", () => replaceArchive((data) => data.subarray(0, 5_000_100))],
  ["is from another build of the server", () => wrap("postgres", `exec '${real}' "$@" # updated`)],
  ["lacks a locale that has been installed", () => wrap("locale", "echo de_DE.utf8")],
])("replaces a file that %s", async (_, spoil) => {
  await start();
  spoil();
  expect([await runsIn(start), await runsIn(start), fs.readdirSync(folder).length]).toEqual([1, 0, 1]);
});

it.each([
  ["the cache is off", { NODE_DISABLE_COMPILE_CACHE: "1" }],
  ["the cache folder cannot be created", { XDG_CACHE_HOME: log }],
])("runs `initdb` if %s", async (_, variables) => expect(await runsIn(() => start(variables))).toBe(1));

it("runs `initdb`, and stores nothing, if `tar` fails", async () => {
  await start();
  const { ino } = fs.statSync(cacheFile());
  wrap("tar", "echo part; exit 1");
  expect([await runsIn(start), fs.statSync(cacheFile()).ino]).toEqual([1, ino]);
});
