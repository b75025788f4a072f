/** `prove --save`: writes the variant with the lemmas that a search found beside its model, and overwrites nothing. */
import type { Diagnostic } from "../../../base/source/index.ts";
import { readSource, writeTexts } from "../../../host/files.ts";
import type { Host } from "../../../host/host.ts";
import type { ProofResult } from "../../../prover/index.ts";

interface Saving {
  /** The file that has the proof. */
  readonly path?: string;
  /** Says what happened, unless there is an error. */
  readonly note?: string;
  readonly error?: Diagnostic;
}

export function saveProof({ job, lemmaSearch, searches }: ProofResult, isProved: boolean, host: Host): Saving {
  if (!isProved || !lemmaSearch?.file)
    return { note: `nothing to save: ${job.name} ${isProved ? "needs no further lemmas" : "is not proved"}` };
  const { value: text, diagnostics } = lemmaSearch.file;
  if (text === undefined) {
    const message = `cannot save the proof of ${job.name}: ${diagnostics[0]!.message}`;
    return { error: { rule: "usage", message, hint: "copy the lemmas from the report into the model" } };
  }
  for (let number = 1; ; number++) {
    const path = `${job.path.replace(/\.spec$/, "")}-proof${number > 1 ? `-${number}` : ""}.spec`;
    if (host.kind(path) === undefined) {
      const error = writeTexts(new Map([[path, text]]), "new", host);
      const warning = searches[0]?.fillsNetwork ? "; its `check` needs a larger network, or smaller sizes" : "";
      return error ? { error } : { path, note: `saved the proof as ${path}${warning}` };
    }
    const existing = readSource(host, path);
    if ("source" in existing && existing.source.text === text) return { path, note: `${path} already has this proof` };
  }
}
