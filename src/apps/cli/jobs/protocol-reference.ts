/**
 * Names a protocol in a batch without sending its code. The client describes the protocol by hashes, and a worker looks
 * for the same content in the folders that it was started with. The client accepts a result only if the code has read
 * the same inputs on the worker as it would here.
 */

import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from "node:path";
import * as z from "zod/v4";
import type { Diagnostic } from "../../../base/source/index.ts";
import type { ProtocolWarning } from "../../../conformance/compare/index.ts";
import { digestOf, digestOfModule } from "../../../host/code-inputs/file-inputs.ts";
import { InputRecorder } from "../../../host/code-inputs/input-recorder.ts";
import { InputExchange, inputReportSchema } from "../../../host/code-inputs/input-report.ts";
import { createLibrary, type Files } from "../../../host/files.ts";
import { disk, type Host } from "../../../host/host.ts";
import { ownProtocol } from "../../../host/own-modules.ts";
import { secretMask } from "../../../host/secrets.ts";
import { shortPath } from "../../../instrumentation/interception/index.ts";
import type { JobAnswer, JobContext } from "../../../queue/job-queue.ts";
import {
  definitionOf,
  importProtocol,
  type LoadedProtocol,
  protocolName,
  usesPrograms,
} from "../../../runs/definition.ts";
import { pathOfObject } from "../../../runs/objects.ts";
import { type RecordedProtocol, withUncompared } from "../invocation/load-code.ts";
import { bundleModels, filesOfBundle, modelBundleSchema } from "./model-bundle.ts";
import type { ObjectGraph } from "./object-graph.ts";

const isScript = (path: string): boolean => /\.[cm]?[jt]sx?$/.test(path);

export const protocolReferenceSchema = z.strictObject({
  name: z.string(),
  /** Absent for a bundled protocol, which is part of the build. */
  code: z
    .strictObject({
      /** The hash of the defining file. */
      entry: z.string(),
      /** The other scripts that the client has loaded, relative to that file. They select among a worker's copies. */
      scripts: z.array(z.strictObject({ path: z.string().refine(isScript), digest: z.string() })),
      publicKey: z.string(),
    })
    .optional(),
  uncompared: z.array(z.string()),
  /** The model, and the sequential specification if it is needed. */
  bundle: modelBundleSchema,
  model: z.string(),
  /** The client's package, as an absolute path only if `model` is one. It tells whether the model is a bundled one. */
  packageFolder: z.string().optional(),
  objectFile: z.string().optional(),
});
export type ProtocolReference = z.infer<typeof protocolReferenceSchema>;

export interface ClientProtocol {
  readonly definition: LoadedProtocol;
  readonly reference: ProtocolReference;
  /** Returns why the worker that produced a result cannot stand in for this machine, if so. */
  refusalOf(result: unknown): string | undefined;
  /** Returns a result with this machine's paths, and a warning for each assumption about the worker. */
  localize(result: { readonly graph: ObjectGraph } & WorkerInputs): { graph: ObjectGraph; warnings: ProtocolWarning[] };
}

/** The part of a result that describes the worker. `spellings` has each module's path, and its form in messages. */
export const workerInputsSchema = z.object({
  inputs: inputReportSchema.optional(),
  spellings: z.array(z.tuple([z.string(), z.string()])).optional(),
});
type WorkerInputs = z.infer<typeof workerInputsSchema>;

const unrecordableText = (what: string): string =>
  `the code ${what}, so its inputs cannot be compared between machines`;

function differenceText(names: readonly string[]): string {
  const more = names.length > 5 ? ` and ${names.length - 5} more` : "";
  return `it differs from the client in ${names.slice(0, 5).join(", ")}${more}, which the code reads`;
}

const assumptionsOf = (assumed: readonly string[]): ProtocolWarning[] =>
  [...new Set(assumed)].map((what) => ({
    message: `assumption: the result does not depend on ${what}, which may differ on the worker`,
    call: what,
    rule: "worker-assumption",
  }));

/** Returns the usage error for a protocol that workers cannot run. */
export function validateQueuedProtocol({ protocol, inputs }: RecordedProtocol): Diagnostic | undefined {
  if (inputs?.unrecordable)
    return { rule: "usage", message: unrecordableText(inputs.unrecordable), hint: "omit `--queue`" };
  if (!usesPrograms(protocol)) return undefined;
  return {
    rule: "usage",
    message: "`--queue` cannot check external programs, because a worker cannot verify that it has the same program",
    hint: "omit `--queue`; workers run only protocols whose processes are JavaScript or TypeScript",
  };
}

