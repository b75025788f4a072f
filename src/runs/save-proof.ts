/** Names and writes the file that keeps a proof. The only file that it replaces is the partial proof that the run has read. */
import { type Phase, partialProofSuffix } from "../base/source/index.ts";
import { type Files, readSource } from "../host/files.ts";
import type { Host } from "../host/host.ts";
import { writeTexts } from "../host/outputs.ts";
import type { ProofFile } from "../output/report/prover/index.ts";
import { type ProofResult, variantToSave } from "../prover/index.ts";

type Folder = Pick<Files, "kind" | "read">;

/** The file that `saveProof` would write. Without a value or a diagnostic, there is nothing to save. */
export function proofFileOf(result: ProofResult, isProved: boolean, files: Folder): Phase<ProofFile> {
  const { job } = result;
  const { value, diagnostics } = variantToSave(result, isProved);
  if (!value) {
    const hint = result.lemmaSearch?.variant && "copy the lemmas from the report into the model";
    const message = diagnostics[0] && `cannot save the proof of ${job.name}: ${diagnostics[0].message}`;
    return { diagnostics: message ? [{ rule: "usage", message, hint }] : [] };
  }
  const { text, isComplete, previous } = value;
  const continues = previous !== undefined;
  const at = (path: string, change: ProofFile["change"], earlier?: string): Phase<ProofFile> => ({
    value: { path, text, isComplete, continues, change, earlier },
    diagnostics: [],
  });
  const textAt = (path: string): string | undefined => {
    const read = readSource(files, path);
    return "source" in read ? read.source.text : undefined;
  };
  if (text === previous) return at(job.path, "none");
  // The user may have edited the file during the run.
  if (continues && !isComplete && textAt(job.path) === previous) return at(job.path, "edit");
  const stem = job.path.replace(continues ? partialProofSuffix : /\.spec$/, "");
  let earlier: string | undefined;
  for (let number = 1; ; number++) {
    const path = `${stem}-${isComplete ? "proof" : "partial"}${number > 1 ? `-${number}` : ""}.spec`;
    if (files.kind(path) === undefined) return at(path, "new", earlier);
    if (textAt(path) === text) return at(path, "none", earlier);
    earlier ??= path;
  }
}

export function saveProof(
  result: ProofResult,
  isProved: boolean,
  host: Folder & Pick<Host, "write">,
): Phase<ProofFile> {
  const planned = proofFileOf(result, isProved, host);
  const file = planned.value;
  if (!file || file.change === "none") return planned;
  const error = writeTexts(new Map([[file.path, file.text]]), file.change, host);
  return error ? { diagnostics: [error] } : planned;
}

export const savedFields = (file: ProofFile | undefined): { saved?: string; savedPartial?: string } =>
  !file ? {} : file.isComplete ? { saved: file.path } : { savedPartial: file.path };

interface CarriedOptions {
  readonly effort?: number;
  readonly seed?: number;
  readonly z3?: string;
}

/** The options for a run on a partial proof. The file itself has the settings and the claims. */
export const nextRoundOptions = ({ effort, seed, z3 }: CarriedOptions): CarriedOptions & { search: false } => ({
  ...Object.fromEntries(Object.entries({ effort, seed, z3 }).filter(([, value]) => value !== undefined)),
  search: false,
});
