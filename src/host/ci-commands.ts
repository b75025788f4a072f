/** Keeps what users' code and programs print from being run as commands of a CI runner. */

/**
 * Returns a function that escapes the successive chunks of one stream, and holds nothing back. `##[error]`, `##vso[`
 * and `##teamcity[` get a backslash before the bracket, and a line such as `::error::text` becomes `::error:\:text`.
 * A thread is started from the source text of this function, so it must not refer to anything outside itself.
 */
export function ciCommandFilter(): (chunk: Uint8Array) => Buffer {
  /** The end of the current line, as far as it can begin a command. */
  let hashes = "";
  /** The start of the current line: blank, one colon, an open command with or without a final colon, or other text. */
  let start = "";
  return (chunk) => {
    // In Latin-1 each byte is a character. A runner trims Unicode spaces too, so all bytes above ASCII count as blank.
    const text = (hashes + Buffer.from(chunk).toString("latin1")).replace(/(##\w*)\[/g, "$1\\[");
    const lines = text.slice(hashes.length).split(/(?<=[\r\n])/);
    hashes = /#?#$|##\w+$/.exec(text.slice(Math.max(0, text.lastIndexOf("#") - 1)))?.[0].slice(0, 3) ?? "";
    const escaped = lines.map((part) => {
      const [line, known] = [start + part, start.length];
      const opening = /^[^!-~]*::/.exec(line)?.[0];
      const safe = opening === undefined ? line : opening + line.slice(opening.length).replace(/:(?=:)/g, ":\\");
      if (/[\r\n]$/.test(line)) start = "";
      else if (opening !== undefined) start = line.length > opening.length && line.endsWith(":") ? ":: :" : "::";
      else start = /^[^!-~]*(:?)$/.exec(line)?.[1] ?? "x";
      return safe.slice(known);
    });
    return Buffer.from(escaped.join(""), "latin1");
  };
}

let isFiltering = false;

/** Filters what this process prints from now on, unless it goes to a terminal. An existing `standardStream` bypasses it. */
export function filterUserOutput(): void {
  if (isFiltering) return;
  isFiltering = true;
  for (const stream of [process.stdout, process.stderr]) {
    if (stream.isTTY) continue;
    const [{ write }, filter] = [stream, ciCommandFilter()];
    stream.write = (chunk: string | Uint8Array, ...rest: unknown[]) => {
      const encoding = typeof rest[0] === "string" ? (rest[0] as BufferEncoding) : undefined;
      const bytes = filter(typeof chunk === "string" ? Buffer.from(chunk, encoding) : chunk);
      return Reflect.apply(write, stream, [bytes, rest.find((one) => typeof one === "function")]);
    };
  }
}
