/** Tests which of npm's settings are refused as options that npm has taken. */
import { expect, it } from "vitest";
import { refusalOfNpm } from "../../../../src/apps/cli/npm-options.ts";

type Texts = Record<string, string>;

const environmentWith = (settings: Texts, script = "'lockstep'"): Texts => ({
  npm_lifecycle_script: script,
  npm_config_yes: "",
  ...Object.fromEntries(Object.entries(settings).map(([name, value]) => [`npm_config_${name}`, value])),
});

const refusal = (line: string, environment: Texts, files: Texts = {}) =>
  refusalOfNpm(line.split(" "), environment, (path) => files[path] ?? "");

it.each<[string, Texts, string]>([
  ["-- a", { all: "true" }, " --all -- a`"],
  ["a", { set: "N=1\n\nM=2", max_states: "5" }, " a --set=N=1 --set=M=2 --max-states=5`"],
  ["a", { coverage: "true" }, " a --coverage`"],
  ["prove a", { search: "" }, " prove a --no-search`"],
  ["compare a", { search: "small" }, " compare a --search=small`"],
  ["a", { cwide: "true", sass_binary_site: "x" }, " a -cwide`"],
  ["lib a", { models: "true" }, "` with the same arguments"],
])("gives the right command for `%s` and %j, and does not refuse a child", (line, settings, rest) => {
  const environment = environmentWith(settings);
  expect(refusal(line, environment)?.split("run `npx --no-install lockstep")[1]).toBe(rest);
  expect(refusal(line, environment)).toBeUndefined();
});

it("accepts npm's own options, those of another program, and a switch that has arrived", () => {
  const own = { audit: "", fund: "", cache: "/c", loglevel: "silent", force: "true", strict_ssl: "", json: "" };
  expect(refusal("a -s N=1", environmentWith(own))).toBeUndefined();
  expect(refusal("a", environmentWith({ coverage: "true" }, "vitest"))).toBeUndefined();
  expect(refusal("a --strict", environmentWith({ strict: "true" }))).toBeUndefined();
});

it("accepts what npm's files set, unless the command line has changed it", () => {
  const files = { ".npmrc": "depth = 0\r\njson\n; exact=true\nall=true", user: 'loglevel="warn"\ndepth=5' };
  const settings = { userconfig: "user", depth: "0", json: "true", all: "true", loglevel: "warn" };
  expect(refusal("a", environmentWith(settings), files)).toBeUndefined();
  expect(refusal("a", environmentWith({ ...settings, depth: "5", exact: "true" }), files)).toContain(
    "npm took `--exact`, `--depth`",
  );
});
