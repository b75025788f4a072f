/** Tests which of npm's settings become options again. */
import { expect, it } from "vitest";
import { withOptionsFromNpm } from "../../../../src/apps/cli/npm-options.ts";

type Texts = Record<string, string>;

const environmentWith = (settings: Texts, script = "'lockstep'"): Texts => ({
  npm_lifecycle_script: script,
  npm_config_yes: "",
  ...Object.fromEntries(Object.entries(settings).map(([name, value]) => [`npm_config_${name}`, value])),
});

function recover(line: string, environment: Texts, files: Texts = {}): [line: string, notes: string] {
  const notes: string[] = [];
  const { args } = withOptionsFromNpm(
    line.split(" "),
    environment,
    (note) => notes.push(note),
    (path) => files[path] ?? "",
  );
  return [args.join(" "), notes.join("\n")];
}

it.each<[string, Texts, string]>([
  ["-- a", { all: "true" }, "--all -- a"],
  ["a", { set: "N=1\n\nM=2", max_states: "5" }, "a --set=N=1 --set=M=2 --max-states=5"],
  ["a", { coverage: "true", max_memory: "1G" }, "a --max-memory=1G --coverage"],
  ["prove a", { search: "" }, "prove a --no-search"],
  ["history a", { keyed: "" }, "history a --no-keyed"],
  ["compare a", { search: "small" }, "compare a --search=small"],
])("recovers the options of `%s` from %j, once", (line, settings, expected) => {
  const environment = environmentWith(settings);
  expect(recover(line, environment)).toEqual([expected, expect.stringContaining("has recovered")]);
  expect(recover(line, environment)).toEqual([line, ""]);
});

it.each<[string, Texts, string, string]>([
  ["lib -- a", { models: "true" }, "lib --models", "--models"],
  ["N=1 a", { loglevel: "silent" }, "N=1 a", "-s"],
  ["a", { loglevel: "verbose" }, "a", "--verbose"],
])("reports what `%s` has lost to %j", (line, settings, expected, flag) => {
  const note = expect.stringContaining(`\`${flag}\`, which Lockstep cannot recover`);
  expect(recover(line, environmentWith(settings))).toEqual([expected, note]);
});

it("leaves npm's own options, and those of another program", () => {
  const own = { audit: "", fund: "", cache: "/c", loglevel: "silent", force: "true", strict_ssl: "", json: "" };
  expect(recover("a -s N=1", environmentWith(own))).toEqual(["a -s N=1", ""]);
  expect(recover("a", environmentWith({ coverage: "true" }, "vitest"))).toEqual(["a", ""]);
});

it("leaves what npm's files set, unless the command line has changed it", () => {
  const files = { ".npmrc": "depth = 0\r\njson\n; exact=true\nall=true", user: 'loglevel="warn"\ndepth=5' };
  const settings = { userconfig: "user", depth: "0", json: "true", loglevel: "warn" };
  const recovered = (more: Texts) => recover("a", environmentWith({ ...settings, ...more }), files);
  expect(recovered({})).toEqual(["a", ""]);
  expect(recovered({ depth: "5", exact: "true" })[0]).toBe("a --exact --depth=5");
  expect(recovered({ all: "true" })).toEqual(["a", expect.stringContaining("`all` is ignored")]);
});

it("warns of a lost short option, so that a strict check fails", () => {
  const { warnings } = withOptionsFromNpm(
    ["a"],
    environmentWith({ cwide: "true", sass_binary_site: "x" }),
    () => {},
    () => "",
  );
  expect(warnings).toMatchObject([{ rule: "ignored-option", message: expect.stringContaining("`-cwide`") }]);
});
