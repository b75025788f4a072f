/** Writes the file of `new service`, and the summary of what it contains. */

import { printable } from "../../../../output/report/index.ts";
import type { Entry } from "./entry.ts";
import type { Migration } from "./migration.ts";
import type { Question } from "./project.ts";
import { isDatabase, type Store, type Stores } from "./stores.ts";
import type { Settings, StoreKind } from "./variables.ts";

export interface ServiceStarter {
  readonly text: string;
  /** What was taken from the project, or could not be, for the user to check. */
  readonly findings: readonly string[];
  /** Whether the text has a `todo`. */
  readonly hasQuestions: boolean;
}

type ConfiguredStore = Store & { readonly settings: Settings | Question };

interface Service extends Stores {
  readonly stores: readonly ConfiguredStore[];
  readonly entry: Entry | Question;
  readonly migration: Migration | undefined;
}

const maxCandidates = 8;
const handles = { postgres: "db", redis: "kv" } as const;
const titles = { postgres: "PostgreSQL", redis: "Redis" } as const;
/** The parts of each store's address. Those of PostgreSQL come from its URL, which is all that `setup` receives. */
const expressions: Readonly<Record<StoreKind, Readonly<Record<string, string>>>> = {
  postgres: {
    url: "url",
    host: "new URL(url).hostname",
    port: "new URL(url).port",
    user: "new URL(url).username",
    password: "new URL(url).password",
    database: "new URL(url).pathname.slice(1)",
  },
  redis: { url: "kv.url", host: "kv.host", port: "String(kv.port)", password: "kv.password" },
};
const todoLines = [
  "// The project does not show everything. This file fails until you have replaced each call of `todo`.",
  "function todo(question) {",
  '  const error = new Error("replace this `todo`: " + question);',
  "  Error.captureStackTrace(error, todo);",
  "  throw error;",
  "}",
  "",
];
const untilLines = (queue: string): readonly string[] => [
  `// A worker of ${queue} polls without end, so the clock stops after this many milliseconds.`,
  "until: 5000,",
];
const quote = JSON.stringify;
const hasSubcommand = (words: readonly string[]): boolean => /^[a-z]/.test(words[0] ?? "");
const indented = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);

export const starterOf = (service: Service, command: string): ServiceStarter => new Writer(service).write(command);

class Writer {
  readonly #service: Service;
  readonly #findings: string[] = [];
  #hasQuestions = false;

  constructor(service: Service) {
    this.#service = service;
  }

