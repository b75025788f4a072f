/** `view`: serves the web UI, or exports it as a static site. */

import { spawn } from "node:child_process";
import { basename, dirname, isAbsolute, join } from "node:path";
import { localShell, optionErrors, shellQuote } from "../../../base/options/index.ts";
import { commandLinePath, type Diagnostic } from "../../../base/source/index.ts";
import { readDocument } from "../../../checker/counterexample/index.ts";
import { replaySavedTrace, settingsOfReplay } from "../../../checker/driver/index.ts";
import { watchSaves } from "../../../host/file-watcher.ts";
import { createLibrary, expandPaths, readSource } from "../../../host/files.ts";
import type { Host } from "../../../host/host.ts";
import { saveSite } from "../../../host/outputs.ts";
import { pageFiles } from "../../../host/page-files.ts";
import { configurations, keptPath, link } from "../../../language/ir/index.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { Overrides, SavedTrace } from "../../../output/view/index.ts";
import { jobsOf } from "../../../runs/jobs.ts";
import { serve } from "../../web/server/server.ts";
import { type ReadSite, siteReader } from "../../web/server/site.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

interface ViewOptions extends Overrides {
  readonly config?: string;
  readonly out?: string;
  readonly port?: number;
  readonly open: boolean;
}

/** A fixed default port, because browsers store drafts and the theme per origin. */
const defaultPort = 5625;

export const view: Subcommand = {
  declare(command, call) {
    command
      .description("Open a model in the web UI to edit it, step through counterexamples and explore its states")
      .argument("[file]", "model or saved trace to open (default: the bundled examples)")
      .argument("[model]", "the model of a saved trace, if it has moved")
      .action((file: string | undefined, model: string | undefined, options: ViewOptions) =>
        call((context) => show(file, model, options, context)),
      );
  },
};

async function show(
  file: string | undefined,
  model: string | undefined,
  options: ViewOptions,
  context: CommandContext,
): Promise<ExitCode> {
  const { host } = context;
  const { set = [], fault = [] } = options;
  const overrides = set.length + fault.length > 0 ? { set, fault } : undefined;
  const input: Input = file === undefined ? {} : inputOf(file, model, options.config, overrides, host);
  const { path, trace } = input;
  let errors = input.errors ?? [];
  if (file === undefined && overrides)
    errors = [{ rule: "usage", message: "`--set` and `--fault` need a model", hint: "pass the model's file" }];
  if (file === undefined) errors = [...errors, ...optionErrors("view", options, { input: "without a model" })];
  if (errors.length === 0) {
    const read = siteReader(host, path, { config: options.config, overrides, trace });
    errors =
      options.out === undefined ? await serveSite(read, options, context) : writeSite(read, options.out, context);
  }
  context.printDiagnostics(errors);
  return errors.length > 0 ? exitCodeOfErrors(errors) : exitCodes.holds;
}

interface Input {
  readonly path?: string;
  readonly trace?: SavedTrace;
  readonly errors?: readonly Diagnostic[];
}

function inputOf(
  file: string,
  model: string | undefined,
  config: string | undefined,
  overrides: Overrides | undefined,
  host: Host,
): Input {
  const path = localOrBundled(file, host);
  if (path.endsWith(".json")) return traceInput(path, model && localOrBundled(model, host), config, overrides, host);
  if (model === undefined) return { path, errors: validateInput(path, config, overrides, host) };
  const hint = "pass one model, or a saved trace and then its model";
  return { errors: [{ rule: "usage", message: "too many paths for `view`", hint }] };
}

/** Reads a saved trace and finds its model. The web UI replays it, and says if its steps do not fit. */
function traceInput(
  file: string,
  model: string | undefined,
  config: string | undefined,
  overrides: Overrides | undefined,
  host: Host,
): Input {
  const read = readSource(host, file);
  if ("diagnostic" in read) return { errors: [read.diagnostic] };
  const { text } = read.source;
  const opened = readDocument(text);
  if ("failure" in opened) {
    const hint =
      "pass a file that `--trace-out` wrote; for a log or a history, use `conform` or `history` with `--html run.html`";
    return { errors: [{ rule: "unreadable-file", message: `cannot open \`${file}\`: ${opened.failure}`, hint }] };
  }
  const { origin } = opened;
  const saved = isAbsolute(origin.source) ? origin.source : join(dirname(file), origin.source);
  const path = keptPath(model ?? saved, host.kind);
  if (host.kind(path) !== "file") {
    const message = `cannot open \`${file}\`: its model \`${path}\` does not exist`;
    const hint = `pass the model's new path: \`view ${shellQuote(file)} models/that.spec\``;
    return { errors: [{ rule: "missing-file", message, hint }] };
  }
  const { config: chosen, set, fault } = settingsOfReplay(origin, { ...overrides, config });
  const found = jobsOf(path, { model: origin.model, config: chosen, settings: set, faults: fault }, host);
  const errors = "diagnostics" in found ? found.diagnostics.filter((one) => !one.span || isInArguments(one)) : [];
  const trace = { name: basename(file), text, model: origin.model, config };
  // The trace's configuration or model may exist only in an earlier text of a bundled file.
  const isRefused =
    errors.length > 0 && !replaySavedTrace(trace, path, createLibrary(host), { ...overrides, config }).value;
  return { path, trace, errors: isRefused ? errors : [] };
}

