/** Publishes the diagnostics of open files when typing pauses: their errors, and the results of their last check. */

import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { type Connection, type Diagnostic, DiagnosticSeverity, Range } from "vscode-languageserver";
import { cancellable } from "../../host/cancellable.ts";
import { editorSeverities } from "./findings.ts";
import type { Problem } from "./language/index.ts";
import { type OpenFile, rangeIn, type Workspace } from "./workspace.ts";

const pauseMilliseconds = 30;
/**
 * The time limit for each slice of an analysis. Even a short file can take very long, for example if the size of
 * a type takes billions of calls to compute.
 */
export const secondsForAnalysis = 5;

const timeoutDiagnostic: Diagnostic = {
  range: Range.create(0, 0, 1, 0),
  severity: DiagnosticSeverity.Warning,
  source: "lockstep",
  message: `analysis timed out after ${secondsForAnalysis} s; a type may be very large`,
};

/** The results of a check. They are shown only while the files that it read still have these texts. */
export interface CheckFindings {
  readonly diagnostics: readonly Diagnostic[];
  readonly texts: ReadonlyMap<string, string>;
}

interface Published {
  readonly uri: string;
  readonly text: string;
  /** Absent if the analysis timed out. */
  readonly problems?: readonly Problem[];
  readonly json: string;
}

/** Yields to the event loop several times, which a request needs to be read, queued and answered. */
async function yieldToRequests(): Promise<void> {
  for (let turn = 0; turn < 6; turn++) await setImmediate();
}

export class Publisher {
  /**
   * Whether a request was answered since the last slice. Requests often come in bursts, so the analysis then waits
   * briefly for the next one.
   */
  hasAnswered = false;
  readonly #connection: Connection;
  readonly #workspace: Workspace;
  readonly #findings = new Map<string, CheckFindings>();
  readonly #published = new Map<string, Published>();
  readonly #waiting: (() => void)[] = [];
  /** The files to analyze. Every change replaces the array, which cancels the work on the old one. */
  #queue: string[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(connection: Connection, workspace: Workspace) {
    this.#connection = connection;
    this.#workspace = workspace;
  }

  /** Queues `path` and then all open files. Each is reanalyzed only if it or a dependency has changed. */
  schedule(path: string): void {
    this.#queue = [...new Set([path, ...this.#queue, ...this.#workspace.open.keys()])];
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#work(this.#queue), pauseMilliseconds);
  }

  async settled(): Promise<void> {
    if (this.#queue.length > 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  show(path: string, findings: CheckFindings): void {
    this.#findings.set(path, findings);
    this.schedule(path);
  }

  /**
   * Whether the analysis of this exact text timed out. It is not retried, because that would delay the edit that fixes
   * it.
   */
  hasTimedOut({ path, text }: OpenFile): boolean {
    const last = this.#published.get(path);
    return last?.text === text.getText() && !last.problems;
  }

  problemsOf({ path }: OpenFile): readonly Problem[] {
    return this.#published.get(path)?.problems ?? [];
  }

  diagnosticOf(file: OpenFile, problem: Problem): Diagnostic {
    return {
      range: rangeIn(file.text, problem),
      severity: editorSeverities[problem.severity],
      source: "lockstep",
      code: problem.rule,
      message: problem.message,
      relatedInformation: problem.related.map((one) => ({
        location: this.#workspace.locate(one),
        message: one.message,
      })),
    };
  }

  async #work(queue: string[]): Promise<void> {
    for (let path = queue[0]; path !== undefined; path = queue[0]) {
      const file = this.#workspace.open.get(path);
      const problems = file && (await this.#analyse(file, () => queue === this.#queue));
      if (queue !== this.#queue) return;
      queue.shift();
      if (file) this.#publish(file, problems);
      else this.#withdraw(path);
    }
    for (const resolve of this.#waiting.splice(0)) {
      await yieldToRequests();
      resolve();
    }
  }

  /** Returns undefined if the analysis times out or is cancelled. */
  async #analyse(file: OpenFile, isWanted: () => boolean): Promise<readonly Problem[] | undefined> {
    if (this.hasTimedOut(file)) return undefined;
    const slices = file.spec.analyseInSlices();
    for (;;) {
      for (let waits = 0; waits < 3 && this.hasAnswered; waits++) {
        this.hasAnswered = false;
        await sleep(3).then(yieldToRequests);
      }
      if (!isWanted()) break;
      const done = cancellable(() => slices.next().done && file.spec.diagnostics(), secondsForAnalysis * 1000, false);
      if ("ended" in done) break;
      if (done.value) return done.value;
      await yieldToRequests();
    }
    return undefined;
  }

  #publish(file: OpenFile, problems: readonly Problem[] | undefined): void {
    const { uri, version } = file.text;
    const text = file.text.getText();
    const last = this.#published.get(file.path);
    const errors = problems?.map((problem) => this.diagnosticOf(file, problem)) ?? [timeoutDiagnostic];
    const params = { uri, version, diagnostics: [...errors, ...this.findingsOf(file)] };
    const json = JSON.stringify(params);
    this.#published.set(file.path, { uri, text, problems, json });
    if (json !== last?.json) this.#connection.sendDiagnostics(params);
  }

  findingsOf({ path }: OpenFile): readonly Diagnostic[] {
    const { diagnostics = [], texts = [] } = this.#findings.get(path) ?? {};
    return [...texts].every(([read, text]) => this.#workspace.textOf(read).getText() === text) ? diagnostics : [];
  }

  #withdraw(path: string): void {
    const uri = this.#published.get(path)?.uri;
    if (uri) this.#connection.sendDiagnostics({ uri, diagnostics: [] });
    this.#published.delete(path);
    this.#findings.delete(path);
  }

  close(): void {
    this.#queue = [];
    clearTimeout(this.#timer);
  }
}
