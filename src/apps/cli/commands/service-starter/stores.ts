/** Decides which stores a server needs, from its drivers. */

import { dependenciesOf, namesIn } from "./dependencies.ts";
import type { Package, Project, Question } from "./project.ts";
import { type StoreKind, variablesIn } from "./variables.ts";

export interface Store {
  readonly kind: StoreKind;
  readonly reason: string;
  /** The files of the dependency that has the driver, if it is installed. */
  readonly carried: readonly string[];
}

export interface Stores {
  readonly stores: readonly Store[];
  /** Drivers that the server may or may not use. */
  readonly doubts: readonly string[];
  /** Drivers of servers for which `explore` has no store. */
  readonly others: readonly string[];
  /** A job queue, whose worker polls without end. */
  readonly queue: string | undefined;
  readonly question: Question | undefined;
}

const drivers: Readonly<Record<StoreKind, RegExp>> = {
  postgres:
    /^(?:pg|pg-promise|postgres|slonik|pg-boss|graphile-worker|sails-postgresql|@prisma\/adapter-pg|@mikro-orm\/postgresql|@databases\/pg|@fastify\/postgres|@sequelize\/postgres)$/,
  redis: /^(?:redis|ioredis|iovalkey|bull|bullmq|@redis\/client|@fastify\/redis)$/,
};
const queues = /^(?:bull|bullmq|bee-queue|pg-boss|graphile-worker)$/;
const otherDrivers = /^(?:mysql2?|mariadb|mongodb|mongoose|mssql|oracledb|(?:better-)?sqlite3|amqplib|kafkajs)$/;
export const isDatabase = (driver: string): boolean => !/amqp|kafka/.test(driver);
const mentions: Readonly<Record<StoreKind, RegExp>> = { postgres: /postgres/i, redis: /redis/i };

export const hasDriver = (owner: Package): boolean =>
  namesIn(owner, "dependencies").some(
    (name) => name === "@prisma/client" || Object.values(drivers).some((driver) => driver.test(name)),
  );

/** `running` are the files that the entry point imports, and `files` all of the package's sources and settings. */
export function storesOf(
  project: Project,
  owner: Package,
  running: readonly string[],
  files: readonly string[],
): Stores {
  const { carriers, unread } = dependenciesOf(project, owner);
  const direct = namesIn(owner, "dependencies");
  const imported = running.flatMap((file) => project.importsOf(file));
  const spare = namesIn(owner, "optionalDependencies", "peerDependencies", "devDependencies");
  const schemas = files.filter((file) => file.endsWith(".prisma")).map((file) => project.code(file));
  const providers = schemas.flatMap((schema) => /datasource[^}]*provider *= *"(\w+)"/.exec(schema)?.[1] ?? []);
  const provider = providers.includes("postgresql") ? "postgresql" : providers[0];
  const others = direct.filter((name) => otherDrivers.test(name));
  if (provider && provider !== "postgresql") others.push(`${provider} in the Prisma schema`);
  const stores: Store[] = [];
  const doubts: string[] = [];
  for (const kind of ["postgres", "redis"] as const) {
    const isDriver = (name: string): boolean => drivers[kind].test(name);
    const isMentioned = (): boolean => files.some((file) => mentions[kind].test(project.code(file)));
    const isConfigured = (): boolean => isMentioned() && variablesIn(project, files, kind).length > 0;
    const own =
      direct.find(isDriver) ??
      imported.find(isDriver) ??
      (kind === "postgres" && provider === "postgresql" ? "the Prisma schema" : undefined);
    const hidden = [...carriers.keys()].find(isDriver);
    if (own) stores.push({ kind, reason: own, carried: [] });
    else if (hidden) {
      const carrier = carriers.get(hidden)!;
      const reason = `${hidden}, which ${carrier} depends on`;
      const hasRival = [...others, ...carriers.keys()].some((name) => otherDrivers.test(name) && isDatabase(name));
      // Many packages bring a client of Redis for a feature that is off by default.
      const isOnly = kind === "postgres" && !hasRival && imported.some((name) => `${name}/`.startsWith(`${carrier}/`));
      const found = project.dependency(carrier, owner);
      const main = found && project.mainOf(found);
      if (isOnly || isMentioned()) stores.push({ kind, reason, carried: main ? project.reachedFrom(main) : [] });
      else doubts.push(reason);
    } else if (isConfigured())
      doubts.push(
        spare.find(isDriver)?.concat(", which is not a required dependency") ?? `${kind}, which the settings mention`,
      );
  }
  if (direct.includes("@prisma/client") && !provider) doubts.push("@prisma/client, whose schema was not found");
  const isUnread = unread.length > 0 && others.length === 0;
  const question = {
    question: `which stores does the server use? Write \`{ db: await postgres() }\`, \`{ kv: await redis() }\` or \`{}\`, and their variables in \`env\`${isUnread ? ". Or install the dependencies, delete this file and create it again" : ""}`,
    candidates: doubts,
  };
  return {
    stores,
    doubts,
    others,
    queue: direct.find((name) => queues.test(name)),
    question: stores.length === 0 && (doubts.length > 0 || isUnread) ? question : undefined,
  };
}
