/**
 * Enforces the module structure that `docs/internals/architecture.md` describes: the direction of imports, no cycles,
 * and no side effects on import. Also checks the conventions that Biome does not: named exports, kebab-case file names,
 * file headers.
 */
import path from "node:path";
import { describe, expect, it } from "vitest";
import { cyclesIn, filesBelow, graphOf } from "./imports.ts";

/** The top-level folders of `src`. Each may import only those before it. */
const layers = [
  "base",
  "files",
  "threads",
  "language",
  "checker",
  "prover",
  "lemmas",
  "traces",
  "instrumentation",
  "conformance",
  "explore",
  "output",
  "queue",
  "host",
  "runs",
  "api",
  "apps",
];
const layersBefore = (layer: string): readonly string[] => layers.slice(0, layers.indexOf(layer));

/**
 * Each module, with the modules and packages that it may import. A folder such as `base` stands for all modules in it.
 * `node:` stands for Node's built-in modules. All but the protocols may also import `base/support`.
 */
const allowedImports: Readonly<Record<string, readonly string[]>> = {
  "base/support": [],
  "base/source": [],
  "base/log": [],
  "base/random": [],
  "base/tuples": [],
  "base/options": ["base/source"],
  "base/row-search": ["base/tuples"],
  files: ["node:"],
  threads: ["node:"],
  "language/syntax": ["base/source", "chevrotain"],
  "language/ir": ["base/source", "language/syntax", "immutable"],
  "checker/interpreter": ["base/source", "language/ir", "immutable"],
  "checker/engine": ["base/source", "language/ir"],
  "checker/search": ["base/source", "base/random", "base/tuples", "checker/engine"],
  "checker/counterexample": ["base", "language/ir", "checker/interpreter", "checker/search"],
  "checker/partial-order": ["language/ir", "checker/interpreter", "checker/search", "checker/counterexample"],
  "checker/driver": ["base/source", "language", "checker"],
  "checker/mutation": ["base/source", "language", "checker"],
  "prover/logic": [],
  "prover/encoding": ["base/source", "language/ir", "prover/logic"],
  "prover/induction": [
    "base/source",
    "language/ir",
    "checker/interpreter",
    "checker/counterexample",
    "prover/logic",
    "prover/encoding",
  ],
  "prover/driver": ["base/source", "language", "checker", "prover/induction"],
  prover: ["prover/driver", "prover/induction"],
  "lemmas/budget": [],
  "lemmas/clauses": ["language", "prover"],
  "lemmas/vocabulary": ["base/source", "language/ir", "lemmas/clauses"],
  "lemmas/samples": ["base/random", "language/ir", "checker", "prover", "lemmas/budget", "lemmas/clauses"],
  "lemmas/laws": [
    "base/random",
    "language/ir",
    "checker",
    "prover",
    "lemmas/clauses",
    "lemmas/vocabulary",
    "lemmas/samples",
  ],
  "lemmas/learning": ["lemmas/budget", "lemmas/clauses", "lemmas/samples"],
  "lemmas/bounded": ["language/ir", "prover", "lemmas/budget", "lemmas/clauses"],
  "lemmas/search": ["prover", "lemmas"],
  lemmas: ["lemmas/search"],
  "traces/input": ["base", "lossless-json"],
  "traces/matching": ["base/source", "language/ir", "checker/interpreter"],
  "traces/logs": [
    "traces/matching",
    "base",
    "language",
    "checker/interpreter",
    "checker/search",
    "traces/input",
    "lossless-json",
  ],
  "traces/histories": ["base", "language", "checker/interpreter", "traces/input", "traces/matching", "traces/logs"],
  "instrumentation/javascript": ["base/source", "@babel"],
  "instrumentation/interception": ["base/source", "instrumentation/javascript", "node:"],
  "conformance/protocol": ["base", "language/ir", "traces/histories", "instrumentation/interception", "immutable"],
  "conformance/static": ["base/source", "language/ir", "ts-morph"],
  "conformance/compare": [
    "instrumentation/javascript",
    "base/row-search",
    "traces/matching",
    "instrumentation/interception",
    "base",
    "language/ir",
    "checker/interpreter",
    "checker/counterexample",
    "traces/logs",
    "conformance/protocol",
  ],
  "conformance/simulation": [
    "instrumentation/interception",
    "base/row-search",
    "base",
    "language/ir",
    "checker/interpreter",
    "checker/counterexample",
    "traces/logs",
    "traces/histories",
    "conformance/protocol",
    "conformance/compare",
  ],
  "conformance/system": [
    "base",
    "language/ir",
    "checker/interpreter",
    "checker/counterexample",
    "traces/logs",
    "traces/matching",
    "conformance/protocol",
    "conformance/compare",
    "conformance/simulation",
  ],
  "conformance/records": [
    "base/source",
    "conformance/protocol",
    "avsc",
    "csv-parse",
    "hyparquet",
    "hyparquet-compressors",
    "node:",
  ],
  "conformance/cluster": [
    "files",
    "conformance/records",
    "base/options",
    "base/source",
    "base/log",
    "language/ir",
    "traces/input",
    "conformance/protocol",
    "conformance/compare",
    "node:",
  ],
  "explore/databases": [
    "base/source",
    "files",
    "threads",
    "instrumentation/interception",
    "lossless-json",
    "pg-protocol",
    "node:",
  ],
  "explore/runtime": [
    "base",
    "threads",
    "instrumentation/javascript",
    "explore/databases",
    "instrumentation/interception",
    "conformance/protocol",
    "node:",
  ],
  "explore/async-process": ["base", "explore/runtime", "conformance/protocol", "conformance/compare", "node:"],
  explore: [
    "base/row-search",
    "instrumentation/interception",
    "base",
    "language/ir",
    "checker/interpreter",
    "traces/logs",
    "traces/matching",
    "explore/runtime",
    "explore/databases",
    "lossless-json",
    "instrumentation/javascript",
    "node:",
  ],
  "output/report": [
    "base/row-search",
    "base/source",
    "base/options",
    "language/ir",
    "checker",
    "prover",
    "traces",
    "instrumentation/interception",
    "conformance",
    "explore",
    "chalk",
    "get-east-asian-width",
  ],
  "output/view": [
    "base/source",
    "base/tuples",
    "language",
    "checker",
    "traces",
    "instrumentation/interception",
    "conformance",
    "explore",
    "output/report",
  ],
  queue: ["base/source", "files", "bullmq", "ioredis", "node:"],
  host: [...layersBefore("host"), "host/startup", "host/typescript", "jiti", "node:"],
  "host/startup": ["files", "node:"],
  "host/server": ["language/ir", "conformance", "host", "get-port", "tinyexec", "node:"],
  "host/code-inputs": ["instrumentation", "conformance", "queue", "host", "zod", "node:"],
  "host/typescript": ["base/source", "files", "instrumentation/javascript", "@babel", "jiti", "node:"],
  runs: [...layersBefore("runs"), "runs/check", "node:"],
  "runs/check": ["base/source", "language", "checker", "output/report"],
  api: [...layersBefore("api"), "node:"],
  "apps/lsp/language": ["base/source", "language", "checker/driver"],
  "apps/lsp": [
    ...layersBefore("api"),
    "apps/lsp/language",
    "vscode-languageserver",
    "vscode-languageserver-textdocument",
    "node:",
  ],
  "apps/help": ["base/source", "base/options", "language", "output", "host", "apps/lsp/language", "node:"],
  "apps/mcp/repair": ["base/source", "language", "checker", "output/report"],
  "apps/mcp": [
    ...layersBefore("apps"),
    "apps/help",
    "apps/mcp/repair",
    "@modelcontextprotocol",
    "zod",
    "jiti",
    "node:",
  ],
  "apps/web/server": ["language/ir", "output/view", "host", "node:"],
  "apps/web": [
    "base/source",
    "base/options",
    "language",
    "checker/search",
    "checker/driver",
    "output",
    "runs/check",
    "apps/lsp/language",
    "preact",
    "@preact",
    "@codemirror",
    "comlink",
  ],
  "apps/cli": [...layers, "commander", "zod", "node:"],
  // Written like a user's protocols: they import the package by its name.
  protocols: ["lockstep"],
};

