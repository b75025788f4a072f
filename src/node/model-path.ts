/**
 * Where the model lies that a program names: beside that program, in a folder above it, or in the working folder. So a test finds
 * `models/lock.spec` of its project, wherever the two are.
 */
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Model, Protocol } from "../conformance/protocol/definition/index.ts";
import type { Host } from "./host.ts";
import { shortest } from "./whereabouts.ts";

export const fileOfModel = (of: string | URL | Model): string | URL =>
  typeof of === "object" && "file" in of ? of.file : of;

/** `program`: the file that names it, where that is known. */
export function pathOfModel(
  of: string | URL | Model,
  program: string | undefined,
  { kind }: Pick<Host, "kind">,
): string | undefined {
  const file = fileOfModel(of);
  const isUrl = file instanceof URL || file.startsWith("file:");
  const folders = [...(program === undefined ? [] : foldersFrom(dirname(resolve(program)))), resolve(".")];
  const places = isUrl ? [fileURLToPath(file)] : folders.map((above) => resolve(above, file));
  const found = places.find((path) => kind(path) === "file");
  return found === undefined ? undefined : shortest(found);
}

/** `build.js` sets it on the protocols of the package. Spreading a protocol keeps it. */
const bundledMark = Symbol.for("lockstep.bundledProtocol");

/** The package is searched last, and only for its own protocols: a bundled model must not stand in for a user's missing file. */
export function pathOfProtocolModel(
  protocol: Protocol,
  program: string | undefined,
  files: Pick<Host, "kind" | "packageFolder">,
): string | undefined {
  const found = pathOfModel(protocol.model, program, files);
  const file = fileOfModel(protocol.model);
  if (found !== undefined || !(bundledMark in protocol) || typeof file !== "string") return found;
  return pathOfModel(resolve(files.packageFolder, file), undefined, files);
}

/** This one and all above it. */
const foldersFrom = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...foldersFrom(dirname(folder))];
