/** Finds the commands in shell text, including those in substitutions such as `$(date)`. It runs and expands nothing. */

export interface Word {
  /** Without its quotes. An expansion such as `$HOME` is kept as it is written. */
  readonly text: string;
  /** Whether the shell will use `text` as it is. */
  readonly isLiteral: boolean;
}

/** The words of one simple command, with its assignments and keywords, and without its redirections. */
export type ShellCommand = readonly Word[];

export interface ShellText {
  readonly commands: readonly ShellCommand[];
  /** The names of the functions that it defines. */
  readonly functions: readonly string[];
}

export function parseShellText(text: string): ShellText {
  const found = { commands: [], functions: [] };
  new Scanner(text, found).commands();
  return found;
}

interface Found {
  readonly commands: ShellCommand[];
  readonly functions: string[];
}

class Scanner {
  readonly #text: string;
  readonly #found: Found;
  #at = 0;
  /** The here-documents whose bodies begin on the next line. */
  readonly #documents: { readonly end: string; readonly isQuoted: boolean }[] = [];

  constructor(text: string, found: Found) {
    this.#text = text;
    this.#found = found;
  }

  /** Reads up to the end of the text, or past the first `)` that closes nothing if `isNested`. */
  commands(isNested = false): void {
    let words: Word[] = [];
    const endCommand = () => {
      if (words.length > 0) this.#found.commands.push(words);
      words = [];
    };
    while (this.#at < this.#text.length) {
      if (this.#take(/[ \t]+|\\\n|#.*/y)) continue;
      if (words.length === 1 && this.#take(/\(\s*\)/y)) this.#found.functions.push(words.pop()!.text);
      else if (this.#take(/\d*<<-?(?!<)[ \t]*/y)) {
        const start = this.#at;
        this.#documents.push({ end: this.#word().text, isQuoted: /["'\\]/.test(this.#text.slice(start, this.#at)) });
      } else if (this.#take(/\d*(?:<<<|>>|[<>]&|<>|>\||[<>])[ \t]*/y)) {
        // Bash opens a connection for such a path, so it counts as a program.
        const target = this.#word();
        if (/^\/dev\/(?:tcp|udp)\//.test(target.text)) this.#found.commands.push([target]);
      } else {
        const separator = this.#take(/[\n;&|()]/y);
        if (separator === undefined) words.push(this.#word());
        else endCommand();
        if (separator === "\n") this.#readDocuments();
        else if (separator === "(") this.commands(true);
        else if (separator === ")" && isNested) return;
      }
    }
    endCommand();
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const taken = pattern.exec(this.#text)?.[0];
    this.#at += taken?.length ?? 0;
    return taken;
  }

  #word(): Word {
    const parts: Word[] = [];
    while (/[^ \t\n;&|()<>]/.test(this.#text[this.#at] ?? "")) {
      const quoted = this.#take(/'[^']*'/y)?.slice(1, -1);
      if (quoted !== undefined) parts.push({ text: quoted, isLiteral: true });
      else if (this.#take(/"/y)) parts.push(this.#upTo('"'));
      else {
        const pattern = this.#take(/[*?~]|\[(?=[^\s\]]+\])|\{(?=[^\s}]*(?:,|\.\.))/y);
        parts.push(pattern ? { text: pattern, isLiteral: false } : this.#part(/\\./sy));
      }
    }
    return joined(parts);
  }

  /** Reads text in which only expansions are special, and its closing character. */
  #upTo(end: string | undefined): Word {
    const parts: Word[] = [];
    while (this.#at < this.#text.length && this.#text[this.#at] !== end) parts.push(this.#part(/\\[$`"\\\n]/y));
    this.#at++;
    return joined(parts);
  }

  /** Reads an escaped character, an expansion or a plain character. */
  #part(escapes: RegExp): Word {
    const start = this.#at;
    const escaped = this.#take(escapes);
    if (escaped) return { text: escaped.slice(1).replace("\n", ""), isLiteral: true };
    const inBackticks = this.#take(/`(?:[^`\\]|\\.)*`/sy)?.slice(1, -1);
    if (inBackticks !== undefined) new Scanner(inBackticks.replace(/\\([$`\\])/g, "$1"), this.#found).commands();
    else if (this.#take(/\$\(\(/y)) this.#arithmetic();
    else if (this.#take(/\$\(/y)) this.commands(true);
    else if (this.#take(/\$\{/y)) this.#upTo("}");
    else if (!this.#take(/\$(?:\w+|[@*#?$!-]|(?='))/y)) return { text: this.#text[this.#at++]!, isLiteral: true };
    return { text: this.#text.slice(start, this.#at), isLiteral: false };
  }

  #arithmetic(): void {
    for (let depth = 2; depth > 0 && this.#at < this.#text.length; ) {
      const { text } = this.#part(/\\./sy);
      depth += text === "(" ? 1 : text === ")" ? -1 : 0;
    }
  }

  #readDocuments(): void {
    for (const { end, isQuoted } of this.#documents.splice(0)) {
      let body = "";
      for (let line = this.#take(/[^\n]*\n?/y); line && line.trim() !== end; line = this.#take(/[^\n]*\n?/y))
        body += line;
      if (!isQuoted) new Scanner(body, this.#found).#upTo(undefined);
    }
  }
}

const joined = (parts: readonly Word[]): Word => ({
  text: parts.map(({ text }) => text).join(""),
  isLiteral: parts.every(({ isLiteral }) => isLiteral),
});
