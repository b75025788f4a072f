/**
 * Tests that no option in the table is accepted and then ignored. Commander and `validateOptions` return untyped objects,
 * so the type checker does not notice a row that nothing reads. This test looks for each row's name in the code that
 * receives the options. A use in a lower layer does not count, since nothing may pass the value on to it.
 */
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { Option } from "commander";
import ts from "typescript";
import { expect, it } from "vitest";
import { forwardedFlags } from "../../../src/apps/cli/commands/explore.ts";
import { subcommands } from "../../../src/apps/cli/commands/index.ts";
import { reportFormatNames } from "../../../src/apps/cli/invocation/reports.ts";
import { type CommandName, optionsOf, optionTable } from "../../../src/base/options/index.ts";

/** The file that receives the options, and the files or folders of lower layers to which it passes all of them. */
type Receivers = Partial<Record<CommandName, readonly string[]>>;

const ofComparePlan = ["runs/compare.ts", "runs/searches.ts", "runs/code-verdict.ts", "checker/driver/"];
const ofSimulatePlan = ["runs/simulate.ts", "runs/simulation.ts", "runs/protocol-runs.ts", "runs/code-verdict.ts"];
const ofCheckPlan = ["base/support/supervisor.ts", "runs/check/", "checker/driver/"];
const ofProvePlan = ["base/support/supervisor.ts", "runs/prove.ts", "prover/driver/"];
/** Reads `strict`: these plans pass their options to `judgeWarnings`. */
const judge = "output/report/checks/warnings.ts";
/** Reads `verbose`: these plans pass their options to the summary. */
const wording = "output/report/summary/facts.ts";

const ofFlags: Receivers = {
  check: ["apps/cli/arguments.ts", ...ofCheckPlan],
  prove: ["apps/cli/commands/prove.ts", ...ofProvePlan],
  view: ["apps/cli/commands/view.ts"],
  fmt: ["apps/cli/commands/fmt.ts"],
  eval: ["apps/cli/commands/eval.ts", "base/support/supervisor.ts"],
  explore: ["apps/cli/commands/explore.ts"],
  compare: ["apps/cli/commands/compare.ts", ...ofComparePlan, wording],
  simulate: ["apps/cli/commands/simulate.ts", ...ofSimulatePlan, wording],
  code: ["apps/cli/commands/code.ts"],
  cluster: ["apps/cli/cluster/cluster.ts"],
  node: ["apps/cli/cluster/node.ts"],
  conform: ["apps/cli/commands/conform.ts", "runs/log-check.ts"],
  history: [
    "apps/cli/commands/history.ts",
    "runs/history.ts",
    "runs/history-phases.ts",
    "traces/histories/",
    "base/support/supervisor.ts",
    wording,
  ],
  merge: ["apps/cli/cluster/merge.ts"],
  new: ["apps/cli/commands/new.ts"],
  types: ["apps/cli/commands/types.ts"],
  worker: ["apps/cli/commands/worker.ts"],
};

const ofLibraryOptions: Receivers = {
  check: ["api/check.ts", ...ofCheckPlan, judge],
  prove: ["api/prove.ts", "host/model-path.ts", ...ofProvePlan, judge],
  load: ["api/load.ts", "runs/jobs.ts"],
  explore: ["api/explore.ts", "runs/exploration.ts", "explore/", "checker/driver/request/request.ts"],
  redis: ["api/database-stores.ts"],
  postgres: ["api/database-stores.ts"],
  compare: ["api/lockstep.ts", ...ofComparePlan, "conformance/compare/"],
  simulate: ["api/simulate.ts", ...ofSimulatePlan],
  asyncProcess: ["api/async-process.ts"],
  conform: ["api/conform.ts", "runs/log-check.ts", judge],
};