/** Describes a protocol without its code. */
export function referToModels(
  definition: LoadedProtocol,
  uncompared: readonly string[] = [],
  files: Files,
): ProtocolReference {
  const { name, model } = definition;
  const objectFile = pathOfObject(definition, files);
  const bundle = bundleModels([model, objectFile ?? []].flat(), createLibrary(files));
  const packageFolder = isAbsolute(model) ? resolve(files.packageFolder) : relative(".", files.packageFolder);
  return { name, uncompared: [...uncompared], bundle, model, packageFolder, objectFile };
}

/** Describes a protocol on the client. */
export function referToProtocol(
  definition: RecordedProtocol,
  uncompared: readonly string[] = [],
  files: Files,
): ClientProtocol {
  const { name, file } = definition;
  const reference = referToModels(definition, uncompared, files);
  if (resolve(file) === ownProtocol(name))
    return { definition, reference, refusalOf: () => undefined, localize: ({ graph }) => ({ graph, warnings: [] }) };
  const entry = realpathSync(file);
  const recorder = definition.inputs!;
  const [first, ...others] = recorder.finishLoading(entry);
  const scripts = others
    .filter(({ path }) => isScript(path))
    .map(({ path, digest }) => ({ path: portablePath(path, { file: entry }), digest }));
  const exchange = new InputExchange(recorder, entry);
  return {
    definition,
    reference: { ...reference, code: { entry: first!.digest, scripts, publicKey: exchange.publicKey } },
    refusalOf(result) {
      const inputs = workerInputsSchema.safeParse(result).data?.inputs;
      if (!inputs) return "its result does not say what the code has read";
      const differences = exchange.differencesFrom(inputs);
      return differences.length > 0 ? differenceText(differences) : undefined;
    },
    localize({ graph, inputs, spellings = [] }) {
      const theirs = spellings.map(([, spelling]) => spelling);
      const ours = spellings.map(([path]) => shortPath(exchange.localPath(path, inputs!)));
      return {
        graph: relocated(graph, theirs, ours),
        warnings: assumptionsOf([...recorder.assumed, ...inputs!.assumed]),
      };
    },
  };
}

export interface WorkerProtocol {
  readonly definition: LoadedProtocol;
  /** The models that came with the reference. */
  readonly files: Files;
  /** Runs a job, and adds to its result all that the code has read in this process. */
  answer(job: () => Promise<object>): Promise<JobAnswer>;
}

/** Finds and loads a protocol on a worker. A copy in which one of the reference's scripts differs does not run. */
export async function resolveProtocol(
  reference: ProtocolReference,
  { folders, protocolFile }: JobContext,
  host: Host,
): Promise<WorkerProtocol | { readonly refused: string }> {
  const { name, code, model, objectFile } = reference;
  const file = code ? findCode(name, code, folders) : (protocolFile ?? ownProtocol(name));
  if (file === undefined) return { refused: `it has no bundled protocol \`${name}\`` };
  if (typeof file !== "string") return file;
  const recorder = new InputRecorder();
  const loaded = await (code
    ? recorder.loading(() => importProtocol(host, file, false))
    : importProtocol(host, file, resolve(file) === ownProtocol(name)));
  if ("diagnostic" in loaded) return { refused: recorder.withoutValues(loaded.diagnostic.message) };
  const found = definitionOf(loaded.written, { name, file, model });
  if (found.kind === "system") return { refused: `\`${name}\` has a \`system\`` };
  if (usesPrograms(found.protocol)) return { refused: `\`${name}\` starts external programs` };
  const definition = withUncompared({ ...found, objectFile }, reference.uncompared);
  if ("diagnostic" in definition) return { refused: definition.diagnostic.message };
  const files = filesOfBundle(reference.bundle, reference.packageFolder);
  if (protocolFile !== undefined) return { definition, files, answer: answerUnlessPrinting };
  if (!code) return { definition, files, answer: async (job) => ({ result: await job() }) };
  recorder.finishLoading(file);
  const exchange = new InputExchange(recorder, file);
  const answer: WorkerProtocol["answer"] = async (job) => {
    const result = await recorder.during(job).catch((error: unknown) => {
      throw error instanceof Error && error.name !== "ZodError"
        ? new Error(recorder.withoutValues(error.message))
        : error;
    });
    if (recorder.unrecordable) return { refused: unrecordableText(recorder.unrecordable) };
    const read = [...recorder.files.values()];
    const changed = read.find((input) => digestOf(input) !== input.digest);
    if (changed) return { refused: `its \`${portablePath(changed.path, definition)}\` changed during the run` };
    const spellings = read.filter(({ kind }) => kind === "module").map(({ path }) => [path, shortPath(path)]);
    // The client has the same values for these variables and for those that the code sets, and the server must not get them.
    const variables = Object.fromEntries([...recorder.variables].map((name) => [name, recorder.environment.get(name)]));
    return { result: { ...secretMask(variables).data(result), spellings, inputs: exchange.reportTo(code.publicKey) } };
  };
  return { definition, files, answer };
}

