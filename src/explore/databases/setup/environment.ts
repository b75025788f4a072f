/** Points the environment variables of `setup`, and of the programs that it starts, at the private server. */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { parseEnv } from "node:util";
import type { ServerKind } from "../core/server.ts";
import {
  absentHost,
  defaultPorts,
  mayReach,
  policyVariable,
  type SetupPolicy,
  urlsIn,
  wrappersFolder,
} from "./policy.ts";

type Variables = NodeJS.ProcessEnv;

const kinds = ["postgres", "redis"] as const;
/** These are set even if they do not exist, because a `.env` file in another folder would fill them in. */
const urlNames = { postgres: ["DATABASE_URL", "DIRECT_URL", "POSTGRES_URL"], redis: ["REDIS_URL"] };
const prefixes = { postgres: ["PG", "POSTGRES_", "DB_", "DATABASE_"], redis: ["REDIS_"] };
/** Every part has a plausible value, since applications validate their whole configuration. */
const absentUrls = {
  postgres: `postgres://setup:setup@${absentHost}:${defaultPorts.postgres}/setup`,
  redis: `redis://default:setup@${absentHost}:${defaultPorts.redis}/0`,
};

const urlFor = (policy: SetupPolicy, kind: ServerKind): string =>
  kind === policy.kind ? policy.url : absentUrls[kind];

/** The contents of a text file of up to `maxBytes`. Undefined for anything else. */
export function textAt(file: string, maxBytes = 2 ** 20): string | undefined {
  try {
    const stats = statSync(file);
    const text = stats.isFile() && stats.size <= maxBytes ? readFileSync(file, "utf8") : undefined;
    return text?.includes("\0") ? undefined : text;
  } catch {
    return undefined;
  }
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}

/** The variables of files such as `.env` and `.env.local`, in `folder` and above it, up to the root of the repository. */
function dotenvEntries(folder: string): readonly (readonly [string, string | undefined])[] {
  const own = namesIn(folder)
    .filter((name) => /^\.env\b|\.env$/.test(name) && !/example|sample|template/.test(name))
    .flatMap((name) => Object.entries(parseEnv(textAt(join(folder, name)) ?? "")));
  const isRoot = dirname(folder) === folder || existsSync(join(folder, ".git"));
  return isRoot ? own : [...own, ...dotenvEntries(dirname(folder))];
}

/** The values for all variables that locate a database, except for those with an address that `keeps` accepts. */
function redirections(
  policy: SetupPolicy,
  env: Variables,
  cwd: string,
  keeps: (address: string) => boolean,
): Variables {
  // A `~/.psqlrc` may have a `\connect`.
  const variables: Variables = { PGSERVICE: undefined, PGHOSTADDR: undefined, PSQLRC: "/dev/null" };
  for (const kind of kinds) {
    const { hostname, port, username, password, pathname } = new URL(urlFor(policy, kind));
    for (const name of urlNames[kind])
      if (!urlsIn(env[name] ?? "").some(({ address }) => keeps(address))) variables[name] = urlFor(policy, kind);
    const database = pathname.slice(1) || "0";
    const parts = { HOST: hostname, PORT: port, USER: username, USERNAME: username, PASSWORD: password };
    for (const prefix of prefixes[kind].filter((one) => !keeps(`${env[`${one}HOST`]}:${env[`${one}PORT`]}`)))
      for (const [part, value] of Object.entries({ ...parts, DATABASE: database, NAME: database, DB: database }))
        variables[prefix + part] = value;
  }
  const unset = dotenvEntries(resolve(cwd)).filter(([name]) => env[name] === undefined);
  for (const [name, value = ""] of [...unset, ...Object.entries(env)]) {
    const [found] = urlsIn(value);
    if (found?.index === 0 && !keeps(found.address)) variables[name] = urlFor(policy, found.kind);
  }
  return variables;
}

/** The changes to this process's environment while `setup` runs. An undefined value removes the variable. */
export function setupVariables(policy: SetupPolicy, env: Variables): Variables {
  const libpqSettings = Object.keys(env).filter((name) => /^PG[A-Z]+$/.test(name));
  return {
    ...Object.fromEntries(libpqSettings.map((name) => [name, undefined])),
    ...redirections(policy, env, ".", () => false),
  };
}

/** The environment for a program that was to get `env`. It carries the guard, even if the caller passed `env: {}`. */
export function childEnvironment(policy: SetupPolicy, env: Variables, cwd: string): Variables {
  const preload = `--require ${JSON.stringify(policy.preload)}`;
  const { NODE_OPTIONS = "", PATH = "/usr/bin:/bin" } = env;
  const wrappers = join(policy.folder, wrappersFolder);
  const all = {
    ...env,
    ...redirections(policy, env, cwd, (address) => mayReach(policy, address)),
    NODE_OPTIONS: `${preload} ${NODE_OPTIONS.replace(preload, "")}`.trim(),
    PATH: [wrappers, ...PATH.split(delimiter).filter((folder) => folder !== wrappers)].join(delimiter),
    [policyVariable]: JSON.stringify(policy),
  };
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
}
