/**
 * Records what clients do: the history of their operations, and a trace for each model process that a client acts as.
 * An incomplete record is not valid evidence, so every write failure is reported through `fail`.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { HeaderLine, OperationLine } from "../../../base/log/index.ts";
import { openFile, type Storage } from "../disk/storage.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import { type HistoryWriter, openHistoryFile } from "./history-file.ts";
import { NodeTrace } from "./node-trace.ts";

export interface RecordSettings {
  readonly folder: string;
  /** Whether the system has run before, so that its files are continued. */
  readonly continues: boolean;
  /** The model processes that clients may act as. */
  readonly clients: readonly string[];
  /** Returns the header line of a file. `about` names the owner of the file. */
  header(about: string): HeaderLine;
  fail(failure: Failure): void;
}

export class ClientRecords {
  readonly #settings: RecordSettings;
  readonly #history: HistoryWriter;
  readonly #traces = new Map<string, NodeTrace>();

  private constructor(settings: RecordSettings, history: HistoryWriter) {
    this.#settings = settings;
    this.#history = history;
  }

  static open(settings: RecordSettings): ClientRecords | Failure {
    const path = join(settings.folder, "clients.jsonl");
    const header = settings.header("its clients");
    const history = attempt("trace", `cannot write \`${path}\``, () =>
      openHistoryFile(path, header, settings.continues),
    );
    return isFailure(history) ? history : new ClientRecords(settings, history);
  }

  get files(): readonly string[] {
    return ["clients", ...this.old, ...this.#traces.keys()].map((name) => this.#pathOf(name));
  }

  /**
   * The clients that have a trace from an earlier run but were not active in this one. The nodes' traces still refer to
   * them.
   */
  get old(): readonly string[] {
    const { continues, clients } = this.#settings;
    return clients.filter((name) => continues && !this.#traces.has(name) && existsSync(this.#pathOf(name)));
  }

  add(line: OperationLine): void {
    this.#guard("clients", () => this.#history.add(line));
  }

  /** Returns the trace of a process that a client acts as, opening it on first use. */
  traceOf(name: string): NodeTrace | undefined {
    const known = this.#traces.get(name);
    if (known) return known;
    const { continues, header } = this.#settings;
    const path = this.#pathOf(name);
    const past = { events: [], restarted: continues && existsSync(path), complete: true };
    const trace = this.#guard(name, () =>
      NodeTrace.open(this.#guarded(openFile(path), name), path, name, header(name), past),
    );
    if (isFailure(trace)) this.#settings.fail(trace);
    else if (trace) this.#traces.set(name, trace);
    return this.#traces.get(name);
  }

  close(): void {
    this.#guard("clients", () => this.#history.close());
    for (const [name, trace] of this.#traces) this.#guard(name, () => trace.close());
  }

  #pathOf = (name: string): string => join(this.#settings.folder, `${name}.jsonl`);

  #guarded(storage: Storage, name: string): Storage {
    return { ...storage, append: (bytes) => void this.#guard(name, () => storage.append(bytes)) };
  }

  #guard<Value>(name: string, work: () => Value): Value | undefined {
    const done = attempt("trace", `cannot write \`${this.#pathOf(name)}\``, work);
    if (!isFailure(done)) return done;
    this.#settings.fail(done);
    return undefined;
  }
}
