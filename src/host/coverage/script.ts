/** A script that V8 has loaded, and the positions of its code in the original files. */
import { readFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload, type SourceMapping } from "node:module";
import { isAbsolute } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { pathOfScript } from "../../instrumentation/interception/index.ts";
import type { Range } from "../../instrumentation/javascript/index.ts";
import type { LoadedScript } from "./profiler.ts";

/** A file as its author wrote it. `path` is absolute. */
export interface OriginalFile {
  readonly path: string;
  readonly text: string;
}

interface Position {
  readonly file: OriginalFile;
  readonly offset: number;
}

/** The loader wraps a compiled module in a function, which its source map does not account for. */
const loaderPrefix = /^\((?:async )?function \(exports, require, module, __filename, __dirname, jiti[^)]*\) \{ /;

/** `explore` wraps a module too, and blanks its imports and exports without moving the rest. */
const nodePrefix = /^\(function \(\$mport\b.*?\/\* module \*\//;

const sourceMapComment = /\/\/# sourceMappingURL=(\S+)\s*$/;

/** Finds every position at which a token may start. */
const tokenStarts = /[\p{ID_Continue}$]+|\S/gu;

export class Script {
  readonly id: string;
  readonly path: string;
  readonly text: string;
  readonly #lines: readonly number[];
  readonly #prefix: number;
  /** Without a source map: how far the text of the file has moved. */
  readonly #shift: number;
  /** The source maps to apply in turn. There are two if the loader has compiled the output of the user's compiler. */
  readonly #maps: readonly SourceMap[];
  /** The original files and their line starts, by their names in the source map. */
  readonly #sources = new Map<string, { readonly file: OriginalFile; readonly lines: readonly number[] }>();
  /** For each original file, pairs of an offset in it and in the script, in the order of the file. */
  #tokens: Map<OriginalFile, (readonly [original: number, generated: number])[]> | undefined;
  readonly files: readonly OriginalFile[];

  /** Returns undefined for a script that is not a file, such as one of Node's own. */
  static of(id: string, { url, sourceMapUrl }: LoadedScript, textOf: () => string): Script | undefined {
    const path = pathOfScript(url);
    return isAbsolute(path) ? new Script(id, path, textOf(), sourceMapUrl) : undefined;
  }

  private constructor(id: string, path: string, text: string, sourceMapUrl: string | undefined) {
    this.id = id;
    this.path = path;
    this.text = text;
    this.#lines = lineStartsOf(text);
    const isNodeCopy = nodePrefix.test(text);
    this.#prefix = (isNodeCopy ? nodePrefix : loaderPrefix).exec(text)?.[0].length ?? 0;
    this.#shift = isNodeCopy ? this.#prefix : 0;
    const own = readSourceMap(sourceMapUrl, path);
    const [input] = (this.#prefix > 0 && own?.files.values()) || [];
    const earlier = input && readSourceMap(sourceMapComment.exec(input.text)?.[1], input.path);
    const mapped = earlier ?? own;
    this.#maps = [own, earlier].flatMap((one) => one?.map ?? []);
    for (const [name, file] of mapped?.files ?? []) this.#sources.set(name, { file, lines: lineStartsOf(file.text) });
    this.files = mapped ? [...mapped.files.values()] : [{ path, text: isNodeCopy ? readFileSync(path, "utf8") : text }];
  }

  /** Lines and columns start at 0. */
  offsetAt(line: number, column: number): number {
    return (this.#lines[line] ?? this.text.length) + column;
  }

  /** Returns the original position of the code at an offset, or undefined if a compiler added the code. */
  originalAt(offset: number, line = this.#lines.findLastIndex((start) => start <= offset)): Position | undefined {
    if (this.#maps.length === 0) return { file: this.files[0]!, offset: offset - this.#shift };
    const column = offset - this.#lines[line]! - (line === 0 ? this.#prefix : 0);
    let position = { originalSource: "", originalLine: line, originalColumn: column };
    for (const map of this.#maps) {
      const entry = map.findEntry(position.originalLine, position.originalColumn) as SourceMapping;
      if (entry.generatedLine !== position.originalLine) return undefined;
      position = entry;
    }
    const source = this.#sources.get(position.originalSource);
    const start = source?.lines[position.originalLine];
    return source && start !== undefined ? { file: source.file, offset: start + position.originalColumn } : undefined;
  }

  /** Returns the offset in the script at which a range of an original file begins, or undefined if it was removed. */
  generatedStart(file: OriginalFile, { start, end }: Range): number | undefined {
    if (this.#maps.length === 0) return start + this.#shift;
    this.#tokens ??= this.#mapTokens();
    const token = this.#tokens.get(file)?.find(([original]) => original >= start);
    return token && token[0] < end ? token[1] : undefined;
  }

  /** Inverts the source map, which Node can only search by generated position. */
  #mapTokens(): Map<OriginalFile, (readonly [number, number])[]> {
    const tokens = new Map(this.files.map((file) => [file, [] as (readonly [number, number])[]]));
    for (const [line, start] of this.#lines.entries())
      for (const { index } of this.text.slice(start, this.#lines[line + 1]).matchAll(tokenStarts)) {
        const original = this.originalAt(start + index, line);
        if (original) tokens.get(original.file)!.push([original.offset, start + index]);
      }
    for (const list of tokens.values()) list.sort(([left], [right]) => left - right);
    return tokens;
  }
}

/** V8 and source maps end a line at each of JavaScript's line terminators. */
const lineStartsOf = (text: string): readonly number[] => [
  0,
  ...Array.from(text.matchAll(/\r\n|[\n\r\u2028\u2029]/g), (match) => match.index + match[0].length),
];

/**
 * Returns undefined if the map or one of its files is missing or malformed, or if it has no files. The script then stands
 * for itself. A source such as `virtual:settings` is not a file, but code that a bundler's plugin has added.
 */
function readSourceMap(url: string | undefined, script: string) {
  if (url === undefined) return undefined;
  try {
    const inline = /^data:[^,]*;base64,/.exec(url)?.[0];
    const location = inline ? pathToFileURL(script) : new URL(url, pathToFileURL(script));
    const json = inline ? Buffer.from(url.slice(inline.length), "base64").toString() : readFileSync(location, "utf8");
    const payload = JSON.parse(json) as SourceMapPayload;
    const root = payload.sourceRoot ? payload.sourceRoot.replace(/\/?$/, "/") : "";
    const files = new Map(
      payload.sources.flatMap((name, at) => {
        const path = pathOfSource(root + name, location);
        return path
          ? [[name, { path, text: payload.sourcesContent?.[at] ?? readFileSync(path, "utf8") }] as const]
          : [];
      }),
    );
    return files.size > 0 ? { map: new SourceMap(payload), files } : undefined;
  } catch {
    return undefined;
  }
}

function pathOfSource(name: string, map: URL): string | undefined {
  if (isAbsolute(name)) return pathOfScript(name);
  const url = new URL(name, map);
  return url.protocol === "file:" ? fileURLToPath(url) : undefined;
}
