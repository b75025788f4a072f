/** Loads the sequential specification (`object`) for a history: a bundled one by name, or a user's file. */

import type { Diagnostic, Phase } from "../base/source/index.ts";
import type { Protocol } from "../conformance/protocol/definition/index.ts";
import { createLibrary, type Files } from "../host/files.ts";
import { pathOfModel } from "../host/model-path.ts";
import { link, objectsIn } from "../language/ir/index.ts";
import type { Operation, Specification } from "../traces/histories/index.ts";
import { likelyObject, objectByValues, specificationOf } from "../traces/histories/objects/index.ts";

/** The files of `spec/objects`. If several match a history, the first is used. */
export const objectFiles = [
  "register",
  "store",
  "queue",
  "lock",
  "counter",
  "registers",
  "leased-lock",
  "set",
  "lists",
  "mutex",
];

const bundledFileOf = (wanted: unknown) => objectFiles.find((name) => name === (wanted === "kv" ? "store" : wanted));

function fileOfObject(wanted: string, files: Files): string {
  const own = bundledFileOf(wanted);
  return own ? createLibrary(files).resolve(`lockstep/objects/${own}`, ".") : wanted;
}

export function loadObject(wanted: string, files: Files, path = fileOfObject(wanted, files)): Phase<Specification> {
  const library = createLibrary(files);
  const own = bundledFileOf(wanted);
  if (files.kind(path) !== "file") {
    const expected = `a .spec file, or one of ${objectFiles.join(", ")}`;
    return { diagnostics: [{ rule: "usage", message: `cannot find the object \`${path}\``, expected }] };
  }
  const linked = link(path, library);
  const diagnostics = [...library.diagnostics, ...linked.diagnostics, ...(linked.value?.ambiguities ?? [])];
  if (diagnostics.length > 0) return { diagnostics };
  const objects = objectsIn(linked.value?.units ?? []);
  if (objects.length > 0) {
    const found = specificationOf(own ? wanted : objects.map(({ node }) => node.name.text).join(" or "), objects);
    const transactionsOn = own === "lists" || own === "registers" ? own : undefined;
    return { ...found, value: found.value && { ...found.value, transactionsOn } };
  }
  const hint = "declare the operations with `object Stack { state … op … }`; see `lockstep explain code/history`";
  return { diagnostics: [{ rule: "usage", message: `\`${path}\` declares no object`, hint }] };
}

/** The warnings about the text of a user's object. */
export const objectWarnings = (wanted: string | undefined, files: Files): readonly Diagnostic[] =>
  wanted === undefined || bundledFileOf(wanted) ? [] : (link(wanted, createLibrary(files)).value?.warnings ?? []);

interface DefinedProtocol {
  readonly protocol: Protocol;
  /** The file that defines it. */
  readonly file?: string;
  readonly objectFile?: string | undefined;
}

/** The name of a protocol's bundled object, or else its file, which is resolved like the model's. */
function wantedObject({ protocol: { object }, file }: DefinedProtocol, files: Files): string | undefined {
  if (object === undefined) return undefined;
  return (bundledFileOf(object) ? undefined : pathOfModel(object, file, files)) ?? String(object);
}

export function pathOfObject(definition: DefinedProtocol, files: Files): string | undefined {
  const wanted = wantedObject(definition, files);
  return wanted === undefined ? undefined : fileOfObject(wanted, files);
}

export function objectOfProtocol(definition: DefinedProtocol, files: Files): Phase<Specification> | undefined {
  const wanted = wantedObject(definition, files);
  if (wanted === undefined) return undefined;
  const loaded = loadObject(wanted, files, definition.objectFile);
  if (!loaded.value) return loaded;
  const { name, operations } = loaded.value.first.object;
  const fresh = operations.length === 0 ? `${name} has no operation for clients to call` : loaded.value.objectFor([]);
  return typeof fresh === "string" ? { diagnostics: [{ rule: "usage", message: fresh }] } : loaded;
}

/** Returns the bundled object whose operations match those of a history. */
export function guessObject(operations: readonly Operation[], files: Files): Phase<Specification> {
  const byValues = objectByValues(operations);
  if (byValues) return loadObject(byValues, files);
  const diagnostics: Diagnostic[] = [];
  function* candidates(): Generator<Specification> {
    for (const name of objectFiles) {
      const loaded = loadObject(name, files);
      diagnostics.push(...loaded.diagnostics);
      if (loaded.value) yield loaded.value;
    }
  }
  return { value: likelyObject(candidates(), operations), diagnostics };
}
