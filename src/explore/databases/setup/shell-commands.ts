/**
 * Finds the commands in shell text, including those in substitutions such as `$(date)`. It runs and expands nothing, and
 * stops at the first syntax that it does not know.
 */

export interface Word {
  /** Without its quotes. An expansion such as `$HOME` is kept as it is written. */
  readonly text: string;
  /** Whether the shell will use `text` as it is. */
  readonly isLiteral: boolean;
}

/** The words of one simple command, with its assignments, and without keywords such as `if` and its redirections. */
export type ShellCommand = readonly Word[];

export interface ShellText {
  readonly commands: readonly ShellCommand[];
  /** The names of the functions that it defines. */
  readonly functions: readonly string[];
  /** The syntax at which reading stopped, such as "an unclosed quote". */
  readonly unknown?: string;
}

/** Only Bash has `(( … ))` and `[[ … ]]`. Another shell would run commands inside them. */
export function parseShellText(text: string, isBash: boolean): ShellText {
  const found = { commands: [], functions: [] };
  try {
    new Scanner(text, isBash, found).commands();
    return found;
  } catch (error) {
    if (error instanceof UnknownSyntax) return { ...found, unknown: error.message };
    throw error;
  }
}

class UnknownSyntax extends Error {}

interface Found {
  readonly commands: ShellCommand[];
  readonly functions: string[];
}

interface HereDocument {
  readonly end: string;
  readonly isQuoted: boolean;
  readonly stripsTabs: boolean;
}

/** The words before a command, and those that end a compound command. */
const keyword = /(?:[!{}]|do|done|elif|else|fi|if|then|time|until|while)(?![^ \t\n;&|()<>])/y;

class Scanner {
  readonly #text: string;
  readonly #isBash: boolean;
  readonly #found: Found;
  #at = 0;
  /** Those whose bodies begin on the next line. */
  #documents: HereDocument[] = [];