/** Whether an error is in what was asked for, and not in the text of the model. */
const isInArguments = ({ rule, span }: Diagnostic): boolean =>
  rule === "unknown-configuration" || span?.source.path === commandLinePath;

/** Falls back to the bundled model of that path, which is also its name in the web UI. */
function localOrBundled(path: string, host: Host): string {
  const packaged = join(host.packageFolder, path);
  return !host.kind(path) && host.kind(packaged) === "file" ? packaged : path;
}

/** For files that are not models, by extension: the command that renders them as HTML. */
const otherCommands = [
  [/\.(?:jsonl|ndjson|edn|log)$/, "`check conform` or `check history`"],
  [/\.[cm]?[jt]s$/, "`check compare`"],
] as const;

/**
 * Returns the errors that prevent opening `path`. Errors inside the model are not among them, because the web UI shows
 * those.
 */
function validateInput(
  path: string,
  config: string | undefined,
  overrides: Overrides | undefined,
  host: Host,
): readonly Diagnostic[] {
  const { files, diagnostics } = expandPaths(host, [path]);
  if (diagnostics.length > 0) return diagnostics;
  if (host.kind(path) === "folder")
    return [{ rule: "usage", message: `\`${path}\` is a folder`, hint: `pass one model, such as \`${files[0]}\`` }];
  const other = otherCommands.find(([extension]) => extension.test(path))?.[1];
  if (other)
    return [
      { rule: "usage", message: `\`${path}\` is not a model`, hint: `pass it to ${other} with \`--html run.html\`` },
    ];
  const read = readSource(host, path);
  if ("diagnostic" in read) return [read.diagnostic];
  if (config === undefined && !overrides) return [];
  // The web UI opens the first model that has the configuration.
  const units = config === undefined ? [] : (link(path, createLibrary(host)).value?.units ?? []);
  const model = units.find((unit) => unit.kind === "model" && configurations(unit).some(({ name }) => name === config));
  const found = jobsOf(
    path,
    { model: model?.name.text, config, settings: overrides?.set, faults: overrides?.fault },
    host,
  );
  return "diagnostics" in found ? found.diagnostics.filter(isInArguments) : [];
}

function writeSite(read: ReadSite, folder: string, { host, printLine }: CommandContext): readonly Diagnostic[] {
  const files = pageFiles(host).set("site.json", JSON.stringify({ ...read(), paths: undefined }));
  const failure = saveSite(files, folder, host);
  if (failure) return [failure];
  printLine(`Wrote the site to ${folder}. You can publish that folder on any static host.`);
  return [];
}

async function serveSite(
  read: ReadSite,
  { port, open }: ViewOptions,
  { host, printLine }: CommandContext,
): Promise<readonly Diagnostic[]> {
  const files = pageFiles(host);
  const server = await serve(files, port ?? defaultPort).catch(() =>
    port === undefined ? serve(files, 0) : undefined,
  );
  if (!server)
    return [
      {
        rule: "usage",
        message: `port ${port} is in use or not permitted`,
        hint: "omit `--port` to pick a free port automatically",
      },
    ];
  const watcher = watchSaves(() => publish());
  const publish = () => {
    files.set(
      "site.json",
      JSON.stringify({ ...read(watcher.add), isLive: true, command: host.command, shell: localShell() }),
    );
    server.announce();
  };
  publish();
  printLine(`Serving at ${server.address} (press Ctrl-C to stop)`);
  if (open && host.output.isTerminal) startBrowser(server.address, host);
  await new Promise<void>((resolve) => host.onInterrupt(resolve));
  watcher.close();
  server.close();
  return [];
}

/** Opens the URL in a browser. A failure is ignored, because the URL has been printed. */
function startBrowser(address: string, { environment }: Host): void {
  const usual = process.platform === "darwin" ? "open" : process.platform === "win32" ? "explorer" : "xdg-open";
  spawn(environment.BROWSER || usual, [address], { stdio: "ignore", detached: true })
    .on("error", () => {})
    .unref();
}