/** The module that contains a file: the longest key of `allowedImports` that is a prefix of its path. */
function moduleOf(file: string): string {
  if (file === "index.ts" || file === "library.ts") return "api";
  if (file === "cli.ts") return "apps/cli";
  let folder = path.dirname(file);
  while (folder !== "." && !(folder in allowedImports)) folder = path.dirname(folder);
  return folder;
}
const layerOf = (file: string): number => layers.indexOf(moduleOf(file).split("/")[0] ?? "");
const folderOf = (file: string): string => (file.includes("/") ? path.dirname(file) : file);
/** The name of a package or its scope, or `node:` for a built-in module. */
const packageOf = (specifier: string): string => specifier.replace(/(?<=:).*|\/.*/, "");

/** Whether a file may use files, processes and the clock. */
const mayDoIo = (file: string): boolean =>
  file.startsWith("apps/web/") || allowedImports[moduleOf(file)]!.includes("node:");

/** Pairs of files that may import each other, and why. No other cycles are allowed. */
const allowedCycles: readonly { readonly files: readonly [string, string]; readonly reason: string }[] = [
  {
    files: ["language/ir/model/code.ts", "language/ir/model/declarations.ts"],
    reason: "expressions refer to declarations, and declarations contain expressions",
  },
  {
    files: ["language/ir/code/procedures.ts", "language/ir/code/statements.ts"],
    reason: "a statement may be a call, and a procedure's body consists of statements",
  },
];

