/** Finds the servers to which the native clients that `setup` may start will connect. */
import { dirname, resolve } from "node:path";
import { textAt } from "./environment.ts";
import { defaultPorts, urlsIn } from "./policy.ts";

const postgresClients = ["psql", "pg_restore", "pg_isready", "createdb", "dropdb", "createuser", "dropuser", "pgbench"];
const redisClients = ["redis-cli", "valkey-cli"];
/** These have a wrapper in `PATH`, which checks their arguments after a shell has expanded them. */
export const databaseClients: readonly string[] = [...postgresClients, ...redisClients];

/** Prisma's command line applies migrations with this program, as in `schema-engine-debian-openssl-3.0.x`. */
export const isPrismaEngine = (name: string): boolean => /^(?:schema|migration)-engine\b/.test(name);

/** What a client will do: the addresses to which it connects, and the shell text that it runs. */
export interface ClientEffects {
  readonly addresses: readonly string[];
  readonly shellTexts: readonly string[];
}

/** A dump may be large. */
const maxScriptBytes = 2 ** 28;

/** The last value of an option that is written `-p 1`, `-qp1`, `--port 1` or `--port=1`, or `port=1` in a connection string. */
function optionIn(args: readonly string[], letter: string, name: string): string | undefined {
  const pattern = new RegExp(
    `(?:^| )-(?:[1aAbeEnqtwWxX]*${letter} ?|-${name}[ =])(\\S+)|(?:^|[ =])${name}=(\\S+)`,
    "g",
  );
  const last = [...args.join(" ").matchAll(pattern)].at(-1);
  return last?.[1] ?? last?.[2];
}

const addressesIn = (text: string): readonly string[] => urlsIn(text).map(({ address }) => address);

/** Separates the values of psql's `-c` and `-f` from its other arguments. */
function psqlArguments(given: readonly string[]) {
  const [commands, files, others]: [string[], string[], string[]] = [[], [], []];
  for (let at = 0; at < given.length; at++) {
    const match = /^(?:-[1aAbeEnqtwWxX]*([cf])|--(command|file)(?:=|$))(.*)/s.exec(given[at]!);
    if (match) ((match[1] ?? match[2])!.startsWith("c") ? commands : files).push(match[3] || (given[++at] ?? ""));
    else others.push(given[at]!);
  }
  return { commands, files, others };
}

const onlyPrints = (args: readonly string[]): boolean => args.some((one) => one === "--version" || one === "--help");

/** Whether a client is psql, and runs what it reads from its standard input. */
export function runsItsInput(name: string, args: readonly string[]): boolean {
  const { commands, files } = psqlArguments(args);
  return name === "psql" && !onlyPrints(args) && (commands.length + files.length === 0 || files.includes("-"));
}

export function clientEffects(
  name: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  cwd: string,
): ClientEffects {
  if (onlyPrints(args)) return { addresses: [], shellTexts: [] };
  if (redisClients.includes(name)) return { addresses: [redisAddress(args)], shellTexts: [] };
  if (isPrismaEngine(name)) return { addresses: prismaAddresses(args, cwd), shellTexts: [] };
  if (name !== "psql") return { addresses: libpqAddresses(args, env), shellTexts: [] };
  const { commands, files, others } = psqlArguments(args);
  const script = [...commands, ...files.map((file) => `\\i ${file}`)].join("\n");
  const { addresses, shellTexts } = scriptEffects(script, env, cwd);
  return { addresses: [...libpqAddresses(others, env), ...addresses], shellTexts };
}

/** redis-cli reads no variables, so its default is the developer's own server. */
function redisAddress(args: readonly string[]): string {
  const [url] = addressesIn(optionIn(args, "u", "uri") ?? "");
  const [host, port] = url?.split(":") ?? ["127.0.0.1", defaultPorts.redis];
  const address = `${optionIn(args, "h", "host") ?? host}:${optionIn(args, "p", "port") ?? port}`;
  return optionIn(args, "s", "socket") ?? address;
}

/** The engine gets its URL from a variable, an argument or the schema, or from an option of Prisma such as `--url`. */
function prismaAddresses(args: readonly string[], cwd: string): readonly string[] {
  const schemas = args.filter((one) => one.endsWith(".prisma")).map((file) => textAt(resolve(cwd, file)) ?? "");
  const settings = schemas.flatMap((schema) => schema.match(/^\s*\w*[uU]rl\s*=\s*".*/gm) ?? []);
  return addressesIn([...args, ...settings, ...process.argv].join("\n"));
}

function libpqAddresses(args: readonly string[], env: NodeJS.ProcessEnv): readonly string[] {
  const service = /\bservice=\S+/.exec(args.join(" ")) ?? [];
  const host = optionIn(args, "h", "host(?:addr)?") ?? env.PGHOST;
  const port = optionIn(args, "p", "port") ?? env.PGPORT;
  return [...addressesIn(args.join(" ")), ...service, `${host}:${port}`];
}

/** The effects of the backslash commands in a psql script, and in the scripts that it includes. */
export function scriptEffects(script: string, env: NodeJS.ProcessEnv, cwd: string): ClientEffects {
  const [addresses, shellTexts]: [string[], string[]] = [[], []];
  const seen = new Set<string>();
  const read = (text: string, folder: string): void => {
    for (const [, command, rest] of text.matchAll(/(?:^|;)[ \t]*\\(!|[a-z_]+\b)[ \t]*(.*)/gm)) {
      const plain = rest!.replace(/["']/g, "").trim();
      if (/^c(?:onnect)?$/.test(command!)) {
        // It takes a connection string, or `DATABASE USER HOST PORT`.
        const [host = "-", port = "-"] = plain.includes("=") ? [] : plain.split(/\s+/).slice(2);
        const parts = [plain, host === "-" ? "" : `host=${host}`, port === "-" ? "" : `port=${port}`];
        addresses.push(...libpqAddresses(parts, env));
      } else if (/^(?:ir?|include(?:_relative)?)$/.test(command!)) {
        const file = resolve(/^ir$|relative/.test(command!) ? folder : cwd, plain);
        if (!seen.has(file) && seen.add(file)) read(textAt(file, maxScriptBytes) ?? "", dirname(file));
      } else if (command === "!") shellTexts.push(rest!);
      else if (command === "copy") shellTexts.push(...(/\bprogram\s+'(.*)'/i.exec(rest!)?.slice(1) ?? []));
      else if (/^(?:gx?|o|out|w|write)$/.test(command!) && rest!.startsWith("|")) shellTexts.push(rest!.slice(1));
      else if (/^(?:set|echo)$/.test(command!))
        shellTexts.push(...Array.from(rest!.matchAll(/`(.*?)`/g), ([, one]) => one!));
    }
  };
  read(script, cwd);
  return { addresses, shellTexts };
}
