/** Runs the package under Bun, Deno and Yarn Plug'n'Play, which the first run installs from npm. Needs Linux on x64. */
import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync, cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { provable, race } from "../e2e/cli/small-inputs.ts";

const packages = ["@oven/bun-linux-x64@1.5.0", "@deno/linux-x64-glibc@2.9.10", "@yarnpkg/cli-dist@4.19.0"];
const tools = resolve("node_modules/.cache/runtimes");
const bun = join(tools, "node_modules/@oven/bun-linux-x64/bin/bun");
const deno = join(tools, "node_modules/@deno/linux-x64-glibc/deno");
const yarn = join(tools, "node_modules/.bin/yarn");
const program = resolve("dist/cli.js");
let folder: string;

/** Turns off telemetry and checks for updates. As root, it also takes the network away. */
function run(...words: readonly string[]) {
  const quiet = { DO_NOT_TRACK: "1", DENO_NO_UPDATE_CHECK: "1", YARN_ENABLE_TELEMETRY: "0", YARN_ENABLE_NETWORK: "0" };
  const env = { ...quiet, PATH: process.env.PATH, HOME: folder, NODE_DISABLE_COMPILE_CACHE: "1" };
  const [name, ...args] = process.getuid?.() === 0 ? ["unshare", "--net", ...words] : words;
  const { status, stdout, stderr } = spawnSync(name!, args, { cwd: folder, env, encoding: "utf8", timeout: 200_000 });
  return { exit: status, text: stdout + stderr };
}
const ending = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });
const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);

beforeAll(() => {
  if (!existsSync(yarn))
    execFileSync("npm", ["install", "--prefix", tools, "--ignore-scripts", "--no-audit", ...packages]);
  chmodSync(deno, 0o755);
  execFileSync(process.execPath, ["build.js"]);
  folder = mkdtempSync(join(tmpdir(), "lockstep-runtimes-"));
  cpSync("examples/lock", join(folder, "lock"), { recursive: true });
  write("a.spec", provable);
  write("race.mjs", race);
  write(
    "library.mjs",
    `import { check, explore, lockstep, simulate } from ${JSON.stringify(resolve("dist/index.js"))};
    import lock from "./lock/index.mjs";
    await check("a.spec");
    for (const call of [explore, lockstep, simulate])
      await call({ ...lock, model: "lock/lock.spec" }).catch(({ message }) => console.log(message));`,
  );
}, 300_000);
afterAll(() => rmSync(folder, { recursive: true }));

describe.each([
  ["Bun", [bun, "--no-install"]],
  ["Deno", [deno, "run", "--allow-all"]],
])("%s", (name, runtime) => {
  it.each(["a.spec", "prove a.spec", "--help"])("runs %s", (line) => {
    expect(run(...runtime, program, ...line.split(" "))).toEqual(ending(0, ""));
  });

  it.each(["compare lock", "simulate lock", "explore race.mjs"])("is named by %s", (line) => {
    expect(run(...runtime, program, ...line.split(" "))).toEqual(ending(151, `under ${name}`));
  });

  it("is named by the library", () => {
    expect(run(...runtime, "library.mjs").text).toMatch(new RegExp(`^(?:.*under ${name}.*\n){3}$`));
  });
});

it("proves and explores under Yarn Plug'n'Play", () => {
  const pack = (name: string, from: string, ...files: readonly string[]): string => {
    execFileSync("tar", ["-czf", join(folder, name), "-C", from, "--transform=s,^,package/,", ...files]);
    return `file:${name}`;
  };
  write("lock/package.json", '{ "name": "lock", "version": "1.0.0", "exports": { "import": "./index.mjs" } }');
  write("service.mjs", 'import "lock";');
  write("system.mjs", 'export default { nodes: { a: ({ load }) => void load("./service.mjs") }, atEnd: () => false };');
  const dependencies = {
    lock: pack("lock.tgz", join(folder, "lock"), "package.json", "index.mjs"),
    lockstep: pack("lockstep.tgz", ".", "package.json", "dist", "spec"),
  };
  const solver = pack("z3.tgz", "node_modules/z3-solver", "package.json", "build");
  // The solver's only dependency is not loaded.
  write(
    "package.json",
    JSON.stringify({ dependencies, resolutions: { "z3-solver": solver, "async-mutex": "link:lock" } }),
  );
  write("yarn.lock", "");
  expect(run(yarn, "install")).toEqual(ending(0, "Done"));
  expect(run(yarn, "lockstep", "prove", "a.spec")).toEqual(ending(0, "is proved"));
  expect(run(yarn, "lockstep", "explore", "system.mjs")).toEqual(ending(12, "yarn lockstep explore"));
}, 600_000);
