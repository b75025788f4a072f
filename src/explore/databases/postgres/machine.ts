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

export async function createPostgresMachine(options: MachineOptions): Promise<Machine<PostgresObservation>> {
  const cluster = await Cluster.of(options);
  const machine = new PostgresMachine(cluster, await cluster.create(options.collation), options.overlap);
  if (options.overlap === "rows") await machine.runScript(enableRowPauses);
  await machine.runScript(inputsSql({ clock: options.now, tick: initialTick, seed: options.now }));
  return machine;
}

class PostgresMachine implements Machine<PostgresObservation> {
  readonly socketPath: string;
  readonly createSetupFilter = createSetupFilter;
  readonly #cluster: Cluster;
  readonly #database: string;
  readonly #overlap: Overlap;
  readonly #channels = new Set<string>();
  /** Exists during a search. */
  #sessions: Sessions | undefined;

  constructor(cluster: Cluster, database: string, overlap: Overlap) {
    this.#overlap = overlap;
    this.#cluster = cluster;
    this.#database = database;
    this.socketPath = socketPathOf(cluster.server);
  }

  urlAt(port: number): string {
    return `postgresql://postgres:${this.#cluster.server.password}@127.0.0.1:${port}/${this.#database}`;
  }

  async runScript(text: string): Promise<void> {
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
    await this.reset(false);
    const backend = await Backend.open(this.#cluster.server, this.#sessions!.copy.database);
    backend.close();
    return backend.greeting;
  }

  async reset(isExact: boolean): Promise<void> {
    await this.suspend();
    if (this.#sessions?.copy.hasDdl) await this.end();
    await this.#sessions?.copy.reset();
    this.#sessions ??= new Sessions(
      this.#cluster.server,
      await WorkingCopy.of(this.#cluster, this.#database),
      this.#database,
      this.#overlap,
      this.#channels,
    );
    this.#sessions.isExact = isExact;
  }

  apply(request: ServerRequest, expected?: Reply): Promise<Reply> {
    // After an error, the state of the backends is unknown.
    return this.#sessions!.apply(request, expected).catch(async (problem: unknown) => {
      await this.end();
      throw problem;
    });
  }

  observe(step?: ObservedStep): Promise<PostgresObservation> {
    return observe(this.#sessions!, step);
  }

  async suspend(): Promise<void> {
    await this.#sessions?.releaseAll();
  }

  async end(): Promise<void> {
    const sessions = this.#sessions;
    this.#sessions = undefined;
    if (!sessions) return;
    // A paused process would not end.
    for (const { running, backend } of sessions.open.values()) if (running) process.kill(backend.pid, "SIGCONT");
    await this.#cluster.drop(sessions.copy.database);
  }

  async close(): Promise<void> {
    await this.end();
    await this.#cluster.drop(this.#database);
  }
}
