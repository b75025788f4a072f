/** Says where the lines of a log come from. Those of a merged log come from several files. */

export class LineOrigins {
  readonly paths: readonly string[];
  /** For each line of a merged log, its number in its file times the number of files, plus the index of that file. */
  readonly #origins: number[] = [];

  constructor(paths: readonly string[]) {
    this.paths = paths;
  }

  get isMerged(): boolean {
    return this.paths.length > 1;
  }

  /** The name of the whole log. */
  get name(): string {
    const { paths } = this;
    return paths.length <= 3 ? paths.join(" + ") : `${paths[0]} + ${paths.length - 1} other files`;
  }

  /** Appends a line to a merged log. */
  add(fileIndex: number, line: number): void {
    this.#origins.push(line * this.paths.length + fileIndex);
  }

  placeOf(line: number): { readonly file: string; readonly line: number } {
    const { paths } = this;
    const origin = this.isMerged ? this.#origins[line - 1]! : line;
    return { file: paths[origin % paths.length]!, line: Math.floor(origin / paths.length) };
  }

  /** `a.jsonl:5` */
  placeText(line: number): string {
    const place = this.placeOf(line);
    return `${place.file}:${place.line}`;
  }

  /** `line 5`, or `a.jsonl:5` in a merged log. */
  lineName(line: number): string {
    return this.isMerged ? this.placeText(line) : `line ${line}`;
  }
}
