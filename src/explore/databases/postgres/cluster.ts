/** A private PostgreSQL server. Each store has its own databases on it. */
import { realpathSync } from "node:fs";
import type { PrivateServer } from "../core/private-server.ts";
import { findProgram } from "../core/programs.ts";
import { type MachineOptions, ServerError } from "../core/server.ts";
import { Backend, quoted } from "./backend.ts";
import { startOnNewFolder } from "./data-folder.ts";
import { dynamicSqlFunctions, softErrorFunctions } from "./dynamic-sql.ts";
import { instrumentation } from "./instrumentation.ts";
import { pauseFunctions } from "./pauses.ts";
import { settingFunctions } from "./setting-functions.ts";
import { adminName, statisticsViews } from "./statistics.ts";
import { realDeadlockTimeout, timeoutNames } from "./timeouts.ts";

const product = "PostgreSQL";
const minVersion = 14;
const packages = { apt: "postgresql", brew: "postgresql@17", conda: "postgresql" };

const settings = {
  listen_addresses: "",
  unix_socket_directories: '"$FOLDER"',
  timezone: "UTC",
  log_min_messages: "log",
  log_checkpoints: "off",
  // The data is thrown away.
  fsync: "off",
  full_page_writes: "off",
  wal_level: "minimal",
  max_wal_senders: 0,
  min_wal_size: "4MB",
  max_wal_size: "32MB",
  shared_buffers: "16MB",
  dynamic_shared_memory_type: "mmap",
  // Nothing may depend on timing. The search chooses the victims of deadlocks.
  autovacuum: "off",
  track_counts: "off",
  jit: "off",
  max_parallel_workers_per_gather: 0,
  synchronize_seqscans: "off",
  deadlock_timeout: realDeadlockTimeout,
  "lockstep.searching": "off",
  "lockstep.draws": 0,
  "lockstep.latest_tick": 0,
  "lockstep.transaction_tick": 0,
  "lockstep.deadlock_timeout": "1s",
  ...Object.fromEntries(timeoutNames.map((name) => [`lockstep.${name}`, 0])),
};

const run = `"$PROGRAM" -D data ${Object.entries(settings)
  .map(([name, value]) => `-c ${name}=${value}`)
  .join(" ")}`;

const templateSql = ({ version }: Backend): string =>
  instrumentation +
  pauseFunctions +
  settingFunctions(version) +
  dynamicSqlFunctions +
  (version < 16 ? "" : softErrorFunctions) +
  statisticsViews;

const clusters = new Map<string, Cluster>();

export class Cluster {
  readonly server: PrivateServer;
  /** Counts the requests from outside a search. One to any store can change another, as with ALTER ROLE. */
  outsideUses = 0;
  readonly #admin: Backend;
  #databases = 0;

  /** Returns a running server, and starts one if necessary. */
  static async of(options: MachineOptions): Promise<Cluster> {
    const search = { product, names: ["postgres"], folders: /^(?:\d+|postgresql(?:@\d+)?|pgsql-\d+)$/, packages };
    const program = realpathSync(findProgram(search, options));
    const known = clusters.get(program);
    // The query fails if that server has been stopped.
    if (known && (await known.#isUnchanged().catch(() => false))) return known;
    const server = await startOnNewFolder({ product, program, run, stopSignal: "QUIT", refusesRoot: true }, options);
    const template = await Backend.open(server, "template1");
    const { version } = template;
    if (version < minVersion) {
      await server.stop();
      throw new ServerError(
        `\`${program}\` is ${product} ${version}; install version ${minVersion} or later, or set \`bin\``,
      );
    }
    await template.query(templateSql(template)).finally(() => template.close());
    const cluster = new Cluster(server, await Backend.open(server, "postgres"));
    clusters.set(program, cluster);
    return cluster;
  }

  private constructor(server: PrivateServer, admin: Backend) {
    this.server = server;
    this.#admin = admin;
  }

  /** Creates an empty database, and returns its name. Without a collation, it has that of the server, C. */
  async create(collation: string | undefined): Promise<string> {
    if (collation === undefined) return this.copy("template1");
    const name = `lockstep${++this.#databases}`;
    await this.#admin.query(`create database ${name} template template0 ${await this.#localeOf(collation)}`);
    await this.#admin.query(`alter database ${name} set lockstep.locale = ${quoted(collation)}`);
    const backend = await Backend.open(this.server, name);
    await backend.query(templateSql(backend)).finally(() => backend.close());
    return name;
  }

  /** Prefers a locale of the operating system. Few machines have `en_US.UTF-8`, so ICU's `en-US` stands in for it. */
  async #localeOf(collation: string): Promise<string> {
    const base = collation.replace(/\.utf-?8$/i, "");
    const [system] = await this.#admin.query(`select collcollate from pg_collation where collprovider = 'c'
      and collencoding in (-1, pg_char_to_encoding('UTF8'))
      and lower(replace(collname, '-', '')) = lower(replace(${quoted(collation)}, '-', ''))`);
    if (system) return `locale ${quoted(system[0]!)}`;
    const tag = base.replace(/-x-icu$/, "").replaceAll("_", "-");
    const [icu] = await this.#admin.query(`select from pg_collation
      where lower(collname) = lower(${quoted(`${tag.split("-u-")[0]}-x-icu`)}) and current_setting('server_version_num')::int >= 150000`);
    if (icu) return `locale_provider icu icu_locale ${quoted(tag)}`;
    throw new ServerError(
      `the server has no collation \`${collation}\`; use a UTF-8 locale that \`locale -a\` lists, or with PostgreSQL 15 or later, an ICU locale such as \`en-US\``,
    );
  }

  /** Copies a database together with its settings, and returns the name of the copy. */
  async copy(template: string, name = `lockstep${++this.#databases}`): Promise<string> {
    const oidOf = (database: string) => `(select oid from pg_database where datname = '${database}')`;
    await this.disconnect(template);
    await this.#admin.query(`create database ${name} template ${template}`);
    await this.#admin.query(
      `insert into pg_db_role_setting select ${oidOf(name)}, setrole, setconfig from pg_db_role_setting where setdatabase = ${oidOf(template)}`,
    );
    return name;
  }

  async drop(database: string): Promise<void> {
    await this.disconnect(database);
    await this.#admin.query(`drop database ${database}`);
  }

  /** Ends the sessions in a database. CREATE and DROP DATABASE would themselves wait for that, but in steps of 100 ms. */
  async disconnect(database: string, keepsAdmin = false): Promise<void> {
    const terminate = `select pg_terminate_backend(pid), pg_sleep(0.001) from pg_stat_activity
      where datname = '${database}' ${keepsAdmin ? `and application_name <> '${adminName}'` : ""}`;
    while ((await this.#admin.query(terminate)).length > 0);
  }

  /** Roles and further databases belong to the whole server, so a store that has created some keeps it for itself. */
  async #isUnchanged(): Promise<boolean> {
    const changes = await this.#admin.query(`select from pg_roles where oid >= 16384
      union select from pg_db_role_setting where setdatabase = 0
      union select from pg_database where oid >= 16384 and datname !~ '^lockstep'`);
    return changes.length === 0;
  }
}
