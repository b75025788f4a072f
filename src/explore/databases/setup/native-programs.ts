/**
 * Checks a program that is not Node before `setup` starts it. Its connections cannot be intercepted, so this looks for
 * another server's address in its arguments, and in the scripts and configuration files that they name. Finding none
 * proves nothing, and the manual says so.
 */
import { existsSync } from "node:fs";
import { basename, delimiter, dirname, join, relative, resolve } from "node:path";
import { namesIn, textAt } from "./environment.ts";
import { defaultPorts, mayReach, type Refusal, refusalOf, type SetupPolicy, urlsIn } from "./policy.ts";

const postgresClients = ["psql", "pg_restore", "createdb", "dropdb", "createuser", "dropuser", "pgbench"];
const redisClients = ["redis-cli", "valkey-cli"];
/** These run a command with another environment, which neither the guard nor the variables reach. */
const launchers = ["docker", "docker-compose", "podman", "kubectl", "ssh", "sudo", "su", "runuser"];
/** The programs whose final arguments are checked, also when a shell script or `make` starts them. */
export const wrappedPrograms: readonly string[] = [...postgresClients, ...redisClients, ...launchers];

const shells = /^(?:ba|da|z|k|a)?sh$/;
const nodeLaunchers = /^(?:node|nodejs|npm|npx|pnpm|pnpx|yarn|corepack)$/;
/** Files that a program reads unasked, besides those with its own name, such as `alembic.ini` and `flyway.conf`. */
const defaultFiles = new Map([
  ["make", ["Makefile", "makefile", "GNUmakefile"]],
  ["rails", ["config/database.yml"]],
  ["rake", ["config/database.yml"]],
  ["flyway", ["conf/flyway.conf", "conf/flyway.toml"]],
  ["sql-migrate", ["dbconfig.yml"]],
]);

export const findProgram = (name: string, path = ""): string | undefined =>
  path
    .split(delimiter)
    .map((folder) => join(folder, name))
    .find((file) => existsSync(file));

/** The last value of an option that is written `-p 1`, `-qp1`, `--port 1` or `--port=1`, or `port=1` in a connection string. */
function optionIn(args: readonly string[], letter: string, name: string): string | undefined {
  const pattern = new RegExp(
    `(?:^| )-(?:[1aAbeEnqtwWxX]*${letter} ?|-${name}[ =])(\\S+)|(?:^|[ =])${name}=(\\S+)`,
    "g",
  );
  const last = [...args.join(" ").matchAll(pattern)].at(-1);
  return last?.[1] ?? last?.[2];
}

