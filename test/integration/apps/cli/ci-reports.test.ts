/** Tests what a CI job needs: paths from the repository's root, and output without commands for the runner. */
import { spawnSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { ciCommandFilter } from "../../../../src/host/ci-commands.ts";
import { jsonText } from "../../../../src/output/report/index.ts";
import { project } from "../../../e2e/editors/project.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const model = "model Bad\nstate n: 0..1 = 0\naction go { n := 1 }\ninvariant Zero: n = 0\n";
const run = (cwd: string, ...args: string[]) =>
  spawnSync(process.execPath, [resolve("dist/cli.js"), ...args], { cwd, encoding: "utf8" });

it.each([
  ["a folder", "services/pay/bad.spec"],
  ["a file", "services/pay/bad.spec"],
  ["missing", "bad.spec"],
])("if `.git` is %s, reports name the model %s", { tags: "slow" }, (git, path) => {
  const root = project({});
  const cwd = join(root, "services/pay");
  mkdirSync(cwd, { recursive: true });
  writeFileSync(join(cwd, "bad.spec"), model);
  if (git === "a folder") mkdirSync(join(root, ".git"));
  if (git === "a file") writeFileSync(join(root, ".git"), "gitdir: elsewhere\n");
  expect(run(cwd, ..."bad.spec -w 1 --sarif r.sarif --junit r.xml --coverage r.lcov".split(" ")).status).toBe(12);
  expect(["r.sarif", "r.xml", "r.lcov"].map((name) => readFileSync(join(cwd, name), "utf8"))).toEqual(
    [`"uri": "${path}"`, `file="${path}"`, `SF:${path}\n`].map((part) => expect.stringContaining(part)),
  );
});

describe("a CI command", () => {
  const command = /##\w*\[|^\s*::.*::/m;
  const printed = "a ##[error]b ##vso[c] ###teamcity[d]\n ::error f=1::e\r\u00a0::::\n::1 - é\na::b::\n# #[ ##a b[\n";
  const escaped =
    "a ##\\[error]b ##vso\\[c] ###teamcity\\[d]\n ::error f=1:\\:e\r\u00a0:::\\:\n::1 - é\na::b::\n# #[ ##a b[\n";

  it("in a stream is escaped wherever the chunks end", () => {
    const bytes = Buffer.from(printed);
    for (let size = 1; size <= bytes.length; size++) {
      const filter = ciCommandFilter();
      const starts = Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => at * size);
      expect(`${Buffer.concat(starts.map((at) => filter(bytes.subarray(at, at + size))))}`).toBe(escaped);
    }
    expect(escaped).not.toMatch(command);
  });

  it("in JSON keeps its value", () => {
    expect([JSON.parse(jsonText(printed)), command.test(jsonText(printed))]).toEqual([printed, false]);
  });

  it("in a printed model is escaped only on a runner", async () => {
    const text = `// ##[error]x\n${model}`;
    const outputOf = async (environment: Record<string, string>) => {
      const host = createFakeHost(new Map([["a.spec", text]]), { environment });
      await main(["fmt", "a.spec"], host);
      return host.written.findLast(({ stream }) => stream === "output")?.text;
    };
    expect(await outputOf({})).toContain("// ##[error]x");
    expect(await outputOf({ GITHUB_ACTIONS: "true" })).toContain("// ##\\[error]x");
  });

  it.each([
    ["explore", "race.mjs"],
    ["explore", "race.mjs", "--json", "--junit", "/dev/stderr"],
    ["compare", "one.spec", "--run", "P=node server.mjs"],
  ])("from a user's code is not printed by `%s %s`", { tags: "slow" }, (...args) => {
    const text = JSON.stringify("mark ##[error]a\n::error::b\n");
    const cwd = project({
      "race.mjs": `console.error(${text});
export default { nodes: { a: async () => { process.stderr.write(${text}); throw new Error(${text}); } } };`,
      "one.spec": "model One\nprocess P as p {\n  durable n: 0..1 = 0\n  action go { n := 1 }\n}\n",
      "server.mjs": `console.error(${text}); setTimeout(() => console.log("{}"), 100);`,
    });
    const { stdout, stderr } = run(cwd, ...args);
    expect(stdout + stderr).toContain("mark ##\\[error]a");
    expect(stdout + stderr).not.toMatch(command);
    if (args.includes("--json")) expect(JSON.stringify(JSON.parse(stdout))).toContain("mark ##[error]a");
  });
});
