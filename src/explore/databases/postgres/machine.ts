/** A PostgreSQL store: the database that `setup` fills, and the working copy of it in which searches run. */
import { bytesOf, textOf } from "../core/bytes.ts";
import {
  type GeneratedColumn,
  type Machine,
  type MachineOptions,
  type Overlap,
  type Reply,
  ServerError,
  type ServerRequest,
} from "../core/server.ts";
import { Backend, rowsOf, SqlError, socketPathOf } from "./backend.ts";
import { CatalogOrder } from "./catalog-order.ts";
import { Cluster } from "./cluster.ts";
import { generatedColumnsIn } from "./generated-columns.ts";
import { initialTick, inputsSql } from "./instrumentation.ts";
import { message } from "./messages.ts";
import { type ObservedStep, observe, type PostgresObservation } from "./observe.ts";
import { enableRowPauses } from "./pauses.ts";
import { Sessions } from "./sessions.ts";
import { createSetupFilter, withVirtualClock } from "./sql-text.ts";
import { WorkingCopy } from "./working-copy.ts";

/** A COPY as pg_dump writes it. */
const copyWithRows = /^(copy .* from stdin\b.*;\r?\n)([\s\S]*?)^\\\.$/gim;

const succeeds = (work: Promise<void>): Promise<boolean> => work.then(() => true).catch(() => false);

export async function createPostgresMachine(options: MachineOptions): Promise<Machine<PostgresObservation>> {
  const cluster = await Cluster.of(options);
  const machine = new PostgresMachine(cluster, await cluster.create(options.collation), options.overlap);
  if (options.overlap === "rows") await machine.runScript(enableRowPauses);
  await machine.runScript(inputsSql({ clock: options.now, tick: initialTick, seed: options.now }));
  return machine;
}

class PostgresMachine implements Machine<PostgresObservation> {
  readonly socketPath: string;
  readonly #cluster: Cluster;
  readonly #database: string;
  readonly #overlap: Overlap;
  readonly #channels = new Set<string>();
  readonly #catalogOrder = new CatalogOrder();
  /** Exists during a search. */
  #sessions: Sessions | undefined;
  /** The copy of the previous search, if the next one may use it. */
  #kept: WorkingCopy | undefined;

  constructor(cluster: Cluster, database: string, overlap: Overlap) {
    this.#overlap = overlap;
    this.#cluster = cluster;
    this.#database = database;
    this.socketPath = socketPathOf(cluster.server);
  }

  urlAt(port: number): string {
    return `postgresql://postgres:${this.#cluster.server.password}@127.0.0.1:${port}/${this.#database}`;
  }

  createSetupFilter(): (bytes: string) => string {
    const filter = createSetupFilter();
    return (bytes) => {
      this.#cluster.outsideUses++;
      return filter(bytes);
    };
  }

  async runScript(text: string): Promise<void> {
    this.#cluster.outsideUses++;
    let rows = "";
    const statements = bytesOf(text.replace(/^\uFEFF/, ""))
      .replace(copyWithRows, (_, statement: string, lines: string) => {
        rows += message("d", lines) + message("c");
        return statement + lines.replace(/[^\n]+/g, "");
      })
      .replace(/^\\(?:un)?restrict \w+/gm, "");
    const sql = withVirtualClock(statements);
    // The server ignores this message unless a COPY is still waiting.
    const noMoreRows = message("f", "expected its rows on the next lines, followed by `\\.`\0");
    const backend = await Backend.open(this.#cluster.server, this.#database);
    try {
      rowsOf(await backend.exchange(message("Q", `${sql}\0`) + rows + noMoreRows));
    } catch (problem) {
      if (problem instanceof SqlError && /^role .* does not exist$/.test(problem.message))
        throw new ServerError(`${problem.message}; create it first, or use \`pg_dump --no-owner --no-acl\``);
      if (!(problem instanceof SqlError) || problem.position === undefined) throw problem;
      const line = [...textOf(sql)].slice(0, problem.position - 1).filter((character) => character === "\n").length + 1;
      throw new ServerError(`${problem.message} (line ${line})`);
    } finally {
      backend.close();
    }
  }

  /** A search never changes the database of `setup`. */
  async snapshot(): Promise<void> {}

  async generatedColumns(): Promise<readonly GeneratedColumn[]> {
    const backend = await Backend.open(this.#cluster.server, this.#database);
    return generatedColumnsIn(backend).finally(() => backend.close());
  }

  async begin(): Promise<string> {
    if (await this.#kept?.renew()) [this.#sessions, this.#kept] = [this.#sessionsOn(this.#kept!), undefined];
    else {
      await this.release();
      await this.reset(false);
    }
    const backend = await Backend.open(this.#cluster.server, this.#sessions!.copy.database);
    backend.close();
    return backend.greeting;
  }

  async reset(isExact: boolean): Promise<void> {
    await this.suspend();
    if (this.#sessions?.copy.hasDdl) await this.end(false);
    await this.#sessions?.copy.reset();
    this.#sessions ??= this.#sessionsOn(await WorkingCopy.of(this.#cluster, this.#database));
    this.#sessions.isExact = isExact;
    await this.#catalogOrder.restore(this.#sessions.copy);
  }

  async apply(request: ServerRequest, expected?: Reply): Promise<Reply> {
    // After an error, the state of the backends is unknown.
    const reply = await this.#sessions!.apply(request, expected).catch(async (problem: unknown) => {
      await this.end(false);
      throw problem;
    });
    return this.#catalogOrder.check(reply, this.#sessions!.effects.code);
  }

  observe(step?: ObservedStep): Promise<PostgresObservation> {
    return observe(this.#sessions!, step);
  }

  async suspend(): Promise<void> {
    await this.#sessions?.releaseAll();
  }

  async end(isIntact: boolean): Promise<void> {
    const sessions = this.#sessions;
    this.#sessions = undefined;
    if (!sessions) return;
    const { copy } = sessions;
    if (isIntact && !copy.hasDdl && (await succeeds(sessions.releaseAll()))) {
      this.#kept = copy;
      // DISCARD ALL does not undo everything: a custom setting that has had a value is empty instead of missing.
      return this.#cluster.disconnect(copy.database, true);
    }
    // A paused process would not end.
    for (const { running, backend } of sessions.open.values()) if (running) process.kill(backend.pid, "SIGCONT");
    await this.#cluster.drop(copy.database);
  }

  async release(): Promise<void> {
    const kept = this.#kept;
    this.#kept = undefined;
    if (kept) await this.#cluster.drop(kept.database);
  }

  async close(): Promise<void> {
    await this.end(false);
    await this.release();
    await this.#cluster.drop(this.#database);
  }

  #sessionsOn(copy: WorkingCopy): Sessions {
    return new Sessions(this.#cluster.server, copy, this.#database, this.#overlap, this.#channels);
  }
}
