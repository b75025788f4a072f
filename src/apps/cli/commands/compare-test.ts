/**
 * `--test-out FILE`: saves the trace to a violation as a test. The test calls `lockstep` with the command's settings
 * and replays only that trace.
 */

import { createRequire } from "node:module";
import { dirname, join, relative, resolve } from "node:path";
import type { Diagnostic } from "../../../base/source/index.ts";
import { type SavedTest, savedTestText } from "../../../conformance/compare/index.ts";
import type { Finding } from "../../../conformance/system/index.ts";
import type { Host } from "../../../host/host.ts";
import { pathOfProtocolModel } from "../../../host/model-path.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { ownProtocols } from "../../../host/own-modules.ts";
import { type ComparisonResult, searchDetails } from "../../../output/report/conformance/index.ts";
import { type Definition, settingsOf } from "../../../runs/definition.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { LockstepRequest } from "./compare-request.ts";

interface Saved {
  readonly wanted: string;
  readonly definition: Definition;
  readonly result: ComparisonResult;
  readonly replaySteps: readonly string[];
}

/** Saves the test for `--test-out`. Returns the error if it could not be saved. */
export function saveTest(
  { replaySteps, ...found }: Omit<Saved, "replaySteps"> & { readonly replaySteps?: readonly string[] | undefined },
  request: LockstepRequest,
  { host, printDiagnostics, print, paint }: CommandContext,
): readonly Diagnostic[] {
  const { testOut, json, quiet } = request;
  if (testOut === undefined) return [];
  const failure: Diagnostic | undefined = replaySteps
    ? saveOutput("test", testText(testOut, { ...found, replaySteps }, request, host), testOut, host)
    : {
        rule: "usage",
        message: "cannot save a test: this violation appears only when many calls are compared, not in a single trace",
      };
  if (failure) {
    printDiagnostics([failure]);
    return [failure];
  }
  if (!json && !quiet) print(`  ${paint.faint(`test saved to ${testOut}`)}`);
  return [];
}

/** Generates the test for vitest if the file can import that or the file is TypeScript, and for `node:test` otherwise. */
function testText(
  path: string,
  { wanted, definition, result, replaySteps }: Saved,
  { run, sequence, uncompared, set, grow, fault, model, config, strict, accept }: LockstepRequest,
  host: Host,
): string {
  const packageFolders = createRequire(resolve(path)).resolve.paths("vitest")!;
  const hasVitest = /\.[cm]?tsx?$/.test(path) || packageFolders.some((folder) => host.kind(join(folder, "vitest")));
  const relativeToTest = (file: string) =>
    relative(dirname(path), file)
      .replaceAll("\\", "/")
      .replace(/^(?!\.)/, "./");
  const isBundled = host.kind(wanted) === undefined && ownProtocols().includes(wanted);
  // A test in another folder would not find a model that the definition resolves relative to itself.
  const isFound = isBundled || pathOfProtocolModel(settingsOf(definition), path, host) === definition.model;
  const other = model === undefined && isFound ? {} : { model: relativeToTest(model ?? definition.model) };
  const settings = [...set, ...fault].map(splitSetting);
  const protocol = definition.kind === "protocol" ? definition.protocol : undefined;
  return savedTestText({
    runner: hasVitest ? "vitest" : "node:test",
    report: searchDetails(result),
    code: wanted.endsWith(".spec")
      ? { model: relativeToTest(definition.model) }
      : { definition: isBundled ? `lockstep/protocols/${wanted}` : relativeToTest(definition.file), ...other },
    programs: Object.fromEntries(run.map(splitSetting)),
    uncompared: Object.fromEntries(
      Object.entries(uncompared && protocol ? protocol.processes : {}).flatMap(([kind, process]) =>
        process.uncompared ? [[kind, process.uncompared]] : [],
      ),
    ),
    system: definition.kind === "system" ? { uncompared: uncompared && definition.system.uncompared } : undefined,
    options: {
      search: result.search?.name,
      grow,
      config,
      strict,
      accept: accept?.length ? accept : undefined,
      sequences: sequence && protocol?.sequences,
      set: settings.length === 0 ? undefined : Object.fromEntries(settings),
    },
    failures: result.system
      ? failuresOf(result.system.findings)
      : [{ title: result.explanation?.title ?? "the code conforms to the model", steps: replaySteps }],
  });
}

/** A title that has been used gets a number, so that a report can name each test. */
function failuresOf(findings: readonly Finding[]): SavedTest["failures"] {
  const uses = new Map<string, number>();
  return findings
    .flatMap((one) => [one, ...one.repeats])
    .map(({ failure: { explanation }, savedCalls }) => {
      const use = (uses.get(explanation.title) ?? 0) + 1;
      uses.set(explanation.title, use);
      return { title: use > 1 ? `${explanation.title} (${use})` : explanation.title, steps: savedCalls };
    });
}

/** Splits a setting such as `Clients=3`, `crash.total: 2` or `Server=python3 server.py` into name and value. */
function splitSetting(text: string): readonly [name: string, value: string] {
  const at = text.search(/[=:]/);
  return [text.slice(0, at).trim(), text.slice(at + 1).trim()];
}