  write(command: string): ServiceStarter {
    const { stores, question, migration, queue } = this.#service;
    const kinds = question ? ["postgres", "redis"] : stores.map(({ kind }) => kind);
    for (const { kind, reason } of stores) this.#findings.push(`${titles[kind]}, because of ${reason}`);
    const body = [
      ...this.#entry(),
      ...(migration ? [...this.#database(migration), ""] : []),
      ...(stores.some(({ kind }) => kind === "redis") ? ["const kv = await redis();", ""] : []),
      "const send = (method, path, body) =>",
      // biome-ignore lint/suspicious/noTemplateCurlyInString: it is the text of a program
      '  fetch(`http://app${path}`, { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) });',
      "",
      "export default {",
      ...indented([...this.#stores(), ...this.#env(), ...this.#nodes(), ...(queue ? untilLines(queue) : [])]),
      "  // This would run first. Each operation gets the body of its response, as in `({ prepared }) => …`.",
      '  // prepare: () => send("POST", "/login", { name: "ann", password: "secret" }),',
      "  operations: {",
      "    // Replace these with requests that read and change the same data.",
      '    first: () => send("POST", "/replace-me", {}),',
      '    second: () => send("PUT", "/replace-me/1", {}),',
      "  },",
      '  // List the cache entries, as in "kv.price:*". A race may remove those, and nothing else.',
      "  caches: [],",
      "};",
    ];
    const lines = [
      `// \`${command}\` runs every pair of the operations below, and reports outcomes that no serial order gives.`,
      ...(migration && !("atStart" in migration) ? ['import { execSync } from "node:child_process";'] : []),
      ...(kinds.length > 0 ? [`import { ${kinds.join(", ")} } from "lockstep";`] : []),
      "",
      ...(this.#hasQuestions ? todoLines : []),
      ...body,
    ];
    // A line break in the project's text must not end a comment.
    const text = lines.map((line) => `${/^ *\/\//.test(line) ? printable(line) : line}\n`).join("");
    return { text, findings: this.#findings.map(printable), hasQuestions: this.#hasQuestions };
  }

  /** The lines of a call that throws, between `start` and `end`. */
  #todo(start: string, { question, candidates }: Question, end: string): readonly string[] {
    this.#hasQuestions = true;
    this.#findings.push(`to do: ${question.replace(/(?<=[?.]) .*/, "")}`);
    const shown = candidates.slice(0, maxCandidates).map((one) => `// Candidate: ${one}`);
    return [...shown, `${start}todo(${quote(question)})${end}`];
  }

  /** A comment that is also printed. */
  #note(text: string): string {
    this.#findings.push(text);
    return `// Note: ${text}.`;
  }

  /** It is outside the node, because a `todo` that throws in there would count as a failure of the server. */
  #entry(): readonly string[] {
    const { entry } = this.#service;
    if ("question" in entry) return [...this.#todo("const entry = ", entry, ";"), ""];
    this.#findings.push(`entry point: ${entry.file}, from ${entry.origin}`);
    const { file, words } = entry;
    if (!hasSubcommand(words)) return [`const entry = ${quote(`./${file}`)};`, ""];
    const question = `how does ${file} get its command? Write the path of a new file that adds ${quote(words)} to \`process.argv\`, and then loads it`;
    return [...this.#todo("const entry = ", { question, candidates: [] }, ";"), ""];
  }

  #database(migration: Migration): readonly string[] {
    const { settings } = this.#service.stores.find(({ kind }) => kind === "postgres")!;
    const variables = this.#variables("postgres", settings);
    const start = ["const dbVariables = (url) => ({", ...indented(variables), "});"];
    if ("atStart" in migration)
      return [
        ...start,
        this.#note(`the server migrates when it starts, in ${migration.atStart}`),
        "// Every start repeats that, so migrating in `setup` is faster. Insert rows there, or in `prepare`.",
        "const db = await postgres();",
      ];
    start.push("// `url` is that of a new, private database. Also insert the rows that the operations need.");
    if ("question" in migration)
      return [...start, ...this.#todo("const db = await postgres({ setup: ", migration, " });")];
    const { command, folder } = migration;
    this.#findings.push(`migrations: ${command}${folder === "." ? "" : `, in ${folder}`}`);
    const cwd = folder === "." ? "import.meta.dirname" : `import.meta.dirname + ${quote(`/${folder}`)}`;
    return [
      ...start,
      "const db = await postgres({",
      "  setup(url) {",
      `    execSync(${quote(command)}, { cwd: ${cwd}, env: { ...process.env, ...dbVariables(url) } });`,
      "  },",
      "});",
    ];
  }

  #stores(): readonly string[] {
    const { stores, doubts, others, question } = this.#service;
    const advice = "turn that off in `env`, or replace the client in `standIns`";
    const notes = others.length > 0 ? [this.#note(`\`explore\` has no store for ${others.join(", ")}; ${advice}`)] : [];
    if (others.some(isDatabase) && stores.some(({ kind }) => kind === "postgres")) {
      const hasRedis = stores.some(({ kind }) => kind === "redis");
      const remedy = hasRedis ? "if it selects Redis, remove `db` and `dbVariables`" : "it must select PostgreSQL";
      notes.unshift(
        this.#note(
          `the project has drivers for several databases, and this file assumes PostgreSQL. Check the server's configuration: ${remedy}`,
        ),
      );
    }
    if (question) return [...notes, ...this.#todo("stores: ", question, ",")];
    notes.push(...doubts.map((doubt) => this.#note(`there is no store for ${doubt}; add one if the server uses it`)));
    if (stores.length > 0) return [...notes, `stores: { ${stores.map(({ kind }) => handles[kind]).join(", ")} },`];
    return [
      ...notes,
      this.#note("no client of PostgreSQL or Redis was found; `finalRead` can observe state in memory"),
    ];
  }

  #variables(kind: StoreKind, settings: Settings | Question): readonly string[] {
    if ("question" in settings) return this.#todo("...", settings, ",");
    this.#findings.push(`variables of ${titles[kind]}: ${[...settings.keys()].join(", ")}`);
    return [...settings].flatMap(([name, value]) =>
      "question" in value
        ? this.#todo(`${name}: `, value, ",")
        : [`${name}: ${"text" in value ? quote(value.text) : expressions[kind][value.property]},`],
    );
  }

  #env(): readonly string[] {
    const { stores, entry } = this.#service;
    // The script's own addresses lead to a development server, and only a shell can compute its other values.
    const ofScript = Object.entries("file" in entry ? entry.program.env : {})
      .filter(([name, value]) => name !== "NODE_OPTIONS" && !/[$`]|^(?:postgres|redis)\w*:/.test(value))
      .filter(([name]) => stores.every(({ settings }) => "question" in settings || !settings.has(name)))
      .map(([name, value]) => `${name}: ${quote(value)},`);
    const isDevelopment = "file" in entry && entry.isDevelopment && ofScript.length > 0;
    const lines = [
      ...(isDevelopment
        ? [
            this.#note(`${entry.origin} is for development, so its variables are left out; add those that you need`),
            ...ofScript.map((line) => `// ${line}`),
          ]
        : ofScript),
      ...stores.flatMap(({ kind, settings }) =>
        kind === "postgres" ? ["...dbVariables(db.url),"] : this.#variables(kind, settings),
      ),
    ];
    if (lines.length === 0) return [];
    return ["// Add the other variables that the server needs to start.", "env: {", ...indented(lines), "},"];
  }

  #nodes(): readonly string[] {
    const { entry } = this.#service;
    const { file, preloads = [], words = [], program } = "file" in entry ? entry : ({} as Partial<Entry>);
    const folder = program && file?.startsWith(`${program.folder}/`) ? program.folder : ".";
    return [
      ...(folder === "."
        ? []
        : [this.#note(`the server runs in ${folder}; explore from there if it reads relative paths`)]),
      ...(words.length > 0 && !hasSubcommand(words)
        ? [this.#note(`the server does not get its script's arguments: ${words.join(" ")}`)]
        : []),
      "nodes: {",
      "  async app({ load }) {",
      ...preloads.map((one) => `    await load(${quote(one)});`),
      "    await load(entry, { main: true });",
      "  },",
      "},",
    ];
  }
}
