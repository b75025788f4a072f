/** The text of `new service`: a file for `explore`, derived from a project's `package.json`. */

/** Takes a path in the project. */
type IsFile = (path: string) => boolean;

export interface ServiceStarter {
  readonly text: string;
  /** What was taken from the project, or could not be, for the user to check. */
  readonly findings: readonly string[];
}

const postgresClients = [
  "pg",
  "pg-promise",
  "postgres",
  "slonik",
  "@prisma/client",
  "@mikro-orm/postgresql",
  "@databases/pg",
  "@fastify/postgres",
  "pg-boss",
  "graphile-worker",
];
const redisClients = ["redis", "ioredis", "@redis/client", "iovalkey", "bull", "bullmq", "@fastify/redis"];
/** `explore` has no store for their servers. */
const otherClients = ["mysql", "mysql2", "mariadb", "mongodb", "mongoose", "mssql", "oracledb", "amqplib", "kafkajs"];

/** The command of each tool, for a project without a script. */
const migrationCommands: Readonly<Record<string, string>> = {
  prisma: "prisma migrate deploy",
  "drizzle-kit": "drizzle-kit migrate",
  "sequelize-cli": "sequelize-cli db:migrate",
  "node-pg-migrate": "node-pg-migrate up",
  "@mikro-orm/cli": "mikro-orm migration:up",
  "kysely-ctl": "kysely migrate:latest",
  knex: "knex migrate:latest",
};

const appliesMigrations =
  /^(?:(?:db|database|prisma|knex|typeorm)[:_-])?migrat(?:e|ions?)(?:[:_-](?:up|run|latest|deploy|db))?$/;
/** `prisma migrate dev` asks questions, and writes migrations. */
const changesProject = /\bmigrate (?:dev|reset)\b|\b(?:generate|create|make|revert|rollback|undo)\b(?!.*migrat)/;

const sourceFile = /(?:^|[\s"'=])((?:\.\/)?[\w@][\w@./-]*\.[cm]?[jt]s)(?=$|[\s"';&|])/g;
const usualEntries = ["src/main", "src/server", "src/index", "server", "index", "src/app", "app"];

const textsOf = (record: unknown): ReadonlyMap<string, string> =>
  new Map(Object.entries(Object(record)).filter((entry): entry is [string, string] => typeof entry[1] === "string"));

function migrationOf(scripts: ReadonlyMap<string, string>, packages: ReadonlySet<string>): string | undefined {
  const [script] =
    [...scripts].find(([name, text]) => appliesMigrations.test(name) && !changesProject.test(text)) ?? [];
  if (script !== undefined) return `npm run ${script}`;
  const tool = Object.keys(migrationCommands).find((name) => packages.has(name));
  return tool && `npx ${migrationCommands[tool]}`;
}

/** Prefers the source of a compiled file, which `load` compiles itself. */
function entryOf(scripts: ReadonlyMap<string, string>, main: unknown, isFile: IsFile): string | undefined {
  // The last file of a command is the server: earlier ones are preloaded, or migrate.
  const started = ["start", "start:prod", "dev", "start:dev", "serve"].flatMap((name) =>
    Array.from((scripts.get(name) ?? "").matchAll(sourceFile), ([, file]) => file!).slice(-1),
  );
  return [...started, ...(typeof main === "string" ? [main] : []), ...usualEntries]
    .map((file) => file.replace(/^\.\//, ""))
    .flatMap((file) => {
      const base = file.replace(/\.[cm]?[jt]s$/, "");
      const source = base.replace(/^(?:dist|build|out|lib)\/(?:src\/)?/, "src/");
      return [`${source}.ts`, file, ...["ts", "js", "mjs", "cjs"].map((extension) => `${base}.${extension}`)];
    })
    .find(isFile);
}

/** `command` is the one that explores the file. */
export function serviceStarter(manifest: object, isFile: IsFile, command: string): ServiceStarter {
  const { scripts: given, dependencies, devDependencies, main } = manifest as Record<string, unknown>;
  const scripts = textsOf(given);
  const packages = new Set([...textsOf(dependencies).keys(), ...textsOf(devDependencies).keys()]);
  const [postgres, redis, other] = [postgresClients, redisClients, otherClients].map((names) =>
    names.find((name) => packages.has(name)),
  );
  const migration = postgres && migrationOf(scripts, packages);
  const entry = entryOf(scripts, main, isFile);
  const findings = [
    ...(postgres ? [`PostgreSQL, because of ${postgres}`] : []),
    ...(postgres ? [migration ? `migrations: ${migration}` : "no migration command was found; fill in `setup`"] : []),
    ...(redis ? [`Redis, because of ${redis}`] : []),
    ...(postgres || redis
      ? []
      : ["no client of PostgreSQL or Redis was found; `finalRead` can observe state in memory"]),
    ...(other ? [`${other} needs a server that \`explore\` does not have; replace its client in \`standIns\``] : []),
    entry ? `entry point: ${entry}` : "no entry point was found; fill in the path in `load`",
  ];
  const stores = [
    ...(postgres ? [{ name: "db", create: "postgres", variable: "DATABASE_URL" }] : []),
    ...(redis ? [{ name: "kv", create: "redis", variable: "REDIS_URL" }] : []),
  ];
  const lines = [
    `// \`${command}\` runs every pair of the operations below, and reports outcomes that no serial order gives.`,
    ...(migration ? ['import { execSync } from "node:child_process";'] : []),
    ...(stores.length > 0 ? [`import { ${stores.map(({ create }) => create).join(", ")} } from "lockstep";`] : []),
    "",
    ...(postgres ? databaseLines(migration) : []),
    ...(redis ? ["const kv = await redis();", ""] : []),
    "const send = (method, path, body) =>",
    // biome-ignore lint/suspicious/noTemplateCurlyInString: it is the text of a program
    '  fetch(`http://app${path}`, { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) });',
    "",
    "export default {",
    ...(stores.length > 0
      ? [
          `  stores: { ${stores.map(({ name }) => name).join(", ")} },`,
          "  // Use the variables that your code reads, and add those that it needs to start.",
          `  env: { ${stores.map(({ name, variable }) => `${variable}: ${name}.url`).join(", ")} },`,
        ]
      : []),
    `  nodes: { app: async ({ load }) => void (await load(${JSON.stringify(`./${entry ?? "server.js"}`)}, { main: true })) },`,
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
  return { text: `${lines.join("\n")}\n`, findings };
}

const databaseLines = (migration: string | undefined): readonly string[] => [
  "// During `setup`, DATABASE_URL points at a new, private database. Also insert the rows that the operations need.",
  migration
    ? `const db = await postgres({ setup: () => execSync(${JSON.stringify(migration)}, { cwd: import.meta.dirname }) });`
    : 'const db = await postgres({ setup: "-- SQL that creates the tables, or a function that runs your migrations" });',
  "",
];
