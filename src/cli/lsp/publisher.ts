/** Publishes the diagnostics of open files when the keys pause: their mistakes, and what their last check has found. */
import { type Connection, type Diagnostic, DiagnosticSeverity, Range } from "vscode-languageserver";
import type { Problem } from "../../language/index.ts";
import { endable } from "../host/endable.ts";
import { type OpenFile, rangeIn, type Workspace } from "./workspace.ts";

const pauseMilliseconds = 50;
/** Constants are computed while a text is analysed, and one digit too many can make that endless. */
export const secondsForAnalysis = 5;

const tooSlow: Diagnostic = {
  range: Range.create(0, 0, 1, 0),
  severity: DiagnosticSeverity.Warning,
  source: "lockstep",
  message: `the search for mistakes was given up after ${secondsForAnalysis} s: is a size or a constant very large?`,
};

/** What a check has found. It is shown as long as the files that it has read have these texts. */
export interface CheckFindings {
  readonly diagnostics: readonly Diagnostic[];
  readonly texts: ReadonlyMap<string, string>;
}

interface Published {
  readonly uri: string;
  readonly text: string;
  /** Absent where the analysis was given up. */
  readonly problems?: readonly Problem[];
  readonly json: string;
}

export class Publisher {
  readonly #connection: Connection;
  readonly #workspace: Workspace;
  readonly #findings = new Map<string, CheckFindings>();
  readonly #published = new Map<string, Published>();
  readonly #waiting: (() => void)[] = [];
  #queue: string[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(connection: Connection, workspace: Workspace) {
    this.#connection = connection;
    this.#workspace = workspace;
  }

  /** This file first, then all that are open: each knows whether something that it uses has changed. */
  schedule(path: string): void {
    this.#queue = [...new Set([path, ...this.#queue, ...this.#workspace.open.keys()])];
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#next(), pauseMilliseconds);
  }

  async settled(): Promise<void> {
    if (this.#queue.length > 0) await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }

  show(path: string, findings: CheckFindings): void {
    this.#findings.set(path, findings);
    this.schedule(path);
  }

  /** Such a text is not tried again: it would hold up the key that mends it. */
  hasGivenUp({ path, text }: OpenFile): boolean {
    const last = this.#published.get(path);
    return last?.text === text.getText() && !last.problems;
  }

  problemsOf({ path }: OpenFile): readonly Problem[] {
    return this.#published.get(path)?.problems ?? [];
  }

  diagnosticOf(file: OpenFile, problem: Problem): Diagnostic {
    return {
      range: rangeIn(file.text, problem),
      severity: problem.severity === "warning" ? DiagnosticSeverity.Warning : DiagnosticSeverity.Error,
      source: "lockstep",
      code: problem.rule,
      message: problem.message,
      relatedInformation: problem.related.map((one) => ({
        location: this.#workspace.locate(one),
        message: one.message,
      })),
    };
  }

  /** One file at a time: requests are answered in between. */
  #next(): void {
    const path = this.#queue.shift()!;
    const file = this.#workspace.open.get(path);
    if (file) this.#publish(file);
    else this.#withdraw(path);
    if (this.#queue.length > 0) this.#timer = setTimeout(() => this.#next(), 1);
    else for (const resolve of this.#waiting.splice(0)) resolve();
  }

  #publish(file: OpenFile): void {
    const { uri, version } = file.text;
    const text = file.text.getText();
    const last = this.#published.get(file.path);
    const done = this.hasGivenUp(file) ? undefined : endable(() => file.spec.diagnostics(), secondsForAnalysis * 1000);
    const problems = done && "value" in done ? done.value : undefined;
    const mistakes = problems?.map((problem) => this.diagnosticOf(file, problem)) ?? [tooSlow];
    const news = { uri, version, diagnostics: [...mistakes, ...this.#found(file)] };
    const json = JSON.stringify(news);
    this.#published.set(file.path, { uri, text, problems, json });
    if (json !== last?.json) this.#connection.sendDiagnostics(news);
  }

  #found({ path }: OpenFile): readonly Diagnostic[] {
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
    clearTimeout(this.#timer);
  }
}