/** The flags that need no read by name. */
const otherFlags: Partial<Record<CommandName, readonly string[]>> = {
  // These become library options, which must be read.
  explore: forwardedFlags,
  // Clients pass these, and they ask for what the server does anyway.
  lsp: ["stdio", "clientProcessId"],
};

const holdsOptions = /request|options|settings|given|limit|overrides|protocol/i;

/** The name in `request.name`, `const { name } = options` or the parameter `{ name }: Request`. */
function optionReadBy(node: ts.Node): string | undefined {
  if (ts.isPropertyAccessExpression(node)) {
    const owner = ts.isPropertyAccessExpression(node.expression) ? node.expression.name : node.expression;
    return holdsOptions.test(owner.getText()) ? node.name.text : undefined;
  }
  if (!ts.isBindingElement(node) || node.dotDotDotToken) return undefined;
  const { initializer, type } = node.parent.parent as ts.VariableDeclaration;
  const isOption = ts.isParameter(node.parent.parent) || holdsOptions.test((type ?? initializer)?.getText() ?? "");
  return isOption ? (node.propertyName ?? node.name).getText() : undefined;
}

const parsed = new Map<string, { readonly reads: string[]; readonly imports: string[] }>();

function parse(file: string) {
  if (parsed.has(file)) return parsed.get(file)!;
  const found = { reads: [], imports: [] };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) && node.importClause?.isTypeOnly) return;
    if (ts.isStringLiteral(node) && /^\..*\.ts$/.test(node.text))
      found.imports.push(posix.join(posix.dirname(file), node.text));
    const name = optionReadBy(node);
    if (name) found.reads.push(name);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, readFileSync(`src/${file}`, "utf8"), ts.ScriptTarget.Latest, true));
  parsed.set(file, found);
  return found;
}

const filesIn = (path: string): readonly string[] =>
  path.endsWith("/")
    ? readdirSync(`src/${path}`, { recursive: true }).flatMap((name) => (name.endsWith(".ts") ? path + name : []))
    : [path];

/** The options that these files read, or the files of the command line and the library that they import. */
function optionsReadIn(paths: readonly string[] = []): ReadonlySet<string> {
  // The set grows during the iteration.
  const files = new Set(paths.flatMap(filesIn));
  for (const file of files)
    for (const other of parse(file).imports)
      if (/^(apps\/cli|api)\//.test(other) && other !== "apps/cli/commands/index.ts") files.add(other);
  return new Set([...files].flatMap((file) => parse(file).reads));
}

const commands = ["check", ...subcommands.keys()] as CommandName[];
const functions = Object.keys(ofLibraryOptions) as CommandName[];

it("covers the whole table, and every function that takes options from it", () => {
  expect([...commands, ...functions]).toEqual(expect.arrayContaining(Object.keys(optionTable)));
  const source = filesIn("api/").map((file) => readFileSync(`src/${file}`, "utf8"));
  const validated = [...source.join("").matchAll(/(?:read|validate)Options\("(\w+)"/g)].map(([, name]) => name);
  expect(functions).toEqual(expect.arrayContaining(validated));
});

it.each(commands)("every flag of `%s` is read", (command) => {
  const read = new Set([...optionsReadIn(ofFlags[command]), ...reportFormatNames, ...(otherFlags[command] ?? [])]);
  const flags = Object.values(optionsOf(command)).flatMap(({ flag }) => (flag ? new Option(flag).attributeName() : []));
  expect(flags.filter((name) => !read.has(name))).toEqual([]);
});

it.each(functions)("every library option of `%s` is read and declared", (command) => {
  const read = optionsReadIn(ofLibraryOptions[command]);
  const names = Object.entries(optionsOf(command)).flatMap(([name, { library }]) => (library ? name : []));
  expect(names.filter((name) => !read.has(name))).toEqual([]);
  const declarations = readFileSync("types/index.d.ts", "utf8");
  expect(names.filter((name) => !new RegExp(`\\b${name}\\??[:(]`).test(declarations))).toEqual([]);
});