/** The entry points of the program and its threads. */
const entryPoints = new Set([
  "cli.ts",
  "apps/cli/child.ts",
  "apps/cli/job-runner.ts",
  "explore/databases/database-thread.ts",
  "explore/databases/setup/preload.ts",
  "host/server/janitor.ts",
  "host/server/preload.ts",
  "conformance/records/record-decoder.ts",
  "host/worker.ts",
  "host/service-host.ts",
  "apps/web/start.ts",
  "apps/web/standalone.tsx",
  "apps/web/worker.ts",
  "apps/web/thread.ts",
  "apps/web/isolation.ts",
]);

const isProtocol = (file: string): boolean => file.startsWith("protocols/");
const all = filesBelow(path.resolve(import.meta.dirname, "../../src"));
const files = all.filter(({ name }) => !isProtocol(name) || !name.endsWith(".test.ts"));
const imports = files.flatMap((file) => file.imports);
const namesOf = (isWrong: (file: (typeof files)[number]) => boolean): readonly string[] =>
  files.filter(isWrong).map(({ name }) => name);

describe("the modules of src", () => {
  it("contain every file", () => {
    expect(namesOf(({ name }) => !(moduleOf(name) in allowedImports))).toEqual([]);
  });

  it("never import a higher layer", () => {
    expect(imports.filter(({ from, to, external }) => !external && layerOf(to) > layerOf(from))).toEqual([]);
  });

  it("keep the prover independent of the search for lemmas, which it must not trust", () => {
    const ofProver = imports.filter(({ from, external }) => !external && layerOf(from) <= layers.indexOf("prover"));
    expect(ofProver.filter(({ to }) => to.startsWith("prover/")).length).toBeGreaterThan(0);
    expect(ofProver.filter(({ to }) => to.startsWith("lemmas/"))).toEqual([]);
  });

  it("keep the replay of a witness independent of the search that it checks", () => {
    const targets = imports.filter(({ from }) => from.startsWith("traces/logs/witness/")).map(({ to }) => to);
    expect(targets).toContain("checker/interpreter/index.ts");
    expect(targets.filter((to) => to.startsWith("traces/") && !to.startsWith("traces/logs/witness/"))).toEqual([]);
  });

  it("import only what the table allows", () => {
    const wrong = imports.filter(({ from, to, external }) => {
      const allowed = ["base/support", ...(allowedImports[moduleOf(from)] ?? [])];
      if (!external)
        return (
          ![moduleOf(to), moduleOf(to).split("/")[0]].some((one) => allowed.includes(one!)) &&
          moduleOf(to) !== moduleOf(from)
        );
      return !allowed.includes(packageOf(to));
    });
    expect(wrong).toEqual([]);
  });

  it("are imported through an index.ts, except by the Node-specific layers", () => {
    const wrong = imports.filter(({ from, to, external }) => {
      if (external || moduleOf(from) === moduleOf(to)) return false;
      if (layerOf(from) >= layers.indexOf("host") && allowedImports[moduleOf(from)]!.includes("node:")) return false;
      // Lowering depends on the syntax tree, not on the parser.
      if (to === "language/syntax/tree.ts") return false;
      return (moduleOf(from) === "language/ir" && moduleOf(to) === "language/syntax") || !to.endsWith("/index.ts");
    });
    expect(wrong).toEqual([]);
  });
});

