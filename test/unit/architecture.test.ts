/**
 * The rooms of `src` and who may import whom, as `docs/architecture.md` draws them: no cycles, and no side effects on
 * import. Also the conventions that Biome does not check: named exports, file names in kebab-case, an opening comment.
 */
import path from "node:path";
import { describe, expect, it } from "vitest";
import { circlesIn, filesBelow, graphOf } from "./imports.ts";

/** Room → the rooms and packages that it may import. */
const table: Readonly<Record<string, readonly string[]>> = {
  source: [],
  syntax: ["source", "chevrotain"],
  ir: ["source", "syntax", "immutable"],
  interpreter: ["source", "ir", "immutable"],
  engine: ["source", "ir"],
  explore: ["source", "engine"],
  // What a running system writes, and others read.
  log: [],
  // What a step of code does, whoever runs it.
  runtime: ["log", "immutable"],
  // Written like anybody's: `package` is this one, as users import it.
  protocols: ["package"],
  // Nodes as processes.
  cluster: ["ir", "log", "runtime", "lockstep", "node"],
  trace: ["source", "ir", "interpreter", "explore", "log"],
  // How a model is checked. It knows trees, not the parser; and no terminal, no files and no process.
  checker: ["source", "syntax", "ir", "interpreter", "engine", "explore", "trace"],
  report: ["source", "ir", "interpreter", "explore", "trace", "checker", "conform", "lockstep", "simulation", "chalk"],
  // Is this a behaviour of that model?
  conform: ["source", "syntax", "ir", "interpreter", "engine", "explore", "trace", "log", "ts-morph", "lossless-json"],
  // Anybody's code beside anybody's model.
  lockstep: ["source", "ir", "interpreter", "trace", "log", "runtime", "conform"],
  // Runs of anybody's code in virtual time.
  simulation: ["source", "ir", "interpreter", "trace", "log", "runtime", "conform", "lockstep"],
  // Edits that make a model or a core right.
  repair: ["source", "syntax", "ir", "interpreter", "trace", "checker", "report"],
  // What an editor asks about a text.
  language: ["source", "syntax", "ir", "checker"],
  // What pictures are drawn from, as plain data.
  view: [
    "source",
    "syntax",
    "ir",
    "interpreter",
    "engine",
    "explore",
    "trace",
    "checker",
    "conform",
    "lockstep",
    "simulation",
    "report",
  ],
  // The browser as a host.
  page: [
    "source",
    "syntax",
    "ir",
    "explore",
    "checker",
    "report",
    "language",
    "view",
    "preact",
    "@preact",
    "@codemirror",
    "@lezer",
    "comlink",
  ],
  cli: [
    "source",
    "syntax",
    "ir",
    "interpreter",
    "engine",
    "explore",
    "trace",
    "checker",
    "log",
    "runtime",
    "cluster",
    "conform",
    "lockstep",
    "simulation",
    "report",
    "language",
    "view",
    "repair",
    "@modelcontextprotocol",
    "zod",
    "vscode-languageserver",
    "vscode-languageserver-textdocument",
    "commander",
    "jiti",
    "node",
  ],
};

/** The files that may touch files, processes and the clock. `lockstep/purity` intercepts the calls that user code makes to them. */
const touchesTheWorld = (name: string): boolean =>
  ["cli", "cluster", "page"].includes(roomOf(name)) || name.startsWith("lockstep/purity/");

/** Files that other rooms may import beside a room's `index.ts`: the tree is all that `ir` knows of syntax. */
const doors = new Set(["language/syntax/tree.ts"]);
/** A room that imports only part of another: it sees trees, not the parser. */
const narrow: Readonly<Record<string, readonly string[]>> = {
  "ir → syntax": ["language/syntax/tree.ts"],
};

/** Two files whose ideas need each other, and why: no other circles may stay. */
const mutual: readonly { readonly files: readonly [string, string]; readonly because: string }[] = [
  {
    files: ["language/ir/model/code.ts", "language/ir/model/declarations.ts"],
    because: "expressions mention what is declared, and declarations have bodies of expressions",
  },
  {
    files: ["language/ir/code/procedures.ts", "language/ir/code/statements.ts"],
    because: "a statement may be a call, and a procedure's body is statements",
  },
];
/** Where the program and its threads start. */
const entries = new Set([
  "cli.ts",
  "apps/cli/child.ts",
  "node/worker.ts",
  "apps/web/start.ts",
  "apps/web/alone.tsx",
  "apps/web/worker.ts",
  "apps/web/thread.ts",
  "apps/web/isolation.ts",
]);

/** Protocols are written as anybody would write them: a default export, and their tests beside it. */
const isDefinition = (name: string): boolean => name.startsWith("protocols/");
const all = filesBelow(path.resolve(import.meta.dirname, "../../src"));
const files = all.filter(({ name }) => !isDefinition(name) || !name.endsWith(".test.ts"));
const imports = files.flatMap((file) => file.imports);

/** The room of a file; `cli.ts` and `index.ts` at the root belong to the room of the command line. */
const roomOf = (name: string): string => (name.includes("/") ? (name.split("/")[0] ?? "") : "cli");
/** A package, or the scope of several; Node's modules are one. */
const packageOf = (name: string): string => (name === "lockstep" ? "package" : name.replace(/[:/].*/, ""));
const folderOf = (name: string): string => (name.includes("/") ? path.dirname(name) : "cli");
const namesOf = (wrong: (file: (typeof files)[number]) => boolean): readonly string[] =>
  files.filter(wrong).map(({ name }) => name);