/** Whether the shell, or a template, has yet to fill in a part of the text. */
const isIncomplete = (text: string): boolean => /[$`{%<]/.test(text);

export class ProgramCheck {
  readonly #policy: SetupPolicy;
  readonly #env: NodeJS.ProcessEnv;
  readonly #folders: Set<string>;
  readonly #seen = new Set<string>();
  /** What the shell text has assigned so far. Only the wrapper of `node` in `PATH` restores a dropped preload. */
  #dropsPreload = false;
  #changesPath = false;

  constructor(policy: SetupPolicy, env: NodeJS.ProcessEnv, cwd: string) {
    this.#policy = policy;
    this.#env = env;
    this.#folders = new Set([resolve(cwd)]);
  }

  /** The reasons not to start a program. */
  *command([program = "", ...args]: readonly string[]): Generator<Refusal> {
    const name = basename(program);
    if (this.#policy.allowed.includes(name)) return;
    if (this.#isNode(program)) {
      if (this.#dropsPreload && (this.#changesPath || /\/node$|^nodejs$/.test(program)))
        yield {
          what: `starts \`${name}\` with a NODE_OPTIONS that lacks $NODE_OPTIONS, which removes the guard`,
          entry: name,
        };
      return;
    }
    const script = args.findIndex((one) => /^-\w*c$/.test(one));
    if (shells.test(name) && script >= 0) yield* this.#shellText(args.slice(script + 1).join(" "));
    else if (name === "env" && args.some((one) => /^(?:-i?|--ignore-environment)$/.test(one)))
      yield { what: "starts a program with `env -i`, which removes the guard", entry: name };
    else if (name === "env") yield* this.#assignmentsAndCommand(args);
    else if (postgresClients.includes(name) || redisClients.includes(name)) yield* this.#client(name, args);
    else if (name !== "echo" || urlsIn(args.join(" ")).length > 0) {
      const text = args.join(" ");
      if (launchers.includes(name) && urlsIn(text).length === 0)
        yield { what: `starts \`${name}\`, whose command would not get the private server's address`, entry: name };
      yield* this.#foreign(`starts \`${name}\` with the address`, this.#addressesIn(text));
      const named = [...this.#folders].flatMap(namesIn).filter((file) => file.startsWith(`${name}.`));
      const own = program.includes("/") ? [program] : [];
      yield* this.#files(name, [...own, ...args, ...pathsIn(text), ...named, ...(defaultFiles.get(name) ?? [])]);
    }
  }

  /** A Node program loads the guard, so its files need no check. */
  #isNode(program: string): boolean {
    if (program === process.execPath || nodeLaunchers.test(basename(program))) return true;
    const file = program.includes("/")
      ? resolve([...this.#folders][0]!, program)
      : findProgram(program, this.#env.PATH);
    // pnpm installs commands as shell scripts that start Node.
    return file !== undefined && /^#!.*\bnode\b|^#!\/bin\/sh\nbasedir=/.test(textAt(file) ?? "");
  }

  /** Splits shell text roughly into commands. The wrappers see a client's arguments again after expansion. */
  *#shellText(text: string): Generator<Refusal> {
    const expanded = withoutComments(text)
      .replaceAll("\\\n", " ")
      .replace(/\$(?:(\w+)|\{(\w+)(?::?[-=?][^}]*)?\})/g, (all, plain, braced) => this.#env[plain ?? braced] ?? all);
    for (const line of expanded.match(/(?:"[^"]*"|'[^']*'|[^\n;&|()])+/g) ?? []) {
      const words = (line.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/(["'])(.*?)\1/gs, "$2"));
      if (words[0] === "cd") this.#folders.add(resolve([...this.#folders].at(-1)!, words[1] ?? "."));
      yield* this.#assignmentsAndCommand(words);
    }
  }

  *#assignmentsAndCommand(words: readonly string[]): Generator<Refusal> {
    const start = words.findIndex((word) => !/^\w+=|^(?:exec|export|if|then|else|do|time|!|\{)$/.test(word));
    const prefix = start < 0 ? words : words.slice(0, start);
    yield* this.#foreign("sets a variable to the address", this.#addressesIn(prefix.join("\n")));
    yield* this.#files("sh", prefix.flatMap(pathsIn));
    for (const word of prefix) {
      if (word.startsWith("NODE_OPTIONS=")) this.#dropsPreload = !word.includes(basename(this.#policy.preload));
      this.#changesPath ||= word.startsWith("PATH=");
    }
    if (start >= 0) yield* this.command(words.slice(start));
  }

  *#client(name: string, given: readonly string[]): Generator<Refusal> {
    if (given.some((one) => one === "--version" || one === "--help")) return;
    const verb = `starts \`${name}\` with the address`;
    if (redisClients.includes(name)) {
      // redis-cli reads no variables, so its default is the developer's own server.
      const [url] = urlsIn(optionIn(given, "u", "uri") ?? "");
      const [host, port] = url?.address.split(":") ?? ["127.0.0.1", defaultPorts.redis];
      const address = `${optionIn(given, "h", "host") ?? host}:${optionIn(given, "p", "port") ?? port}`;
      if (!isIncomplete(optionIn(given, "u", "uri") ?? ""))
        yield* this.#foreign(verb, [optionIn(given, "s", "socket") ?? address]);
      return;
    }
    const isSql = (at: number) => name === "psql" && /^(?:-[a-zA-Z]*c|--command)$/.test(given[at - 1] ?? "");
    const scripts = given.flatMap((one, at) =>
      isSql(at) ? [one] : this.#pathsOf(one.replace(/^--file=|^-f/, "")).map(textAt),
    );
    const args = given.filter((_, at) => !isSql(at));
    yield* this.#foreign(verb, [...this.#libpqAddresses(args), ...scripts.flatMap((text) => this.#reconnectsIn(text))]);
  }

  #libpqAddresses(args: readonly string[]): readonly string[] {
    const service = /\bservice=\S+/.exec(args.join(" ")) ?? [];
    const host = optionIn(args, "h", "host(?:addr)?") ?? this.#env.PGHOST;
    const port = optionIn(args, "p", "port") ?? this.#env.PGPORT;
    return [...urlsIn(args.join(" ")).map(({ address }) => address), ...service, `${host}:${port}`];
  }

  /** The addresses of psql's `\connect` lines, which take a connection string or `DATABASE USER HOST PORT`. */
  #reconnectsIn(script = ""): readonly string[] {
    return (script.replace(/["']/g, "").match(/^[ \t]*\\c(?:onnect)? .*/gm) ?? []).flatMap((line) => {
      const [host = "-", port = "-"] = line.includes("=") ? [] : line.trim().split(/\s+/).slice(3);
      return this.#libpqAddresses([line, host === "-" ? "" : `host=${host}`, port === "-" ? "" : `port=${port}`]);
    });
  }

  /** Checks the files with these names, and those that they name in turn. URLs in SQL, data and JavaScript files do not count. */
  *#files(program: string, names: readonly string[]): Generator<Refusal> {
    for (const file of names.flatMap((name) => this.#pathsOf(name))) {
      const shown = relative(".", file);
      if (file.endsWith(".sql"))
        yield* this.#foreign(`reads \`${shown}\`, which connects to`, this.#reconnectsIn(textAt(file)));
      const isData = /\.(?:sql|csv|md|[cm]?[jt]sx?)$/.test(file) && !/^(?:bun|deno)$/.test(program);
      if (this.#seen.has(file) || isData || this.#policy.allowed.includes(basename(file))) continue;
      this.#seen.add(file);
      const text = textAt(file);
      if (text === undefined) continue;
      this.#folders.add(dirname(file));
      if (file.endsWith(".sh") || /^#!.*\b(?:ba|da|z)?sh\b/.test(text)) {
        yield* this.#shellText(text);
        continue;
      }
      const code = withoutComments(text);
      const verb = `starts a native program that may read \`${shown}\`, and that file has the address`;
      yield* this.#foreign(verb, this.#addressesIn(code), basename(file));
      yield* this.#files(program, [
        ...pathsIn(code),
        ...(/dotenv(?:_values|.*over(?:ride|load))/i.test(code) ? [".env"] : []),
      ]);
    }
  }

  #pathsOf(name: string): readonly string[] {
    // In `$(dirname $0)/.env`, the part that is known begins with a slash.
    return [...this.#folders].flatMap((folder) => [resolve(folder, name), join(folder, name)]);
  }

  /** The URLs in a text, and its settings such as `port: 5432` and `DB_PORT=5432` if it mentions a database. */
  #addressesIn(text: string): readonly string[] {
    // A default for a variable that is set, as in a Makefile, has no effect.
    const used = text.replace(/^(?:export )?(\w+)\s*\?=.*/gm, (line, name) => (this.#env[name] ? "" : line));
    const settings = (name: string, value: string) => {
      const key = `(?:${name}|(?:PG|(?:DB|DATABASE|POSTGRES|REDIS)_)${name.toUpperCase()})`;
      return Array.from(used.matchAll(new RegExp(`\\b${key}["']? *[:=] *["']?(${value})`, "g")), (match) => match[1]!);
    };
    const [host = "localhost"] = settings("host", String.raw`[\w.-]+(?=["'\s]|$)`);
    const ports = /postgres|database|dbname|redis|\bpg|\bdb/i.test(used) ? settings("port", String.raw`\d+`) : [];
    return [...urlsIn(used).map(({ address }) => address), ...ports.map((port) => `${host}:${port}`)];
  }

  *#foreign(verb: string, addresses: readonly string[], entry?: string): Generator<Refusal> {
    for (const address of addresses)
      if (!isIncomplete(address) && !mayReach(this.#policy, address)) yield refusalOf(verb, address, entry);
  }
}

const withoutComments = (text: string): string => text.replace(/^[ \t]*(?:#|\/\/|;).*/gm, "");

/** The words of a text that could be the names of files. */
const pathsIn = (text: string): readonly string[] =>
  [...new Set(text.match(/[\w./-]+/g))].filter((word) => word.includes("."));