describe("the bundled protocols", () => {
  it("import only the public package and each other", () => {
    const wrong = all
      .filter(({ name }) => isProtocol(name))
      .flatMap((file) => file.imports)
      .filter(({ from, to, external }) => {
        // The test of cycles below also covers the protocols' folders.
        if (!external) return !isProtocol(to);
        return !["lockstep", ...(from.endsWith(".test.ts") ? ["vitest"] : [])].includes(to);
      });
    expect(wrong).toEqual([]);
  });

  it("are found by their folders, and never named in other source files", () => {
    const protocols = new Set(files.filter(({ name }) => isProtocol(name)).map(({ name }) => name.split("/")[1]));
    expect(protocols.size).toBeGreaterThan(2);
    // A name that is also an ordinary word counts only in a path or a command. Models may be named, as examples.
    const words = ["channel", "gateway", "jobs", "recovery", "registry", "stream"];
    const patterns = [...protocols].map((name) =>
      words.includes(name!) ? `(?<=protocols/|check (?:cluster|compare|node|simulate) )${name}` : name,
    );
    const named = new RegExp(`(?<!models/)\\b(?:${patterns.join("|")})\\b(?!\\.(?:spec|itf))`);
    expect(namesOf(({ name, text }) => !isProtocol(name) && named.test(text))).toEqual([]);
  });
});

