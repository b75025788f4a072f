/**
 * Loads the module that `explore FILE` is given, and finds the systems in it: exported options of `explore`, and the
 * calls of `explore` that a script makes itself.
 */

import { basename, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { closest, type Diagnostic, requireNode } from "../../../base/source/index.ts";
import { createdStores } from "../../../explore/databases/index.ts";
import type { ExploreOutcome, ScenarioSource } from "../../../explore/index.ts";
import { preloadFetchClasses } from "../../../host/fetch-classes.ts";
import { readSource } from "../../../host/files.ts";
import type { Host } from "../../../host/host.ts";
import { ownProtocol } from "../../../host/own-modules.ts";
import { loadModule } from "../../../host/user-module.ts";
import { allHold } from "../../../output/report/index.ts";
import type { ExploredSystem } from "../../../runs/exploration.ts";
import { withExploreHandler } from "../../../runs/explore-calls.ts";
import { type Exports, isSystem, unexploredExports, valuesOf } from "./explore-exports.ts";
import { recordTimers, watchWork } from "./script-work.ts";

export interface AsyncSystem {
  /** The name in reports, unless the options have one. */
  readonly name: string;
  /** The name of the export, if `--only` is needed to select it. */
  readonly exportName?: string;
  /** The absolute path that paths in the options are relative to. */
  readonly file: string;
  readonly options: unknown;
  readonly scenario: ScenarioSource;
  /** What `Date.now()` returned just after the options were built. */
  readonly realTime: number;
}

/** The options that flags set. */
export type Overrides = Readonly<Record<string, unknown>>;

export function withOverrides(options: unknown, overrides: Overrides): unknown {
  if (typeof options !== "object" || options === null) return options;
  // A flag that selects a mode replaces the mode in the file.
  const modes = { replay: undefined, seeds: undefined, delays: undefined };
  const own = { ...options, ...(Object.keys(modes).some((name) => name in overrides) && modes), ...overrides };
  // A condition may be a method of a class.
  return Object.setPrototypeOf(own, Object.getPrototypeOf(options));
}

type Origin = (position: ScenarioSource["position"]) => Pick<AsyncSystem, "scenario" | "realTime">;

type Found =
  /** `isUnfinished` marks a script that may make further calls. */
  { readonly systems: readonly AsyncSystem[]; readonly isUnfinished?: boolean } | { readonly diagnostic: Diagnostic };

/** Node evaluates a module only once, even if a process runs the command again. */
const serversByFile = new Map<string, ScenarioSource["servers"]>();

const testRunnerImport = /\b(?:from|require\(|import\()\s*["'](vitest|node:test|@jest\/globals|mocha|ava|bun:test)["']/;
const protocolHint = "to check a protocol, use the command `compare` or `simulate`";
const exampleExport = "`export default { stores, nodes, always }`; see `lockstep explain code/explore`";

/**
 * Returns the exported systems. Calls of `explore` during loading are passed to `run`, one at a time. The script goes on
 * after a call that passes, and is abandoned at the first one that does not.
 */
export async function loadSystems(
  path: string,
  only: readonly string[] | undefined,
  host: Host,
  run: (system: AsyncSystem) => Promise<ExploredSystem | undefined>,
): Promise<Found> {
  requireNode("`explore`");
  preloadFetchClasses();
  const refusal = refusalOf(path, host);
  if (refusal) return { diagnostic: refusal };
  const knownGlobals = new Set(Reflect.ownKeys(globalThis));
  const knownStores = createdStores.length;
  const originOf: Origin = (position) => {
    const globals = Reflect.ownKeys(globalThis).filter((key) => !knownGlobals.has(key));
    const created = createdStores.slice(knownStores).map(({ store }) => store);
    if (created.length > 0) serversByFile.set(resolve(path), created);
    const servers = serversByFile.get(resolve(path)) ?? [];
    return { scenario: { file: resolve(path), position, globals, servers }, realTime: Date.now() };
  };
  const passed: ExploreOutcome[] = [];
  const called: unknown[] = [];
  let queue: Promise<unknown> = Promise.resolve();
  const timers: NodeJS.Timeout[] = [];
  let hasWorkSinceCall: (() => boolean) | undefined;
  let abandon = () => {};
  let crash = (_problem: unknown) => {};
  const abandoned = new Promise<undefined>((done, fail) => {
    abandon = () => done(undefined);
    crash = fail;
  });
  function onCall(options: unknown, file = resolve(path)): Promise<ExploredSystem> {
    const name = `${basename(path)}${called.push(options) > 1 ? ` (call ${called.length})` : ""}`;
    const turn = queue.then(async () => {
      const { exitCode } = process;
      const explored = await run({ name, file, options, ...originOf([...passed]) }).catch(crash);
      // The code under test may set it after an injected fault.
      process.exitCode = exitCode;
      if (explored && allHold(explored.checks)) {
        passed.push(explored.outcome);
        hasWorkSinceCall = watchWork(timers);
        return explored;
      }
      abandon();
      return new Promise<never>(() => {});
    });
    queue = turn;
    return turn;
  }
  let isUnfinished = false;
  /** Waits while `isBusy`, until the script has made more than `calls` calls. */
  async function nextCall(calls: number, isBusy: () => boolean): Promise<void> {
    for (let polls = 0; calls === called.length; polls++) {
      await sleep(pollMilliseconds);
      if (!isBusy()) return;
      if (polls * pollMilliseconds < patienceMilliseconds) continue;
      isUnfinished = true;
      return;
    }
  }
  async function load() {
    const hasWork = watchWork(timers);
    const loaded = await loadModule(host, path, "explore-module", { interceptsIo: false });
    let awaited = passed.length;
    // After awaited calls, an open connection from before them is no sign of further calls.
    if (hasWorkSinceCall) await nextCall(awaited, hasWorkSinceCall);
    // A script without top-level `await` makes its next call after the previous one, and after any other work.
    while (awaited < called.length) {
      awaited = called.length;
      await queue;
      await nextCall(awaited, hasWork);
    }
    return loaded;
  }
  const ownExitCode = process.exitCode;
  const loaded = await recordTimers(timers, () => withExploreHandler(onCall, () => Promise.race([load(), abandoned])));
  const scriptExitCode = Number(process.exitCode ?? 0);
  process.exitCode = ownExitCode;
  if (loaded && "diagnostic" in loaded) return loaded;
  if (!loaded) return { systems: [] };
  if (called.length === 0) return exportedSystems(loaded.exports, path, only, originOf);
  if (scriptExitCode !== 0) return { diagnostic: failedScript(path, scriptExitCode) };
  const [diagnostic] = unexploredExports(valuesOf(loaded.exports), called);
  return diagnostic ? { diagnostic } : { systems: [], isUnfinished };
}

const pollMilliseconds = 10;
/** How long a script may work between two calls that its top level does not await. It may also have left a socket open. */
const patienceMilliseconds = 3000;

const failedScript = (path: string, exitCode: number): Diagnostic => ({
  rule: "explore-module",
  message: `\`${path}\` has failed: it set \`process.exitCode\` to ${exitCode}`,
  hint: "its later calls of `explore` may not have run; correct the script's error",
});

function refusalOf(path: string, host: Host): Diagnostic | undefined {
  if (host.kind(path) === undefined)
    return { rule: "missing-file", message: `no such file: \`${path}\``, hint: ownProtocol(path) && protocolHint };
  if (host.kind(path) === "folder" || !/\.[cm]?[jt]sx?$/.test(path))
    return {
      rule: "usage",
      message: `\`${path}\` is not a JavaScript or TypeScript file`,
      hint: path.endsWith(".spec")
        ? `to check a model, run \`check ${path}\``
        : `pass a module with ${exampleExport}${host.kind(path) === "folder" ? `; ${protocolHint}` : ""}`,
    };
  const read = readSource(host, path);
  if ("diagnostic" in read) return read.diagnostic;
  const { text } = read.source;
  const isTest = testRunnerImport.test(text) || (/\.(?:test|spec)\./.test(path) && /^\s*(?:test|it)\(/m.test(text));
  if (!isTest) return undefined;
  return {
    rule: "usage",
    message: `\`${path}\` is a test file, which only its test runner can run`,
    hint: `in a test, \`explore\` takes the options \`html\`, \`traceOut\` and \`replay\`; for this command, move the options to a module with ${exampleExport}`,
  };
}

function exportedSystems(exports: Exports, path: string, only: readonly string[] | undefined, originOf: Origin): Found {
  const all = valuesOf(exports);
  const names = Object.keys(all).filter((name) => isSystem(all[name]) && name !== "module.exports");
  if (names.length === 0 && "processes" in all && "model" in all) {
    const message = `\`${path}\` exports a protocol definition, not options for \`explore\``;
    return { diagnostic: { rule: "explore-module", message, hint: protocolHint } };
  }
  // Options without `nodes` get the same message as in a test.
  if (names.length === 0 && typeof exports.default === "object" && exports.default !== null) names.push("default");
  if (names.length === 0) {
    const message = `\`${path}\` neither exports options for \`explore\` nor calls it`;
    return { diagnostic: { rule: "explore-module", message, hint: `add ${exampleExport}` } };
  }
  const unknown = only?.find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const near = closest(unknown, names);
    const hint = near === undefined ? `it exports ${names.join(", ")}` : `did you mean \`${near}\`?`;
    return { diagnostic: { rule: "usage", message: `\`${path}\` exports no system named \`${unknown}\``, hint } };
  }
  // The default export comes first. The order of the others depends on the loader, so they are sorted.
  const sorted = names.toSorted((a, b) => Number(b === "default") - Number(a === "default") || (a < b ? -1 : 1));
  const systems = (only ?? sorted).map((name) => ({
    name: name === "default" ? basename(path) : name,
    exportName: names.length > 1 ? name : undefined,
    file: resolve(path),
    options: all[name],
    ...originOf(name),
  }));
  const explored = systems.map(({ options }) => options);
  const [diagnostic] = only ? [] : unexploredExports(all, explored);
  return diagnostic ? { diagnostic } : { systems };
}