  constructor(text: string, isBash: boolean, found: Found) {
    this.#text = text;
    this.#isBash = isBash;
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
      if (this.#take(/[ \t]+|\\\n|#[^\n]*/y) || (words.length === 0 && this.#compoundStart()) || this.#redirection())
        continue;
      if (words.length === 1 && this.#take(/\(\s*\)/y)) this.#found.functions.push(words.pop()!.text);
      else if (this.#take(/[;&|]/y)) endCommand();
      else if (this.#take(/\n/y)) {
        endCommand();
        this.#readDocuments();
      } else if (/[()]/.test(this.#text[this.#at]!)) {
        endCommand();
        if (isNested && this.#take(/\)/y)) return;
        throw new UnknownSyntax("an unexpected parenthesis");
      } else words.push(this.#word());
    }
    endCommand();
    if (isNested) throw new UnknownSyntax("an unclosed parenthesis");
  }

  #take(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#at;
    const taken = pattern.exec(this.#text)?.[0];
    this.#at += taken?.length ?? 0;
    return taken;
  }

  /** Reads what is special only at the start of a command, and returns whether there was any. */
  #compoundStart(): boolean {
    if (this.#take(/(?:for[ \t]*)?\(\(/y)) {
      if (!this.#isBash) throw new UnknownSyntax("`((` outside Bash");
      this.#arithmetic();
    } else if (this.#take(/\(/y)) this.commands(true);
    else if (this.#isBash && this.#take(/\[\[(?=\s)/y))
      this.#wordsUpTo(/\]\](?![^\s;&|)])/y, /[ \t\n&|()]|[<>](?!\()|\\\n/y, "`[[`");
    else return Boolean(this.#take(keyword) ?? this.#take(/for[ \t]+\w+[ \t]+do(?=\s)/y));
    return true;
  }

  /** Reads a redirection, and returns whether there was one. */
  #redirection(): boolean {
    const document = this.#take(/\d*<<-?(?!<)[ \t]*/y);
    if (!document && !this.#take(/\d*(?:<<<|>>|[<>]&|<>|>\||[<>](?!\())[ \t]*/y)) return false;
    const start = this.#at;
    const target = this.#word();
    if (document) {
      const isQuoted = /["'\\]/.test(this.#text.slice(start, this.#at));
      if (!/^[\w.-]+$/.test(target.text)) throw new UnknownSyntax("`<<` without a plain name");
      this.#documents.push({ end: target.text, isQuoted, stripsTabs: document.includes("-") });
      // Bash opens a connection for such a path, so it counts as a program.
    } else if (/^\/dev\/(?:tcp|udp)\//.test(target.text)) this.#found.commands.push([target]);
    return true;
  }

  /** Reads words that are not commands, such as the elements of an array. */
  #wordsUpTo(end: RegExp, between: RegExp, construct: string): void {
    while (!this.#take(end)) {
      if (this.#take(between)) continue;
      const start = this.#at;
      this.#word();
      if (this.#at === start || this.#text[start] === "#") throw new UnknownSyntax(`this form of ${construct}`);
    }
  }

  #word(): Word {
    const parts: Word[] = [];
    for (;;) {
      const start = this.#at;
      if (this.#take(/[<>]\(/y)) this.#substitution();
      else if (parts.length === 0 && this.#take(/\w+\+?=\(/y))
        this.#wordsUpTo(/\)/y, /[ \t\n]|\\\n|#[^\n]*/y, "an array");
      else if (!/[^ \t\n;&|()<>]/.test(this.#text[start] ?? "")) return joined(parts);
      else if (this.#take(/\$'/y)) {
        // Shells disagree on whether `\'` ends it.
        if (!this.#take(/(?:[^'\\]|\\[^'])*'/y)) throw new UnknownSyntax("`\\'` inside `$'…'`");
      } else if (!this.#take(/[*?~]|\$(?=")|\[(?=[^\s\]]+\])|\{(?=[^\s}]*(?:,|\.\.))/y)) {
        parts.push(this.#quoted() ?? this.#part(/\\./sy));
        continue;
      }
      parts.push({ text: this.#text.slice(start, this.#at), isLiteral: false });
    }
  }

  #quoted(): Word | undefined {
    const single = this.#take(/'[^']*'/y);
    if (single) return { text: single.slice(1, -1), isLiteral: true };
    const quote = this.#take(/["']/y);
    if (!quote) return undefined;
    const word = this.#expansionsUpTo(quote);
    if (!this.#take(/"/y)) throw new UnknownSyntax("an unclosed quote");
    return word;
  }

  /** Reads text in which only expansions are special. */
  #expansionsUpTo(end: string | undefined): Word {
    const parts: Word[] = [];
    while (this.#at < this.#text.length && this.#text[this.#at] !== end) parts.push(this.#part(/\\[$`"\\\n]/y));
    return joined(parts);
  }

  /** Reads an escaped character, an expansion or a plain character. */
  #part(escapes: RegExp): Word {
    const start = this.#at;
    const escaped = this.#take(escapes);
    if (escaped) return { text: escaped.slice(1).replace("\n", ""), isLiteral: true };
    const inBackticks = this.#take(/`(?:[^`\\]|\\[^$`"\\])*`/y)?.slice(1, -1);
    if (inBackticks !== undefined) new Scanner(inBackticks, this.#isBash, this.#found).commands();
    else if (this.#take(/\$\(\(/y)) this.#arithmetic();
    else if (this.#take(/\$\(/y)) this.#substitution();
    else if (this.#take(/\$\{(?=[\w@*#?$!-])/y)) this.#parameter();
    else if (this.#take(/`/y)) throw new UnknownSyntax("escapes inside backticks, or an unclosed backtick");
    else if (this.#take(/\$(?:[[{]|\\\n)/y)) throw new UnknownSyntax("an unusual expansion after `$`");
    else if (!this.#take(/\$(?:\w+|[@*#?$!-])/y)) return { text: this.#text[this.#at++]!, isLiteral: true };
    return { text: this.#text.slice(start, this.#at), isLiteral: false };
  }

  /** A line break inside `$(…)` does not begin the here-documents of the command around it. */
  #substitution(): void {
    const outer = this.#documents.splice(0);
    this.commands(true);
    if (this.#documents.length > 0) throw new UnknownSyntax("a here-document without its end");
    this.#documents = outer;
  }

  /** Reads the rest of `${…}`. A single quote may or may not quote there, so it is accepted only where that is the same. */
  #parameter(): void {
    while (!this.#take(/\}/y)) {
      if (this.#take(/'[^'"`$\\{}]*'/y)) continue;
      if (this.#at >= this.#text.length || this.#take(/'|[<>]\(|@P/y)) throw new UnknownSyntax("this form of `${`");
      if (!this.#quoted()) this.#part(/\\./sy);
    }
  }

  /** Reads the rest of `((…))`. If its two parentheses close apart, as in `((a); b)`, Bash runs it as commands. */
  #arithmetic(): void {
    for (let depth = 0; depth > 0 || !this.#take(/\)\)/y); ) {
      if (this.#take(/\(/y)) depth++;
      else if (depth > 0 && this.#take(/\)/y)) depth--;
      else if (/[^)'\\]/.test(this.#text[this.#at] ?? "")) this.#quoted() ?? this.#part(/\\./sy);
      else throw new UnknownSyntax("this form of `((`");
    }
  }

  #readDocuments(): void {
    for (const { end, isQuoted, stripsTabs } of this.#documents.splice(0)) {
      let body = "";
      for (;;) {
        const line = this.#take(isQuoted ? /[^\n]*\n?/y : /(?:[^\n\\]|\\.?)*\n?/sy);
        if (!line) throw new UnknownSyntax("a here-document without its end");
        if (line.replace(stripsTabs ? /^\t+|\n$/g : /\n$/, "") === end) break;
        body += line;
      }
      if (!isQuoted) new Scanner(body, this.#isBash, this.#found).#expansionsUpTo(undefined);
    }
  }
}

const joined = (parts: readonly Word[]): Word => ({
  text: parts.map(({ text }) => text).join(""),
  isLiteral: parts.every(({ isLiteral }) => isLiteral),
});