describe("imports in src", () => {
  const cycles = (group: (name: string) => string): readonly string[] =>
    cyclesIn(graphOf(imports, group)).map((cycle) => cycle.join(" ↔ "));

  it("form no cycles of files, type imports included, except for the listed pairs", () => {
    expect(cycles((name) => name).toSorted()).toEqual(
      allowedCycles.map(({ files }) => files.toSorted().join(" ↔ ")).toSorted(),
    );
  });

  it("form no cycles of folders or modules", () => {
    expect(cycles(folderOf)).toEqual([]);
    expect(cycles(moduleOf)).toEqual([]);
  });

  it("have no side effects", () => {
    expect(imports.filter(({ unnamed }) => unnamed)).toEqual([]);
    // A top-level statement starts its line: a call, an assignment or a loop. `(${` belongs to generated program text.
    const statement =
      /^(?:(?:await|delete|do|for|if|new|switch|throw|try|void|while)\b|[\w.?!]+(?:\((?!\$\{)|\S* \S*= ))/m;
    expect(namesOf(({ name, body }) => !entryPoints.has(name) && statement.test(body))).toEqual([]);
  });

  it("come before all other code", () => {
    expect(namesOf(({ body }) => /^(?:import|export)[^"`;(=]*\bfrom "\./m.test(body))).toEqual([]);
  });
});

describe("files in src", () => {
  it("have specific, kebab-case names", () => {
    expect(namesOf(({ name }) => !/^[a-z0-9]+(-[a-z0-9]+)*(\/[a-z0-9]+(-[a-z0-9]+)*)*\.tsx?$/.test(name))).toEqual([]);
    expect(namesOf(({ name }) => /util|helper|misc|common/.test(name))).toEqual([]);
  });

  it("start with a comment that says what they are for", () => {
    // Files generated by `check types` start with a line comment.
    expect(namesOf(({ name, text }) => !text.startsWith(isProtocol(name) ? "/" : "/**"))).toEqual([]);
  });

  it("lay out a verdict in one place", () => {
    const labelling = namesOf(({ text }) => /\bverdictLabels\b/.test(text));
    expect(labelling).toEqual([
      "output/report/index.ts",
      "output/report/summary/text.ts",
      "output/view/run/summary.ts",
    ]);
  });

  it("use named exports", () => {
    expect(namesOf(({ name, text }) => !isProtocol(name) && /^export default\b|\bas default\b/m.test(text))).toEqual(
      [],
    );
  });

  it("use `#name` for private members", () => {
    expect(
      namesOf(({ text }) =>
        /(?:^ *|[(,] ?)private (?:static |readonly |async |get |set |\*)*\w+[?!]?(?:[(<:;]| =)/m.test(
          text.replaceAll("private constructor", ""),
        ),
      ),
    ).toEqual([]);
  });

  it("use browser APIs only in the web UI", () => {
    const browser = /\b(?:navigator|localStorage)\.\w|\bdocument\.(?:body|query|create|getE)|\bHTML\w*Element\b/;
    expect(namesOf(({ name, text }) => moduleOf(name) !== "apps/web" && browser.test(text))).toEqual([]);
  });

  it("use files, processes and the clock only in the modules that do I/O", () => {
    const io =
      /\bprocess\.(env|argv|exit|std|cwd|on|cpu|memory|hr|pid|kill)|\bDate\.now(?!")|\bperformance\.now|\bconsole\.log/;
    // Doc comments may show such calls in examples, and a message may quote `"side-effect Date.now"`.
    expect(namesOf(({ name, text }) => !mayDoIo(name) && io.test(text.replace(/^ *\* .*/gm, "")))).toEqual([]);
  });
});

describe("the library under Jest, whose tests run in another realm", () => {
  /** The code that tests only objects that it has made itself, or that runs only as a program of its own. */
  const singleRealm = [
    ...["language/", "checker/", "lemmas/", "apps/"],
    ...["conformance/system/saved-calls.ts", "host/disk/checked-json.ts", "traces/input/parse-json.ts"],
    ...["explore/operations/trees.ts", "explore/runtime/node-table.ts"],
    // This test is in the text of another program.
    "explore/runtime/globals/addon-thread.ts",
  ];
  const knowsRealms = ["base/support/built-in-values.ts", "explore/runtime/values/realm.ts"];
  const builtIn = String.raw`(?:Object|Function|Array|(?:Weak)?(?:Map|Set)|Date|RegExp|Promise|URL|(?:Type|Range|Syntax|Reference|Aggregate)?Error|(?:Big)?(?:Int|Uint|Float)\w+Array|(?:Shared)?ArrayBuffer|DataView)`;
  const ownTest = new RegExp(
    String.raw`(?:instanceof |[!=]== )${builtIn}\b(?![.(<])|[!=]== ${builtIn}\.prototype|\[${builtIn}\.prototype\b|Object\.prototype\.toString`,
  );

  it("recognizes built-in objects only with the predicates of `built-in-values.ts`", () => {
    const found = namesOf(
      ({ name, text }) => !isProtocol(name) && ownTest.test(text.replace(/^ *(?:\/?\*|\/\/).*/gm, "")),
    );
    const exempt = [...singleRealm, ...knowsRealms, "library.ts"];
    expect(found.filter((name) => !exempt.some((start) => name.startsWith(start)))).toEqual([]);
    expect(exempt.filter((start) => !found.some((name) => name.startsWith(start)))).toEqual([]);
  });

  it("takes every function of `api` from the main realm", () => {
    const textOf = (file: string): string => files.find(({ name }) => name === file)!.text;
    const lists = [...textOf("index.ts").matchAll(/^export \{([^}]*)\} from "\.\/api\//gm)].map(([, list]) => list);
    const functions = lists.join().match(/(?<!type )\b(?!type\b)\w+/g)!;
    expect(
      textOf("library.ts")
        .match(/(?<=inMainRealm\(")\w+/g)!
        .toSorted(),
    ).toEqual(functions.toSorted());
  });
});
