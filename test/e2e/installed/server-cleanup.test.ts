/** Checks that no server survives its check, however a test runner or a signal ends that. */
// @module-tag node
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join, resolve } from "node:path";
import { expect, it, vi } from "vitest";
import { slowIf } from "../../tiers.ts";
import { installedProject } from "./package.ts";

/** The shared server ignores SIGTERM. With `END`, the first call pauses it, and then never returns or sends that signal. */
const check = `simulate({ model: "m.spec", system: {
  ...server("sh -c 'node server.cjs; true'", { shared: true }),
  actions: { put(one) {
    writeFileSync("server.json", JSON.stringify({ port: one.port, folder: one.folder }));
    const { END } = process.env;
    if (END) one.pause();
    if (END?.startsWith("SIG")) process.kill(process.pid, END);
    return END ? new Promise(() => {}) : true;
  } },
  answers: ["done"],
  timeout: 100_000,
} }, { seeds: 2 })`;
/** A test that gives up on its check, as after a timeout. */
const test = `test("t", () => Promise.race([${check}, (async () => {
  while (!process.env.END || !existsSync("server.json")) await new Promise((done) => setTimeout(done, 20).unref());
})()]), 100_000);`;
const imports = 'import { existsSync, writeFileSync } from "node:fs"; import { server, simulate } from "lockstep";';
const files = {
  "package.json": "{}",
  "m.spec": "model M\nghost done: Bool = False\naction put { done := True }\n",
  "server.cjs": 'process.on("SIGTERM", Object); require("node:net").createServer().listen(process.env.PORT);',
  "script.mjs": `${imports} await ${check};`,
  "v.test.mjs": `${imports} import { test } from "vitest"; ${test}`,
  "j.test.js": `const { existsSync, writeFileSync } = require("node:fs"), { server, simulate } = require("lockstep"); ${test}`,
};
const vitest = "node_modules/vitest/vitest.mjs run v.test.mjs --root . --pool";
const jest = "node_modules/jest/bin/jest.js j.test.js --no-cache --no-watchman --forceExit";

for (const [line, END] of [
  ["script.mjs", "SIGKILL"],
  ["script.mjs", "SIGINT"],
  ["script.mjs", "SIGTERM"],
  [`${vitest} forks`, ""],
  [`${vitest} forks`, "hang"],
  [`${vitest} threads`, "hang"],
  [jest, ""],
  [jest, "SIGKILL"],
])
  it(`leaves nothing after ${line} with END=${END}`, slowIf(line !== "script.mjs" || END !== "SIGKILL"), async () => {
    const cwd = mkdtempSync(join(await installedProject(), "cleanup "));
    mkdirSync(join(cwd, "node_modules"));
    for (const name of ["vitest", "jest"]) symlinkSync(resolve("node_modules", name), join(cwd, "node_modules", name));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const child = spawn(process.execPath, line.split(" "), { cwd, env: { ...process.env, END }, stdio: "ignore" });
    const [code] = await once(child, "exit");
    if (!END) expect(code).toBe(0);
    const { port, folder } = JSON.parse(readFileSync(join(cwd, "server.json"), "utf8"));
    await vi.waitFor(() => expect(existsSync(folder)).toBe(false), { timeout: 60_000 });
    await expect(once(connect(port, "127.0.0.1"), "connect")).rejects.toThrow("ECONNREFUSED");
  });
