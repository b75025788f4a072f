/** Links a file with the bundled models of earlier releases, for a search or a trace that one of them stored. */
import type { Diagnostic } from "../../base/source/index.ts";
import { link, sourcesOf } from "./link.ts";
import type { Library, Program } from "./program/program.ts";
import {
  isEarlierText,
  libraryOfRelease,
  parseBundledPath,
  releasedPath,
  releaseName,
  releaseOfPath,
  releasesWithVariants,
} from "./program/released-texts.ts";

export interface ReleasedProgram {
  readonly release: string;
  readonly program: Program;
}

/**
 * Yields the program at `path` with each earlier set of texts that it can be linked with, newest first. If a `use` in it
 * names a release, as in `released/0.5.0/models/jobs.spec`, its data was stored with that release's texts only. A `path`
 * that is itself a released text stands for that text and the earlier ones.
 */
export function* releasedPrograms(path: string, library: Library): Generator<ReleasedProgram> {
  const own = releaseOfPath(path);
  const named = own ?? filesFrom(path, library).map(releaseOfPath).find(Boolean);
  const upToNamed = named ? releasesWithVariants.slice(0, releasesWithVariants.indexOf(named) + 1) : undefined;
  for (const release of named && !own ? [named] : (upToNamed ?? releasesWithVariants).toReversed()) {
    const [entry, texts] = [releasedPath(path, release, library), libraryOfRelease(library, release)];
    // Otherwise the files are those of the next release.
    if (release !== named && !filesFrom(entry, texts).some((file) => releaseOfPath(file) === release)) continue;
    const { value: program, diagnostics } = link(entry, texts);
    if (program && diagnostics.length === 0) yield { release, program };
  }
}

/** `path`, and the paths of the files that it uses, directly or not. */
function filesFrom(path: string, library: Library): readonly string[] {
  const reached = new Set([path]);
  for (const at of reached)
    for (const use of library.load(at)?.file?.uses ?? []) reached.add(library.resolve(use.value, at));
  return [...reached];
}

/** Returns the program with a first warning that names its earlier texts, if it has any. `reason` ends that message. */
export function withEarlierTextWarning(
  { release, program }: { readonly release?: string; readonly program: Program },
  reason: string,
  hint: string,
): Program {
  const files = sourcesOf(program)
    .filter(isEarlierText)
    .map(({ path }) => `\`${parseBundledPath(path)!.file.replace(/^models[\\/]/, "")}\``);
  if (files.length === 0) return program;
  const origin = release ? ` from release ${releaseName(release)}` : "";
  const message = `using the text of ${files.join(" and ")}${origin}${reason}`;
  const warning: Diagnostic = { rule: "earlier-text", message, hint };
  return { ...program, warnings: [warning, ...program.warnings] };
}
