/**
 * Locates the model that a program names: next to that program, in a folder above it, or in the working directory. This
 * lets a test anywhere in a project find `models/lock.spec`.
 */

import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { isUrl } from "../base/support/index.ts";
import type { Model, Protocol } from "../conformance/protocol/definition/index.ts";
import { bundledMark } from "./bundled-protocol.ts";
import { displayPath } from "./display-paths.ts";
import type { Host } from "./host.ts";

export const fileOfModel = (of: string | URL | Model): string | URL =>
  typeof of === "object" && "file" in of ? of.file : of;

/** The name of the `check` that a protocol selects, if any. */
export const configOf = ({ config, model }: Pick<Protocol, "config" | "model">): string | undefined =>
  config ?? (typeof model === "object" && "file" in model ? model.config : undefined);

/** `program` is the file that names the model, if known. */
export function pathOfModel(
  of: string | URL | Model,
  program: string | undefined,
  { kind }: Pick<Host, "kind">,
): string | undefined {
  const file = fileOfModel(of);
  const isFileUrl = isUrl(file) || file.startsWith("file:");
  const folders = [...(program === undefined ? [] : foldersFrom(dirname(resolve(program)))), resolve(".")];
  const candidates = isFileUrl ? [fileURLToPath(file)] : folders.map((above) => resolve(above, file));
  const found = candidates.find((path) => kind(path) === "file");
  return found === undefined ? undefined : displayPath(found);
}

/** The bundled protocol that a definition is, or spreads. */
export const bundledOriginalOf = (protocol: object): Protocol | undefined =>
  (protocol as { readonly [bundledMark]?: Protocol })[bundledMark];

/**
 * Whether a definition spreads a bundled protocol and has its own model or bounds, but not its own `searches`. The
 * inherited searches were not written for those, and may name parameters that the model lacks.
 */
export function isAdaptedFromBundled(protocol: Omit<Protocol, "processes">): boolean {
  const original = bundledOriginalOf(protocol);
  const settings = ["model", "config", "set", "within", "maxStates", "partial"] as const;
  return (
    original?.searches !== undefined &&
    original.searches === protocol.searches &&
    settings.some((name) => original[name] !== protocol[name])
  );
}

/**
 * The package is searched last, and only for its own protocols or for a name such as `lockstep/models/raft.spec`: a bundled
 * model must not stand in for a user's missing file.
 */
export function pathOfProtocolModel(
  protocol: Pick<Protocol, "model">,
  program: string | undefined,
  files: Pick<Host, "kind" | "packageFolder">,
): string | undefined {
  const found = pathOfModel(protocol.model, program, files);
  const file = fileOfModel(protocol.model);
  if (found !== undefined || typeof file !== "string") return found;
  const bundled = bundledMark in protocol ? file : /^lockstep\/(models\/.+)$/.exec(file)?.[1];
  return bundled && pathOfModel(resolve(files.packageFolder, bundled), undefined, files);
}

/** A folder and all its ancestors. */
const foldersFrom = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersFrom(dirname(folder))];
