/** `view`: the page, in a browser or as files for any static host. */
import { spawn } from "node:child_process";
import { join } from "node:path";
import { jobsOf } from "../../../api/internal/jobs.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { expandPaths, readSource, saveText } from "../../../node/files.ts";
import type { Host } from "../../../node/host.ts";
import { pageFiles } from "../../../node/page-files.ts";
import { watchSaves } from "../../../node/saves.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import { serve } from "../../web/server/server.ts";
import { type ReadSite, siteReader } from "../../web/server/site.ts";
import type { CommandContext } from "../invocation/context.ts";
import { mistakesCode } from "../invocation/mistakes.ts";
import { atLeast, type Subcommand } from "../invocation/subcommand.ts";

interface ViewOptions {
  readonly config?: string;
  readonly out?: string;
  readonly port?: number;
  readonly open: boolean;
}

/** The same each time, where it is free: a browser keeps drafts and the theme by address. */
const usualPort = 5625;

export const view: Subcommand = {
  declare(command, call) {
    command
      .description("opens a model in the browser: edit it, walk through counterexamples, explore its states")
      .argument("[file]", "a model; without one, the examples")
      .option("--config <name>", "the configuration to begin with")
      .option("--port <n>", `on localhost (default: ${usualPort}, or any that is free)`, atLeast(0, true))
      .option("--no-open", "print the address, and start no browser")
      .option("--out <folder>", "write the page as files for any static host, and serve nothing")
      .action((file: string | undefined, options: ViewOptions) => call((context) => show(file, options, context)));
  },
};

async function show(file: string | undefined, options: ViewOptions, context: CommandContext): Promise<ExitCode> {
  const { host } = context;
  const path = file && ownOrPackaged(file, host);
  let mistakes = path === undefined ? [] : refusals(path, options.config, host);
  if (mistakes.length === 0) {
    const read = siteReader(host, path, options.config);
    mistakes =
      options.out === undefined ? await serveSite(read, options, context) : writeSite(read, options.out, context);
  }
  context.tell(mistakes);
  return mistakes.length > 0 ? mistakesCode(mistakes) : exitCodes.holds;
}

/** The page has the package's models under these names anyway. */
function ownOrPackaged(path: string, host: Host): string {
  const packaged = join(host.packageFolder, path);
  return !host.kind(path) && host.kind(packaged) === "file" ? packaged : path;
}

/** By the ending of a file that is no model: the command that makes a page of it. */
const otherCommands = [
  [/\.itf\.json$/, "`check --replay`"],
  [/\.(?:jsonl?|ndjson|edn|log)$/, "`check conform` or `check history`"],
  [/\.[cm]?[jt]s$/, "`check compare`"],
] as const;

/** Mistakes in the model are no reason: the page shows them. */
function refusals(path: string, config: string | undefined, host: Host): readonly Diagnostic[] {
  const { files, diagnostics } = expandPaths(host, [path]);
  if (diagnostics.length > 0) return diagnostics;
  if (host.kind(path) === "folder")
    return [{ rule: "usage", message: `\`${path}\` is a folder`, hint: `name one model, such as \`${files[0]}\`` }];
  const other = otherCommands.find(([ending]) => ending.test(path))?.[1];
  if (other)
    return [
      { rule: "usage", message: `\`${path}\` is no model`, hint: `give it to ${other}, with \`--html run.html\`` },
    ];
  const read = readSource(host, path);
  if ("diagnostic" in read) return [read.diagnostic];
  const found = config === undefined ? undefined : jobsOf(path, { config }, host);
  return found && "diagnostics" in found
    ? found.diagnostics.filter(({ rule }) => rule === "unknown-configuration")
    : [];
}

function writeSite(read: ReadSite, folder: string, { host, say }: CommandContext): readonly Diagnostic[] {
  const files = pageFiles(host).set("site.json", JSON.stringify(read()));
  const isThere = (name: string) => host.kind(join(folder, name)) !== undefined;
  const taken = isThere("site.json") && isThere("isolation.js") ? undefined : [...files.keys()].find(isThere);
  if (taken)
    return [{ rule: "usage", message: `\`${join(folder, taken)}\` would be overwritten`, hint: "name a new folder" }];
  for (const [name, text] of files) {
    const failure = saveText(text, join(folder, name), host);
    if (failure) return [failure];
  }
  say(`The page is in ${folder}: put that folder on any static host.`);
  return [];
}

async function serveSite(
  read: ReadSite,
  { port, open }: ViewOptions,
  { host, say }: CommandContext,
): Promise<readonly Diagnostic[]> {
  const files = pageFiles(host);
  const server = await serve(files, port ?? usualPort).catch(() => (port === undefined ? serve(files, 0) : undefined));
  if (!server)
    return [
      { rule: "usage", message: `port ${port} is taken or not allowed`, hint: "without `--port`, a free one is found" },
    ];
  const watcher = watchSaves(() => publish());
  const publish = () => {
    files.set("site.json", JSON.stringify({ ...read(watcher.add), isLive: true, command: host.command }));
    server.announce();
  };
  publish();
  say(`The page is at ${server.address} until you press Ctrl-C.`);
  if (open && host.output.isTerminal) startBrowser(server.address, host);
  await new Promise<void>((resolve) => host.onInterrupt(resolve));
  watcher.close();
  server.close();
  return [];
}

/** Where there is none, the address has been said. */
function startBrowser(address: string, { environment }: Host): void {
  const usual = process.platform === "darwin" ? "open" : process.platform === "win32" ? "explorer" : "xdg-open";
  spawn(environment.BROWSER || usual, [address], { stdio: "ignore", detached: true })
    .on("error", () => {})
    .unref();
}