/** A local worker's output is discarded, so it leaves code that prints to the command. */
async function answerUnlessPrinting(job: () => Promise<object>): Promise<JobAnswer> {
  let hasPrinted = false;
  for (const stream of [process.stdout, process.stderr])
    stream.write = () => {
      hasPrinted = true;
      return true;
    };
  const result = await job();
  return hasPrinted ? { refused: "the code prints" } : { result };
}

/** Returns the real path of the defining file. */
function findCode(
  name: string,
  code: NonNullable<ProtocolReference["code"]>,
  folders: readonly string[],
): string | { readonly refused: string } {
  if (folders.length === 0) return { refused: `it was started without \`--protocols\`, so it cannot run \`${name}\`` };
  const copies = folders
    .flatMap((folder) => filesBelow(folder).filter((file) => isScript(file) && isInside(file, folder)))
    .filter((file) => protocolName(file) === name || digestOfModule(file) === code.entry)
    .map((found) => {
      const file = realpathSync(found);
      const scripts = [{ path: basename(file), digest: code.entry }, ...code.scripts];
      // A missing script may be installed elsewhere. The client finds out from what the worker really loads.
      const present = scripts.filter(({ path }) => existsSync(resolve(dirname(file), path)));
      const different = present.find(({ path, digest }) => digestOfModule(resolve(dirname(file), path)) !== digest);
      return { file, different, rank: 2 * present.length + Number(protocolName(found) === name) };
    })
    .sort((a, b) => b.rank - a.rank);
  const [best] = copies;
  if (!best) return { refused: `there is no protocol \`${name}\` in its folders` };
  return (
    copies.find(({ different }) => !different)?.file ?? {
      refused: `its copy of \`${name}\` has a different content hash for \`${best.different!.path}\``,
    }
  );
}

/** The files in and below a folder, except hidden ones and packages. */
function filesBelow(folder: string, depth = 0): readonly string[] {
  return disk.list(folder).flatMap((name) => {
    const path = join(folder, name);
    if (name.startsWith(".") || name === "node_modules" || depth > 16) return [];
    return disk.kind(path) === "folder" ? filesBelow(path, depth + 1) : [path];
  });
}

/** False if a symbolic link leads out of the folder, or nowhere. */
function isInside(file: string, folder: string): boolean {
  try {
    return realpathSync(file).startsWith(realpathSync(folder).replace(/[\\/]?$/, sep));
  } catch {
    return false;
  }
}

/** Converts a path to one that is relative to the protocol's own file, which means the same on every machine. */
export const portablePath = (path: string, { file }: Pick<LoadedProtocol, "file">): string =>
  relative(dirname(file), path).replaceAll(sep, "/");

export const localPath = (portable: string, { file }: LoadedProtocol): string =>
  relative(".", resolve(dirname(file), portable));

/** Rewrites the source locations in a worker's result, such as `lock/server.ts:12`, to the client's paths. */
function relocated(graph: ObjectGraph, from: readonly string[], to: readonly string[]): ObjectGraph {
  if (from.length === 0) return graph;
  const escaped = from.map((path) => path.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|");
  const location = new RegExp(`^(?:${escaped})$|(?<![\\w.\\\\/-])(?:${escaped})(?=:\\d)`, "g");
  const rewrite = (text: string) => text.replace(location, (path) => to[from.indexOf(path)] ?? basename(path));
  const nodes = graph.nodes.map(([kind, parts]): ObjectGraph["nodes"][number] => [
    kind,
    parts.map((part) => (typeof part === "string" ? rewrite(part) : part)),
  ]);
  return { ...graph, nodes };
}
