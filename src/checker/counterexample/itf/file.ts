/**
 * The versions of a saved ITF file. Version 3 adds the `digest` of the model's files, and encodes a choice like the same
 * value in a state. From version 2, every field of `#meta` is a string, as the Rust `itf` crate requires; structured fields
 * hold JSON text. Version 1 has no `format-version`, and holds those fields as JSON values.
 * `ItfDocument` has the layout of version 1.
 */
import type { Json } from "../../../base/log/index.ts";
import { isFaultKind, settingsOfFaults } from "../../../language/ir/index.ts";
import type { ItfDocument, TraceOrigin } from "./document.ts";

const versionField = "format-version";
const currentVersion = "lockstep/itf/3";
const structuredFields = ["parameters", "set", "fault", "failed"];

type Meta = Readonly<Record<string, Json>>;

/** Converts a document to the current file format. */
export function storedDocument(document: ItfDocument): ItfDocument {
  const fields = Object.entries(document["#meta"] as Meta).map(([name, value]) => [
    name,
    structuredFields.includes(name) ? JSON.stringify(value) : value,
  ]);
  return { ...document, "#meta": { [versionField]: currentVersion, ...Object.fromEntries(fields) } };
}

type Failure = { readonly failure: string };

/** Parses a saved file of any known version. `failure` is a sentence that says why the text is not such a file. */
export function readDocument(text: string): { readonly document: ItfDocument; readonly origin: TraceOrigin } | Failure {
  const json = parsed(text) as Partial<ItfDocument> | null | undefined;
  if (json === undefined) return { failure: "it is not valid JSON" };
  const read = readMeta((json?.["#meta"] ?? {}) as Meta);
  if ("failure" in read) return read;
  if (typeof json !== "object" || json === null || !Array.isArray(json.states) || json.states.length === 0) {
    return { failure: "it is not an ITF trace, because it has no `states`" };
  }
  if (!json.states.every((state) => typeof state === "object" && state !== null))
    return { failure: "one of its states is not an object" };
  const origin = read.meta as Partial<TraceOrigin>;
  if (typeof origin.source !== "string" || typeof origin.model !== "string") {
    return {
      failure:
        "its `#meta` does not identify the model (`source`, `model`); only traces saved by Lockstep can be replayed",
    };
  }
  const isOlder = (json["#meta"] as Meta)[versionField] !== currentVersion;
  const texts = (value: unknown): readonly string[] =>
    Array.isArray(value) ? value.filter((item) => typeof item === "string") : [];
  return {
    document: { ...(json as ItfDocument), "#meta": read.meta, ...(isOlder && { isOlder }) },
    origin: {
      source: origin.source,
      ...(typeof origin.digest === "string" && { digest: origin.digest }),
      model: origin.model,
      configuration: typeof origin.configuration === "string" ? origin.configuration : "default",
      parameters: origin.parameters ?? {},
      set: texts(origin.set),
      fault: texts(origin.fault).flatMap(migratedFault),
      kind: origin.kind ?? "violated",
      property: typeof origin.property === "string" ? origin.property : undefined,
    },
  };
}

/**
 * A trace before version 3 may have a `--fault` argument that its fault does not have. Such an argument had no effect,
 * except that `loss.atOnce=0` meant `loss.total=0`.
 */
function migratedFault(argument: string): readonly string[] {
  const [, kind = "", setting, value] = /^\s*(\w+)\s*\.\s*(atOnce|who|forges|restart)\s*[=:](.*)$/.exec(argument) ?? [];
  if (!isFaultKind(kind) || settingsOfFaults[kind].some((one) => one === setting)) return [argument];
  return setting === "atOnce" && value?.trim() === "0" ? [`${kind}.total=0`] : [];
}

/** Converts `#meta` to the layout of version 1. */
function readMeta({ [versionField]: version, ...stored }: Meta): { readonly meta: Meta } | Failure {
  if (version === undefined) return { meta: stored };
  if (version !== currentVersion && version !== "lockstep/itf/2")
    return {
      failure: `its format is ${JSON.stringify(version)}, but this version of Lockstep reads only "${currentVersion}" and older; upgrade Lockstep`,
    };
  const meta: Record<string, Json> = { ...stored };
  for (const name of structuredFields.filter((field) => field in stored)) {
    const value = parsed(String(stored[name]));
    if (value === undefined) return { failure: `\`${name}\` in its \`#meta\` is not JSON text` };
    meta[name] = value;
  }
  return { meta };
}

function parsed(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json;
  } catch {
    return undefined;
  }
}
