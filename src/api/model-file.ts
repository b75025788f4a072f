/**
 * The model that a function of the library is given: its file is looked for beside the caller's, then in the working folder; or
 * it is a text. Mistakes in it are thrown, as text like that of the command line, and as data.
 */
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { closest, type Diagnostic } from "../base/source/index.ts";
import type { Job } from "../checker/checker/index.ts";
import type { Files } from "../node/files.ts";
import { disk } from "../node/host.ts";
import { pathOfModel } from "../node/model-path.ts";
import { createPaint, diagnosticText, jsonDiagnostic, printableLines } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { jobsOf, type ModelOptions } from "./internal/jobs.ts";

/** A model that lies in no file. `use` in it is relative to `file`, which messages call it by. */
export interface ModelText {
  readonly file: string;
  readonly text: string;
}

/** Something wrong in a model, or a warning. Lines and columns count from 1. */
export interface Mistake {
  /** `npx lockstep explain RULE` says more. */
  readonly rule: string;
  readonly message: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
  readonly endLine?: number;
  readonly endColumn?: number;
  readonly expected?: string;
  readonly found?: string;
  readonly hint?: string;
  /** Where the replacement is known. */
  readonly fix?: {
    readonly title: string;
    readonly edits: readonly Readonly<
      Record<"file" | "oldText" | "newText", string> & Record<"line" | "column" | "endLine" | "endColumn", number>
    >[];
  };
}

/** The width of texts that are messages of errors, and parts of results. */
export const width = 100;
export const paint = createPaint(false);

/** The one configuration that is meant; throws what is wrong. */
export function jobOf(
  of: string | URL | ModelText,
  options: ModelOptions & { readonly only?: readonly string[] },
  names: readonly string[],
  caller: Caller,
  { isSearched = false } = {},
): Job {
  const strange = Object.keys(options).find((name) => !names.includes(name));
  if (strange !== undefined) {
    const near = closest(strange, names);
    const hint = near === undefined ? `there are ${names.join(", ")}` : `did you mean \`${near}\`?`;
    throw refusal(caller, [{ rule: "usage", message: `there is no option \`${strange}\``, hint }]);
  }
  const isText = typeof of === "object" && "text" in of;
  const path = isText ? of.file : pathOfModel(of, caller.file, disk);
  if (path === undefined) {
    const message = `there is no model \`${of}\`, neither beside the file that asks for it nor in ${resolve(".")}`;
    throw refusal(caller, [{ rule: "missing-file", message }]);
  }
  const found = jobsOf(path, { ...options, isSearched }, isText ? withText(of) : files);
  if ("diagnostics" in found) throw refusal(caller, found.diagnostics);
  const [job, ...others] = found.jobs;
  if (others.length === 0) return job;
  const models = found.jobs.map(({ model }) => model.name);
  const hint = `say which: \`model: "${models[0]}"\``;
  throw refusal(caller, [{ rule: "usage", message: `\`${path}\` has several models: ${models.join(", ")}`, hint }]);
}

/** An error with the text that the command line shows, and `diagnostics` as data. */
export function refusal(caller: Caller, diagnostics: readonly Diagnostic[]): Error {
  const text = diagnostics.map((one) => diagnosticText(one, paint, width)).join("\n");
  return Object.assign(errorAt(caller, printableLines(text)), { diagnostics: diagnostics.map(jsonDiagnostic) });
}

/** The folder of this package: the next one above that describes a package. */
function folderOfPackage(folder: string): string {
  const above = dirname(folder);
  return above === folder || disk.kind(join(folder, "package.json")) === "file" ? folder : folderOfPackage(above);
}

export const files: Files = { ...disk, packageFolder: folderOfPackage(dirname(fileURLToPath(import.meta.url))) };

/** The files of this computer, and this one. */
const withText = ({ file, text }: ModelText): Files => ({
  ...files,
  kind: (path) => (resolve(path) === resolve(file) ? "file" : files.kind(path)),
  read: (path) => (resolve(path) === resolve(file) ? new TextEncoder().encode(text) : files.read(path)),
});