describe("the rooms of src", () => {
  it("are all in the table, with nothing loose beside them", () => {
    const unknown = [...new Set(files.map(({ name }) => roomOf(name)))].filter((room) => !(room in table));
    expect(unknown).toEqual([]);
    const loose = files.map(({ name }) => name).filter((name) => !name.includes("/"));
    expect(loose).toEqual(["cli.ts", "index.ts"]);
  });

  it("import only what the table allows", () => {
    const wrong = imports.filter(({ from, to, external }) => {
      const room = roomOf(from);
      const target = external ? packageOf(to) : roomOf(to);
      if (target === "node" && touchesTheWorld(from)) return roomOf(from) === "page";
      return target !== room && !table[room]?.includes(target);
    });
    expect(wrong).toEqual([]);
  });

  it("leave protocols to themselves: a definition imports the package, and nothing of its insides", () => {
    const wrong = all
      .filter(({ name }) => isDefinition(name))
      .flatMap((file) => file.imports)
      .filter(({ from, to, external }) => {
        // `NAME-more` may build on `NAME`, as its model does.
        if (!external) return !`${folderOf(from)}-`.startsWith(`${folderOf(to)}-`);
        return !["lockstep", ...(from.endsWith(".test.ts") ? ["vitest"] : [])].includes(to);
      });
    expect(wrong).toEqual([]);
  });

  it("know no protocol by name: each is a folder that is found", () => {
    const protocols = new Set(files.filter(({ name }) => isDefinition(name)).map(({ name }) => name.split("/")[1]));
    expect(protocols.size).toBeGreaterThan(2);
    // The model of one is an example like others.
    const named = new RegExp(`(?<!models/)\\b(?:${[...protocols].join("|")})\\b(?!\\.(?:spec|itf))`);
    expect(namesOf(({ name, text }) => !isDefinition(name) && named.test(text))).toEqual([]);
  });

  it("are entered through index.ts", () => {
    const wrong = imports.filter(({ from, to, external }) => {
      if (external || roomOf(from) === roomOf(to) || roomOf(from) === "cli") return false;
      const allowed = narrow[`${roomOf(from)} → ${roomOf(to)}`];
      return allowed ? !allowed.includes(to) : !to.endsWith("/index.ts") && !doors.has(to);
    });
    expect(wrong).toEqual([]);
  });
});

describe("imports in src", () => {
  const circles = (group: (name: string) => string): readonly string[] =>
    circlesIn(graphOf(imports, group)).map((circle) => circle.join(" ↔ "));

  it("make no circles of files, types included, but for pairs that are truly mutual", () => {
    expect(circles((name) => name).toSorted()).toEqual(
      mutual.map(({ files }) => files.toSorted().join(" ↔ ")).toSorted(),
    );
  });

  it("make no circles of folders, nor of rooms", () => {
    expect(circles(folderOf)).toEqual([]);
    expect(circles(roomOf)).toEqual([]);
  });

  it("have no effect: nothing registers itself when it is loaded", () => {
    expect(imports.filter(({ unnamed }) => unnamed)).toEqual([]);
    // A statement that no declaration holds starts its line: a call, an assignment, a loop. What follows `(${` is the text of
    // another program.
    const statement =
      /^(?:(?:await|delete|do|for|if|new|switch|throw|try|void|while)\b|[\w.?!]+(?:\((?!\$\{)|\S* \S*= ))/m;
    expect(namesOf(({ name, body }) => !entries.has(name) && statement.test(body))).toEqual([]);
  });

  it("stand before everything else", () => {
    expect(namesOf(({ body }) => /^(?:import|export)[^"`;(=]*\bfrom "\./m.test(body))).toEqual([]);
  });
});

describe("files in src", () => {
  it("have names in kebab-case that say something", () => {
    expect(namesOf(({ name }) => !/^[a-z0-9]+(-[a-z0-9]+)*(\/[a-z0-9]+(-[a-z0-9]+)*)*\.tsx?$/.test(name))).toEqual([]);
    expect(namesOf(({ name }) => /util|helper|misc|common/.test(name))).toEqual([]);
  });

  it("open with a comment that says what they are for", () => {
    // `check types` begins its files as it does for everybody.
    expect(namesOf(({ text }) => !/^\/(?:\*\*|\/ The names of the model )/.test(text))).toEqual([]);
  });

  it("export by name", () => {
    const byDefault = namesOf(
      ({ name, text }) => !isDefinition(name) && /^export default\b|\bas default\b/m.test(text),
    );
    expect(byDefault).toEqual([]);
  });

  it("leave the browser to the page", () => {
    const browser = /\b(?:navigator|localStorage)\.\w|\bdocument\.(?:body|query|create|getE)|\bHTML\w*Element\b/;
    expect(namesOf(({ name, text }) => roomOf(name) !== "page" && browser.test(text))).toEqual([]);
  });

  it("leave files, processes and the clock to the command line and to nodes that are processes", () => {
    const world =
      /\bprocess\.(env|argv|exit|std|cwd|on|cpu|memory|hr|pid|kill)|\bDate\.now|\bperformance\.now|\bconsole\.log/;
    expect(namesOf(({ name, text }) => !touchesTheWorld(name) && world.test(text))).toEqual([]);
  });
});
