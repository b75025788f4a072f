/** Finds the texts of the bundled models with which the searches in a `--disk` folder were started. */
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import {
  type Library,
  link,
  type Program,
  releasedPrograms,
  releaseOfPath,
  sourcesOf,
  withEarlierTextWarning,
} from "../../language/ir/index.ts";
import type { StoredSearches } from "./storage-folder.ts";

interface ResumedPrograms {
  readonly linked: Phase<Program>;
  /** The program of one configuration. Up to release 0.7.0, those of one command could have different texts. */
  readonly programOf: (model: string, config: string) => Program | undefined;
}

/**
 * Links `path` with the texts whose hashes are stored. If there are none, it has the newest texts, and opening the folder
 * reports the difference.
 */
export function linkToResume(path: string, library: Library, stored: StoredSearches): ResumedPrograms {
  const current = link(path, library);
  const earlier = [...releasedPrograms(path, library)].map((one) =>
    withEarlierTextWarning(
      one,
      ", with which the stored search was started",
      "to check the current text, start a search in another folder",
    ),
  );
  const usual = current.value && current.diagnostics.length === 0 ? [current.value] : [];
  const programs = (releaseOfPath(path) ? [...earlier, ...usual] : [...usual, ...earlier]).map((one) => ({
    ...one,
    isFrozen: stored.hasSources(sourcesOf(one)),
  }));
  const program =
    programs.find((one) => stored.hasSources(sourcesOf(one))) ?? (releaseOfPath(path) ? programs[0] : undefined);
  return {
    linked: program ? { value: program, diagnostics: [] } : current,
    programOf: (model, config) => programs.find((one) => stored.hasSources(sourcesOf(one), { model, config })),
  };
}

/**
 * Adds advice to errors in a file with which a stored search was started. Correcting such a file would change its hash,
 * and a checkpoint has no initial states from which to tell that the corrected model means the same.
 */
export function withResumeAdvice(
  errors: readonly Diagnostic[],
  stored: StoredSearches | undefined,
): readonly Diagnostic[] {
  const source = errors.find(({ span }) => span && stored?.hasText(span.source))?.span?.source;
  if (!source) return errors;
  const message = `the stored search was started with this text of \`${source.path}\`, and will not resume once it is edited`;
  const hint =
    "if the file has errors because of an upgrade, first finish the search with the previous version of Lockstep";
  return [...errors, { rule: "checkpoint", message, hint }];
}
