/** Finds the texts of the bundled models with which the searches in a `--disk` folder were started. */
import type { Diagnostic, Phase } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  type Library,
  link,
  type Program,
  releasedPrograms,
  releaseOfPath,
  sourcesOf,
  withEarlierTextWarning,
} from "../../../language/ir/index.ts";
import { isSameCode, parse } from "../../../language/syntax/index.ts";
import type { BundledTexts, StoredSearches } from "../request/storage-folder.ts";
import { withStoredOffsets } from "./stored-offsets.ts";

interface ResumedPrograms {
  readonly linked: Phase<Program>;
  /** The program of one configuration. Up to release 0.7.0, those of one command could have different texts. */
  readonly programOf: (model: string, config: string) => Program | undefined;
}

const hint = "to check the current text, start a search in another folder";

/**
 * Links `path` with the texts that a stored search was started with. The current files are used wherever they differ
 * only in comments and layout, so messages and `lockstep-ignore` comments are those of the current text. If no texts
 * fit, it has the newest ones, and opening the folder reports the difference.
 */
export function linkToResume(path: string, library: Library, stored: StoredSearches): ResumedPrograms {
  const current = link(path, library);
  // Release 0.8.0 and earlier ones stored only hashes.
  const released = [...releasedPrograms(path, library)].map((one) =>
    withEarlierTextWarning(one, ", with which the stored search was started", hint),
  );
  const usual = current.value && current.diagnostics.length === 0 ? [current.value] : [];
  const withFrozen = (one: Program): Program => ({ ...one, isFrozen: sourcesOf(one).every(stored.hasText) });
  const programs = (releaseOfPath(path) ? [...released, ...usual] : [...usual, ...released]).map(withFrozen);
  const withStored = new Map<BundledTexts, Program | undefined>();
  const find = (check?: Parameters<StoredSearches["hasSources"]>[1]): Program | undefined => {
    const fits = (one: Program | undefined): boolean => one !== undefined && stored.hasSources(sourcesOf(one), check);
    const linkWith = (texts: BundledTexts): Program | undefined =>
      cached(withStored, texts, () => {
        const program = linkWithStored(path, library, texts);
        return program && withFrozen(program);
      });
    const found = programs.find(fits);
    const texts = found ? undefined : stored.bundled.find((one) => fits(linkWith(one)));
    const program = texts ? linkWith(texts) : found;
    return program && withStoredOffsets(program, (source) => stored.storedTextOf(source, check));
  };
  const program = find() ?? (releaseOfPath(path) ? programs[0] : undefined);
  return {
    linked: program ? { value: program, diagnostics: [] } : current,
    programOf: (model, config) => find({ model, config }),
  };
}

/** Links `path` with the stored text of each bundled file whose code has changed. */
function linkWithStored(path: string, library: Library, texts: BundledTexts): Program | undefined {
  const files = new Map<string, ReturnType<Library["load"]>>();
  const load = (at: string): ReturnType<Library["load"]> => {
    const [current, text] = [library.load(at), texts.textAt(at)];
    // Without an upgrade, a change is the work of the user, as in a clone of Lockstep.
    if (text === undefined || (texts.isOfThisVersion && current)) return current;
    const { value: file, diagnostics } = parse({ path: at, text, isStored: true });
    return !file || diagnostics.length > 0 || (current?.file && isSameCode(current.file, file))
      ? current
      : { file, failed: false };
  };
  const { value: program, diagnostics } = link(path, {
    load: (at) => cached(files, at, () => load(at)),
    resolve: (use, from) => library.resolve(use, from),
  });
  if (!program || diagnostics.length > 0) return undefined;
  return withEarlierTextWarning({ program }, " with which the stored search was started", hint);
}

/**
 * Adds advice to errors in a file with which a stored search was started. Correcting such a file would change its syntax tree,
 * and a checkpoint has no initial states from which to tell that the corrected model means the same.
 */
export function withResumeAdvice(
  errors: readonly Diagnostic[],
  stored: StoredSearches | undefined,
): readonly Diagnostic[] {
  const source = errors.find(({ span }) => span && stored?.hasText(span.source))?.span?.source;
  if (!source) return errors;
  const message = `the stored search was started with this text of \`${source.path}\`, and will not resume once its code is edited`;
  const hint =
    "if the file has errors because of an upgrade, first finish the search with the previous version of Lockstep";
  return [...errors, { rule: "checkpoint", message, hint }];
}
