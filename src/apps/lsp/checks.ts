/**
 * Runs the check behind a code lens in a child process, on the unsaved editor texts, and shows the result. Only one
 * check runs at a time, because a search uses all CPU cores and most of the memory.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { CodeLensRefreshRequest, MessageType, Range, ShowMessageNotification } from "vscode-languageserver";
import { displayPath } from "../../host/display-paths.ts";
import { dataOfPage } from "../../host/page-files.ts";
import { Subprocesses, type SubprocessResult } from "../../host/subprocess.ts";
import { exitCodes } from "../../output/report/index.ts";
import type { ResultData } from "../../output/view/run/index.ts";
import { findingsIn } from "./findings.ts";
import type { Lens } from "./language/index.ts";
import type { EditorSession } from "./session.ts";
import { type OpenFile, rangeIn } from "./workspace.ts";

/** Returns a lens's title, which is unique within its file. */
export function lensTitle({ kind, unit, name }: Lens): string {
  if (kind === "scenario") return `run scenario ${name} of ${unit}`;
  return kind === "check" ? `check ${unit} (${name})` : `check ${unit}`;
}

function optionsOf(lens: Lens | undefined, page: string): readonly string[] {
  if (!lens) return ["--html", page];
  const { kind, unit, name } = lens;
  // A theory's result is its axiom table, which is printed as text.
  if (kind === "theory") return [];
  const part = kind === "model" ? [] : [kind === "check" ? "--config" : "--scenario", name];
  return ["--html", page, "--model", unit, ...part];
}

interface Running {
  readonly file: OpenFile;
  readonly lens?: Lens;
  readonly title: string;
  readonly stop: AbortController;
}

const verdictSymbols = { good: "✓", bad: "✗", open: "?" };

export class Checks {
  readonly #session: EditorSession;
  readonly #children: Subprocesses;
  #running: Running | undefined;
  #process: Promise<SubprocessResult> | undefined;
  /**
   * The temporary folder for text and HTML reports. Each report gets a new file name, because editors do not reload a
   * file that is already open.
   */
  #folder: string | undefined;
  #count = 0;

  constructor(session: EditorSession) {
    this.#session = session;
    this.#children = new Subprocesses(session.host);
    this.#children.prepare();
  }

  isRunning({ path }: OpenFile, lens: Lens): boolean {
    return this.#running?.file.path === path && this.#running.title === lensTitle(lens);
  }

  /** Starts the check for `lens`, or for the whole file without one. */
  start(file: OpenFile, lens?: Lens): void {
    const title = lens ? lensTitle(lens) : `check ${basename(file.path)}`;
    const running = { file, lens, title, stop: new AbortController() };
    this.stop();
    this.#setRunning(running);
    this.#run(running)
      .catch((error: Error) => this.#showMessage(MessageType.Error, `cannot ${title}: ${error.message}`))
      .finally(() => this.#running === running && this.#setRunning(undefined));
  }

  stop(): void {
    this.#running?.stop.abort();
  }

  async close(): Promise<void> {
    this.stop();
    this.#children.close();
    this.#running = undefined;
    await this.#process;
    if (this.#folder) rmSync(this.#folder, { recursive: true, force: true });
  }

  #setRunning(running: Running | undefined): void {
    const { connection, client } = this.#session;
    this.#running = running;
    if (client.capabilities.workspace?.codeLens?.refreshSupport) connection.sendRequest(CodeLensRefreshRequest.type);
  }

  async #run({ file, lens, title, stop }: Running): Promise<void> {
    const { connection, host, workspace, publisher } = this.#session;
    const texts = new Map(workspace.texts);
    const origin = { uri: file.text.uri, range: lens ? rangeIn(file.text, lens) : Range.create(0, 0, 1, 0) };
    this.#folder ??= mkdtempSync(join(tmpdir(), "lockstep-"));
    const stem = join(this.#folder, `${basename(file.path, ".spec")}-${++this.#count}`);
    const read = new Map<string, string>();

    const progress = await connection.window.createWorkDoneProgress();
    progress.token.onCancellationRequested(() => stop.abort());
    progress.begin(title, undefined, undefined, true);
    const args = [...optionsOf(lens, `${stem}.html`), "--", displayPath(file.path)];
    this.#process = this.#children.run(args, {
      texts,
      signal: stop.signal,
      onProgress: (line) => progress.report(line),
      onInput(input) {
        const path = resolve(input);
        read.set(path, texts.get(path) ?? workspace.textOf(path).getText());
      },
    });
    const { code, output, errors } = await this.#process;
    progress.done();
    if (stop.signal.aborted) return;
    if (code === undefined) throw new Error("the operating system killed the search, possibly for lack of memory");

    const bytes = host.read(`${stem}.html`);
    const html = "failure" in bytes ? undefined : new TextDecoder().decode(bytes);
    const results = html ? dataOfPage(html).results : [];
    const diagnostics = results.flatMap((result) => findingsIn(result, origin, workspace));
    publisher.show(file.path, { diagnostics, texts: read });
    if (results.length > 0 && this.#session.client.initializationOptions?.showsPages)
      return connection.sendNotification("lockstep/page", { title, html });
    await this.#showAsText(results, output + errors, code === exitCodes.holds, `${stem}.txt`);
  }

  /** Shows the verdict as a message. If there is more to see, it also opens the command's output as a document. */
  async #showAsText(results: readonly ResultData[], printed: string, hasPassed: boolean, path: string): Promise<void> {
    const verdicts = results.map(({ tone, verdict, figures, notes }) =>
      [`${verdictSymbols[tone]} ${verdict}`, ...figures.slice(0, 1), ...notes.map(({ text }) => text)].join(" · "),
    );
    const summary = verdicts.join("; ") || printed.split("\n", 1).join();
    const type = hasPassed ? MessageType.Info : MessageType.Warning;
    const hasReport = results.length === 0 || results.some(({ runs }) => runs.some(({ kind }) => kind !== "scenario"));
    const isShown = (hasPassed && !hasReport) || (await this.#showReport(path, printed));
    this.#showMessage(type, isShown ? summary : `${summary}: see ${path}`);
  }

  /** Writes the report and asks the editor to open it. Returns whether it did. */
  async #showReport(path: string, text: string): Promise<boolean> {
    const { connection, client, host } = this.#session;
    const { failure } = host.write(path, text);
    if (failure) throw new Error(`${path}: ${failure}`);
    // Helix supports `window/showDocument` but does not advertise it.
    if (!client.capabilities.window?.showDocument?.support && client.clientInfo?.name !== "helix") return false;
    return (await connection.window.showDocument({ uri: pathToFileURL(path).href, takeFocus: false })).success;
  }

  #showMessage(type: MessageType, message: string): void {
    this.#session.connection.sendNotification(ShowMessageNotification.type, { type, message });
  }
}
