/** Finds the servers to which the native clients that `setup` may start will connect. */
import { resolve } from "node:path";
import { addressesOf, type ClientEffect, connectionSettings, type Setting, urlSettings } from "./client-effects.ts";
import { textAt } from "./environment.ts";
import { defaultPorts, urlsIn } from "./policy.ts";
import { PsqlScript } from "./psql-script.ts";

/** Each client of PostgreSQL, with the letters of its options that take a value. */
const postgresClients: Readonly<Record<string, string>> = {
  psql: "cdfFhLopPRTUv",
  pg_restore: "dfFhIjLnNpPStTU",
  pg_isready: "dhptU",
  createdb: "DEhlOpSTU",
  dropdb: "hpU",
  createuser: "acghmpUv",
  dropuser: "hpU",
};
/** The long options whose values matter, with their letters. A client accepts abbreviations such as `--po`. */
const longOptions = Object.entries({
  host: "h",
  port: "p",
  command: "c",
  file: "f",
  output: "o",
  set: "v",
  variable: "v",
});

const redisClients = ["redis-cli", "valkey-cli"];
const redisFlag = /^(?:-[23cex]|--(?:csv|json|no-auth-warning|no-raw|pipe|raw|scan))$/;
const redisOptionWithValue = /^(?:-[adhinprsuDX]|--(?:eval|pass|pattern|pipe-timeout|user))$/;

/** These have a wrapper in `PATH`, which checks their arguments after a shell has expanded them. */
export const databaseClients: readonly string[] = [...Object.keys(postgresClients), ...redisClients];

/** Prisma's command line applies migrations with this program, as in `schema-engine-debian-openssl-3.0.x`. */
export const isPrismaEngine = (name: string): boolean => /^(?:schema|migration)-engine\b/.test(name);

/** What a client will do. */
export interface ClientRun {
  readonly effects: Iterable<ClientEffect>;
  /** Set if it runs commands from its standard input. It must be given all lines, in order. */
  readonly readInput?: (lines: string) => Iterable<ClientEffect>;
}

export function clientRun(name: string, args: readonly string[], env: NodeJS.ProcessEnv, cwd: string): ClientRun {
  if (args.length === 1 && /^--(?:version|help)$/.test(args[0]!)) return { effects: [] };
  if (redisClients.includes(name)) return redisRun(args);
  if (isPrismaEngine(name)) return { effects: prismaAddresses(args, cwd) };
  const options = postgresOptions(args, postgresClients[name]!);
  return name === "psql" ? psqlRun(options, env, cwd) : { effects: libpqAddresses(options, env) };
}

/** An argument that belongs to no known option has an empty letter. */
type Option = readonly [letter: string, value: string];

/** Reads `-p 1`, `-qp1`, `--port 1` and `--port=1`. */
function postgresOptions(args: readonly string[], letters: string): readonly Option[] {
  const short = new RegExp(`^-[^-${letters}]*([${letters}])(.+)?`, "s");
  const options: Option[] = [];
  for (let at = 0; at < args.length; at++) {
    const [, name, value] = /^--(\w+)(?:=(.*))?$/s.exec(args[at]!) ?? short.exec(args[at]!) ?? [];
    const isLong = name !== undefined && args[at]!.startsWith("--");
    const letter = isLong ? longOptions.find(([long]) => long.startsWith(name))?.[1] : name;
    options.push(letter ? [letter, value ?? args[++at] ?? ""] : ["", args[at]!]);
  }
  return options;
}

function libpqAddresses(options: readonly Option[], env: NodeJS.ProcessEnv): readonly ClientEffect[] {
  const settings = options.flatMap(([letter, value]): readonly Setting[] =>
    letter === "h" ? [["host", value]] : letter === "p" ? [["port", value]] : connectionSettings(value),
  );
  return addressesOf(settings, env.PGHOST, env.PGPORT);
}

function psqlRun(options: readonly Option[], env: NodeJS.ProcessEnv, cwd: string): ClientRun {
  function* effects(): Generator<ClientEffect> {
    const others = options.filter(([letter]) => !/[cfv]/.test(letter));
    yield* libpqAddresses(others, env);
    for (const [letter, value] of options) {
      if (letter === "c" && value.startsWith("\\")) yield* new PsqlScript(env, cwd).read(value);
      else if (letter === "f" && value !== "-") yield* new PsqlScript(env, cwd).include(resolve(cwd, value));
      else if (letter === "o" && value.startsWith("|")) yield { shellText: value.slice(1) };
      else if (letter === "v" && value.includes("\\")) yield { unknown: "a variable that has a backslash" };
    }
  }
  const sources = options.filter(([letter]) => /[cf]/.test(letter));
  if (sources.length > 0 && !sources.some(([, value]) => value === "-")) return { effects: effects() };
  const input = new PsqlScript(env, cwd);
  return { effects: effects(), readInput: (lines) => input.read(lines) };
}

/** The options of redis-cli end at its command. It reads no variables, so its default is the developer's own server. */
function redisRun(args: readonly string[]): ClientRun {
  const settings: Setting[] = [];
  let runsInput = true;
  let at = 0;
  for (; args[at]?.startsWith("-"); at++) {
    const option = args[at]!;
    if (/^--(?:eval|pipe|scan)$/.test(option)) runsInput = false;
    if (redisFlag.test(option)) continue;
    if (!redisOptionWithValue.test(option)) return { effects: [{ unknown: `the option ${option.split("=")[0]}` }] };
    const value = args[++at] ?? "";
    if (option === "-u") settings.push(...urlSettings(value));
    else if (option === "-h") settings.push(["host", value]);
    else if (option === "-p") settings.push(["port", value]);
    else if (option === "-s") settings.push(["address", value]);
  }
  const effects = addressesOf(settings, "127.0.0.1", defaultPorts.redis);
  return runsInput && at >= args.length ? { effects, readInput: redisInputEffects } : { effects };
}

/** A line may begin with a repeat count, and the name of its command may have quotes and escapes. */
function redisInputEffects(lines: string): readonly ClientEffect[] {
  const name = /^[^\S\n]*(?:[-+\d]+[^\S\n]+)?(connect(?=\s)|\S*\\)/im.exec(lines.replace(/["']/g, ""))?.[1];
  return name ? [{ unknown: `\`${name}\` in its input` }] : [];
}

/** The engine gets its URL from a variable, an argument or the schema, or from an option of Prisma such as `--url`. */
function prismaAddresses(args: readonly string[], cwd: string): readonly ClientEffect[] {
  const schemas = args.filter((one) => one.endsWith(".prisma")).map((file) => textAt(resolve(cwd, file)) ?? "");
  const settings = schemas.flatMap((schema) => schema.match(/^\s*\w*[uU]rl\s*=\s*".*/gm) ?? []);
  return urlsIn([...args, ...settings, ...process.argv].join("\n"));
}
