/** Finds the environment variables through which a server gets the address of a store. */

import type { Project, Question } from "./project.ts";

export type StoreKind = "postgres" | "redis";

/** A property of a store, or a switch that makes the server use it. */
type Role = "url" | "host" | "port" | "user" | "password" | "database" | "driver" | "enabled";

interface Variable {
  readonly name: string;
  /** What precedes the name of the store, as `SHOP_` does in `SHOP_DB_HOST`. */
  readonly prefix: string;
  readonly stem: string;
  readonly role: Role;
}

/** The value of each variable: a property of the store, a text, or an open question. */
export type Settings = ReadonlyMap<string, { readonly property: Role } | { readonly text: string } | Question>;

const stems: Readonly<Record<StoreKind, string>> = {
  postgres: "DATABASE|DB|POSTGRESQL|POSTGRES|PG",
  redis: "REDIS|VALKEY",
};
const endings: Readonly<Record<Role, string>> = {
  url: "(?:CONNECTION_)?UR[LI]|CONNECTION_?STRING|DSN",
  host: "HOST(?:NAME)?",
  port: "PORT",
  user: "USER(?:NAME)?",
  password: "PASS(?:WORD)?",
  database: "NAME|DATABASE|DB",
  driver: "CLIENT|TYPE|DIALECT|DRIVER|CONNECTION|",
  enabled: "ENABLED",
};
const anyEnding = Object.entries(endings).map(([role, ending]) => `(?<${role}>${ending})`);
/** A name after `env.`, in quotes, as a key of a schema, or in a file of settings. */
const used = /(?<=[eE]nv\w*\??\.|["'`]|^[ \t#-]*|[{,] ?)[A-Z][A-Z\d_]+\b/gm;
const read = (name: string): RegExp => new RegExp(`[eE]nv\\w*\\.${name}\\b`);
const unrelated = /(?:^|_)(?:TEST|E2E|CI|DEFAULT|MONGO|MYSQL|SQLITE|SHADOW|REPLICA|REDIS)_/;

export function variablesIn(project: Project, files: readonly string[], kind: StoreKind): readonly Variable[] {
  const pattern = new RegExp(`^(?<prefix>(?:[A-Z\\d]+_)*?)(?<stem>${stems[kind]})_{0,2}(?:${anyEnding.join("|")})$`);
  const texts = files.map((file) => project.code(file));
  return [...new Set(texts.flatMap((text) => text.match(used) ?? []))].flatMap((name) => {
    const groups = pattern.exec(name)?.groups;
    if (!groups || unrelated.test(groups.prefix!)) return [];
    const role = (Object.keys(endings) as Role[]).find((one) => groups[one] !== undefined)!;
    // A bare `DB` is more often a type or a constant.
    if (groups[role] === "" && !texts.some((text) => read(name).test(text))) return [];
    return kind === "redis" && /user|database|driver/.test(role)
      ? []
      : [{ name, prefix: groups.prefix!, stem: groups.stem!, role }];
  });
}

/**
 * `files` are read for names, and `samples` also for values. `rivals` are the server's drivers of other databases, one
 * of which it might select by default.
 */
export function settingsOf(
  project: Project,
  kind: StoreKind,
  files: readonly string[],
  samples: readonly string[],
  rivals: readonly string[],
): Settings | Question {
  const all = variablesIn(project, files, kind);
  const addresses = all.filter(({ role }) => role === "url" || role === "host");
  const prefixes = new Set(addresses.map(({ prefix }) => prefix));
  const prefix = prefixes.size === 1 ? [...prefixes][0]! : "";
  if (!prefixes.has(prefix)) {
    const example = kind === "postgres" ? "DATABASE_URL: url" : "REDIS_URL: kv.url";
    return {
      question: `how does the server get the address of ${kind}? Write its variables, as in \`${example}\`, or replace its file of settings in \`standIns\``,
      candidates: [...prefixes].map((one) =>
        all.flatMap(({ name, prefix }) => (prefix === one ? [name] : [])).join(", "),
      ),
    };
  }
  const group = all.filter((one) => one.prefix === prefix);
  // SQLite needs no address, so a server that selects it would run without the store.
  if (rivals.some((name) => name.includes("sqlite")) && !group.some(({ role }) => role === "driver"))
    return {
      question: `what makes the server use PostgreSQL, and not SQLite? Write its variables, or replace its file of settings in \`standIns\``,
      candidates: group.map(({ name }) => name),
    };
  // Some servers refuse a URL together with its parts.
  const withUrl = group.filter(({ role }) => role === "url").map(({ stem }) => stem);
  const settings = new Map<string, { property: Role } | { text: string } | Question>();
  for (const { name, stem, role } of group) {
    if (role === "enabled") settings.set(name, { text: "true" });
    else if (role === "driver") {
      const value = new RegExp(`\\b${name}\\b[^\\w\\n]{1,9}(pg|postgres|postgresql)\\b(?!:)`);
      const text = [...samples, ...files].map((file) => value.exec(project.text(file))?.[1]).find(Boolean);
      const question = `which value of ${name} selects PostgreSQL? Write it, or \`undefined\` if it is the default`;
      if (text || rivals.length > 0) settings.set(name, text ? { text } : { question, candidates: ["postgres", "pg"] });
    } else if (!withUrl.includes(stem) || role === "url") settings.set(name, { property: role });
  }
  return settings;
}
