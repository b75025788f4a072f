/** The file `parameters.json` in a data folder: the values of the model's parameters under which the data was written. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { shellQuote } from "../../../base/options/index.ts";
import { replaceFile } from "../../../files/index.ts";
import { isObject, parseJson } from "../../../traces/input/index.ts";
import { attempt, type Failure } from "../outside/failure.ts";
import { refusalOfFormat } from "./format-version.ts";

/** Values as `--set` takes them, by name. */
export type DataParameters = Readonly<Record<string, string>>;

const version = "parameters/1";
const pathIn = (folder: string): string => join(folder, "parameters.json");

export function recordParameters(folder: string, parameters: DataParameters): Failure | undefined {
  const path = pathIn(folder);
  const bytes = Buffer.from(`${JSON.stringify({ lockstep: version, parameters })}\n`);
  return attempt("data", `cannot write \`${path}\``, () => void replaceFile(path, bytes));
}

/** Refuses values other than the recorded ones. Folders of releases up to e7064343 have no record, and accept any. */
export function checkParameters(folder: string, parameters: DataParameters): Failure | undefined {
  const path = pathIn(folder);
  if (!existsSync(path)) return undefined;
  const text = attempt("data", `cannot read \`${path}\``, () => readFileSync(path, "utf8"));
  if (typeof text !== "string") return text;
  const parsed = parseJson(text);
  const content = "value" in parsed ? parsed.value : undefined;
  const newer = refusalOfFormat(content, version, path);
  if (newer) return newer;
  const { lockstep, parameters: stored } = Object(content);
  if (lockstep !== version || !isObject(stored))
    return { about: "data", failure: `\`${path}\` is damaged`, hint: "copy it from another node's data folder" };
  const changed = Object.keys(parameters).filter(
    (name) => Object.hasOwn(stored, name) && stored[name] !== parameters[name],
  );
  if (changed.length === 0) return undefined;
  const [before, now] = [
    changed.map((name) => `${name}=${stored[name]}`),
    changed.map((name) => `${name}=${parameters[name]}`),
  ];
  return {
    about: "data",
    failure: `\`${folder}\` was written with ${before.join(", ")}, not ${now.join(", ")}`,
    hint: `use \`--set ${before.map((one) => shellQuote(one)).join(" --set ")}\` or a new data folder; if the data does not depend on a parameter, list it in the definition's \`tunable\``,
  };
}
