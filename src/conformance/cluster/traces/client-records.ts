/**
 * What clients leave behind: the history of their operations, and a trace of each process of the model that one of them plays. With
 * holes it is no evidence: who keeps it is told when something can't be written any more.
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
  /** Whether the system has run before, and its files go on. */
  readonly continues: boolean;
  /** Processes of the model that clients may play. */
  readonly clients: readonly string[];
  /** The first line of a file; `about`: whose it is. */
  header(about: string): HeaderLine;
  fail(failure: Failure): void;
}

export class ClientRecords {
  private readonly settings: RecordSettings;
  private readonly history: HistoryWriter;
  private readonly traces = new Map<string, NodeTrace>();

  private constructor(settings: RecordSettings, history: HistoryWriter) {
    this.settings = settings;
    this.history = history;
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
    return ["clients", ...this.old, ...this.traces.keys()].map((name) => this.pathOf(name));
  }

  /** Who has played before, and not since: nodes know of it. */
  get old(): readonly string[] {
    const { continues, clients } = this.settings;
    return clients.filter((name) => continues && !this.traces.has(name) && existsSync(this.pathOf(name)));
  }

  add(line: OperationLine): void {
    this.guard("clients", () => this.history.add(line));
  }

  /** That of a process which a client plays. */
  traceOf(name: string): NodeTrace | undefined {
    const known = this.traces.get(name);
    if (known) return known;
    const { continues, header } = this.settings;
    const path = this.pathOf(name);
    const past = { events: [], restarted: continues && existsSync(path), complete: true };
    const trace = this.guard(name, () =>
      NodeTrace.open(this.guarded(openFile(path), name), path, name, header(name), past),
    );
    if (isFailure(trace)) this.settings.fail(trace);
    else if (trace) this.traces.set(name, trace);
    return this.traces.get(name);
  }

  close(): void {
    this.guard("clients", () => this.history.close());
    for (const [name, trace] of this.traces) this.guard(name, () => trace.close());
  }

  private pathOf = (name: string): string => join(this.settings.folder, `${name}.jsonl`);

  private guarded(storage: Storage, name: string): Storage {
    return { ...storage, append: (bytes) => void this.guard(name, () => storage.append(bytes)) };
  }

  private guard<Value>(name: string, work: () => Value): Value | undefined {
    const done = attempt("trace", `cannot write \`${this.pathOf(name)}\``, work);
    if (!isFailure(done)) return done;
    this.settings.fail(done);
    return undefined;
  }
}
