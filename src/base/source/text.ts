/**
 * Source files and locations. A `Source` is the text of one file, and a `Span` is a half-open range in it. Other
 * modules refer to locations by spans; only this file computes lines and columns.
 */

/** A source file. `path` is the path shown to the user; `text` is the content, with its original line endings. */
export interface Source {
  readonly path: string;
  readonly text: string;
  /** The number of lines that precede `text`, if it is an excerpt from a file that is not held in memory. */
  readonly linesBefore?: number;
  /** Set if `text` comes from a stored search, because the bundled file at `path` has changed since. */
  readonly isStored?: true;
  /** Returns the real text of a log's line, which may hold secrets. `text` is then blank, so that no report can quote it. */
  readonly reveal?: () => string;
}

/** The path prefix of sources that come from the command line. Their locations are printed without a line number. */
export const commandLinePath = "command line";

/** A half-open range `[start, end)` of UTF-16 offsets in `source`. */
export interface Span {
  readonly source: Source;
  readonly start: number;
  readonly end: number;
  /** Set in the text of an included model. Each `include` has its own copy of the spans. */
  readonly component?: Component | undefined;
}

/** One inclusion of a model in the model that is being checked. */
export interface Component {
  /** What its names start with: `Data`, or `Shard.Data` if it is nested. */
  readonly name: string;
  /** The name of the included model. */
  readonly model: string;
  /** The full names of the parameters, types, processes, variables and definitions, by the names in its text. */
  readonly names: ReadonlyMap<string, string>;
  /**
   * The cases that have several full names, because `with` replaces one of the types that declare them. After
   * `Answer = Reply`, `X.Yes` is also the `Yes` of `Reply`.
   */
  readonly sharedCases: ReadonlyMap<string, readonly string[]>;
  /** The name in the `include`. */
  readonly span: Span;
}

/** A position for display. Lines and columns start at 1, and columns count UTF-16 code units. */
interface Position {
  readonly line: number;
  readonly column: number;
}

const lineStartsOf = new WeakMap<Source, readonly number[]>();

/** The offsets at which the lines of `source` start; computed once per source. */
export function lineStarts(source: Source): readonly number[] {
  const known = lineStartsOf.get(source);
  if (known) return known;
  const starts = [0];
  for (let at = source.text.indexOf("\n"); at >= 0; at = source.text.indexOf("\n", at + 1)) starts.push(at + 1);
  lineStartsOf.set(source, starts);
  return starts;
}

/** The line and column of `offset` in `source`. */
export function positionAt(source: Source, offset: number): Position {
  const starts = lineStarts(source);
  let low = 0;
  let high = starts.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((starts[middle] ?? 0) <= offset) low = middle;
    else high = middle - 1;
  }
  return { line: low + 1 + (source.linesBefore ?? 0), column: offset - (starts[low] ?? 0) + 1 };
}

/** The text of line `line` (from 1), without its newline. */
export function lineText(source: Source, line: number): string {
  const starts = lineStarts(source);
  const index = line - 1 - (source.linesBefore ?? 0);
  const start = starts[index] ?? source.text.length;
  const end = starts[index + 1] ?? source.text.length + 1;
  return source.text.slice(start, end - 1).replace(/\r$/, "");
}

/** The source text that `span` covers. */
export function spanText(span: Span): string {
  return span.source.text.slice(span.start, span.end);
}

/** The smallest span that covers `first` and `last`, which must be in the same source. */
export function cover(first: Span, last: Span): Span {
  return { ...first, start: Math.min(first.start, last.start), end: Math.max(first.end, last.end) };
}

/** Formats a character as its code point (`U+202E`), for characters that are invisible or confusable. */
export function codePoint(character: string): string {
  return `U+${(character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
}

/** Whether `outer` contains `inner`. Sources are compared by path, because a file may have been read twice. */
export const encloses = (outer: Span, inner: Span): boolean =>
  outer.source.path === inner.source.path && outer.start <= inner.start && inner.end <= outer.end;

/** Equal for spans of the same text, even if the file has been read twice. */
export const spanKey = ({ source, start, end }: Span): string => `${source.path} ${start} ${end}`;

/** All identifier-like words in `text`, including those in comments and strings. */
export const wordsOfText = (text: string): readonly string[] => text.match(/[\p{L}_][\p{L}\p{M}\p{Nd}_]*/gu) ?? [];

const dottedWords = /[\p{L}_][\p{L}\p{M}\p{Nd}_]*(?:\.[\p{L}_][\p{L}\p{M}\p{Nd}_]*)*/gu;

/** The words in `text`, and the qualified names that they may form: `Log.Peers.size` also gives `Log.Peers` and itself. */
export function namesInText(text: string): readonly string[] {
  const paths = text.match(dottedWords) ?? [];
  return paths.flatMap((path) =>
    path.split(".").flatMap((word, at, words) => (at === 0 ? word : [word, words.slice(0, at + 1).join(".")])),
  );
}

/** The names to which the text at `span`, or a part of it, may refer. In the component `Log`, `Slots` is `Log.Slots`. */
export const namesAt = (span: Span, text: string = spanText(span)): readonly string[] =>
  namesInText(text).map((name) => span.component?.names.get(name) ?? name);

/**
 * The text at `span` as the includer would write it: in the component `Log`, `next < Slots` is `Log.next < Log.Slots`.
 * `others` are full names that `Component.names` lacks, such as those of cases.
 */
export function qualifiedText(span: Span, others: readonly string[] = []): string {
  const { component, source } = span;
  if (!component) return spanText(span);
  const fullName = (name: string) => component.names.get(name) ?? others.find((one) => one.endsWith(`.${name}`));
  return spanText(span).replace(dottedWords, (path, at: number) => {
    const [before, after] = [source.text.slice(0, span.start + at), source.text.slice(span.start + at + path.length)];
    const isLabel = after.startsWith(":") && /[{,]$/.test(before.trimEnd());
    if (isLabel || (before.endsWith(".") && !before.endsWith(".."))) return path;
    const name = namesInText(path).findLast((one) => `${path}.`.startsWith(`${one}.`) && fullName(one));
    return name ? fullName(name) + path.slice(name.length) : path;
  });
}

/** `line 4`, or `line 4 of log.spec in Data` in the text of a component. */
export function linePlace({ source, start, component }: Span): string {
  const line = `line ${positionAt(source, start).line}`;
  return component ? `${line} of ${source.path.replace(/^.*[\\/]/, "")} in ${component.name}` : line;
}
