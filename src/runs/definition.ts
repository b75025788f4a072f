/**
 * Loads the definition that a command names: a user's folder or file, or a bundled protocol. It has either `processes` or
 * a `system`.
 */

import { basename, dirname, extname, join, resolve } from "node:path";
import { closest, closestPath, type Diagnostic } from "../base/source/index.ts";
import { isProgram } from "../conformance/compare/index.ts";
import {
  type ProgramSystem,
  type ProgramSystemDefinition,
  type Protocol,
  type SharedSettings,
  type System,
  type SystemDefinition,
  validateDefinition,
} from "../conformance/protocol/definition/index.ts";
import { displayPath } from "../host/display-paths.ts";
import type { Host } from "../host/host.ts";
import { fileOfModel, pathOfProtocolModel } from "../host/model-path.ts";
import { importOwn, ownProtocol, ownProtocols } from "../host/own-modules.ts";
import { loadModule } from "../host/user-module.ts";

interface Origin {
  /** The name of its folder or file, such as `my-lock`. */
  readonly name: string;
  /** The file that defines it. */
  readonly file: string;
  /** The path of its model. */
  readonly model: string;
}

export interface LoadedProtocol extends Origin {
  readonly kind: "protocol";
  readonly protocol: Protocol;
  /** The path of its `object`, if that was resolved on another machine. */
  readonly objectFile?: string | undefined;
}

export interface LoadedSystem extends Origin {
  readonly kind: "system";
  readonly system: System | ProgramSystem;
  readonly settings: SharedSettings;
}

export type Definition = LoadedProtocol | LoadedSystem;

/** A definition as a user writes it. */
export type WrittenDefinition = Protocol | SystemDefinition | ProgramSystemDefinition;

/** Decides the kind of a definition, which must be valid. */
export function definitionOf(written: WrittenDefinition, origin: Origin): Definition {
  if (!("system" in written)) return { ...origin, kind: "protocol", protocol: written };
  const { system, ...settings } = written;
  return { ...origin, kind: "system", system, settings };
}

export const settingsOf = (definition: Definition): SharedSettings =>
  definition.kind === "system" ? definition.settings : definition.protocol;

/** Returns the definition with those of `changes` that are not undefined. */
export function withSettings<Loaded extends Definition>(definition: Loaded, changes: Partial<Protocol>): Loaded {
  const given = Object.fromEntries(Object.entries(changes).filter(([, value]) => value !== undefined));
  const field = definition.kind === "system" ? "settings" : "protocol";
  return { ...definition, [field]: { ...settingsOf(definition), ...given } };
}

export const usesPrograms = (protocol: Protocol): boolean =>
  [...Object.values(protocol.processes), ...Object.values(protocol.byzantine ?? {})].some(isProgram);

const extensions = ["ts", "mts", "cts", "js", "mjs", "cjs"];

export async function loadDefinition(
  host: Host,
  wanted: string,
): Promise<Definition | { readonly diagnostic: Diagnostic }> {
  const found = findDefinition(host, wanted);
  if ("diagnostic" in found) return found;
  const { file, isBundled } = found;
  const imported = await importProtocol(host, file, isBundled);
  if ("diagnostic" in imported) return imported;
  const { written } = imported;
  const model = pathOfProtocolModel(written, file, host);
  if (model === undefined) {
    const message = `cannot find the model \`${fileOfModel(written.model)}\` next to \`${file}\` or in the folders above it`;
    return { diagnostic: { rule: "missing-file", message } };
  }
  return definitionOf(written, { name: protocolName(file), file, model });
}

/** The name of the protocol that a file defines: that of the file, or of its folder if it is an index. */
export function protocolName(file: string): string {
  const path = resolve(file);
  const name = basename(path, extname(path));
  return name === "index" ? basename(dirname(path)) : name;
}

/** Runs the file that defines a protocol, and validates its default export. */
export async function importProtocol(
  host: Host,
  file: string,
  isBundled: boolean,
): Promise<{ readonly written: WrittenDefinition } | { readonly diagnostic: Diagnostic }> {
  const loaded = isBundled ? { exports: await importOwn(file) } : await loadModule(host, file, "protocol");
  if ("diagnostic" in loaded) return loaded;
  const value = defaultExportOf(loaded.exports);
  const problem = value === undefined ? "it has no default export" : validateDefinition(value);
  if (problem !== undefined) {
    const isForExplore = [value, ...Object.values(loaded.exports)].some(
      (one) => !("processes" in Object(one)) && ("nodes" in Object(one) || "operations" in Object(one)),
    );
    const hint = isForExplore
      ? "to check a system with `nodes` or `operations`, use the command `explore`"
      : "system" in Object(value) || "actions" in Object(value)
        ? 'a system is `export default { model: "lock.spec", system: { start, actions, shows } }`'
        : 'a protocol is `export default { model: "lock.spec", processes: { Server: server } }`';
    return {
      diagnostic: { rule: "protocol", message: `\`${file}\` does not define a valid protocol: ${problem}`, hint },
    };
  }
  return { written: value as WrittenDefinition };
}

type Found = { readonly file: string; readonly isBundled: boolean } | { readonly diagnostic: Diagnostic };

/** A user's folder takes precedence over a bundled protocol of the same name. */
function findDefinition(host: Host, wanted: string): Found {
  const kind = host.kind(wanted);
  if (kind === "file") {
    if (extensions.includes(extname(wanted).slice(1))) return { file: wanted, isBundled: false };
    const message = `\`${wanted}\` is not a TypeScript or JavaScript file, so it cannot define a protocol`;
    return { diagnostic: { rule: "protocol", message } };
  }
  const entry = extensions
    .map((extension) => join(wanted, `index.${extension}`))
    .find((file) => host.kind(file) === "file");
  if (entry !== undefined) return { file: entry, isBundled: false };
  const own = ownProtocol(wanted);
  if (own !== undefined) return { file: displayPath(own), isBundled: true };
  if (kind === "folder") {
    const message = `there is no \`index.ts\` or \`index.js\` in \`${wanted}\``;
    return { diagnostic: { rule: "protocol", message, hint: "add one whose default export is the protocol" } };
  }
  const names = ownProtocols();
  const parent = dirname(wanted);
  const siblings = host.list(parent).filter((name) => host.kind(join(parent, name)) === "folder");
  const suggestion = closestPath(wanted, siblings) ?? closest(wanted, names);
  const others = names.length > 0 ? `, or a bundled protocol: ${names.join(", ")}` : "";
  const hint = suggestion ? `did you mean \`${suggestion}\`?` : `name the folder of a protocol${others}`;
  return { diagnostic: { rule: "usage", message: `cannot find the protocol \`${wanted}\``, hint } };
}

/**
 * The default export of a module. For CommonJS it is the exports object itself, or its `default` if it was transpiled.
 */
export function defaultExportOf(exports: Readonly<Record<string, unknown>>): unknown {
  const value = exports.default ?? ("processes" in exports || "system" in exports ? exports : undefined);
  const isNested = typeof value === "object" && value !== null && "__esModule" in value && "default" in value;
  return isNested ? value.default : value;
}
