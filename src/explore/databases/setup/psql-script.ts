/** Finds the effects of the backslash commands in a script for psql. A command that is not listed here is unknown. */
import { dirname, resolve } from "node:path";
import { addressesOf, type ClientEffect, connectionSettings } from "./client-effects.ts";
import { textAt } from "./environment.ts";

/** A dump may be large. */
const maxScriptBytes = 2 ** 28;

/** These neither connect nor start a program, whatever their arguments are. */
const harmlessCommand =
  /^(?:[alqtx]|conninfo|d[a-zA-Z+]*|q?echo|elif|else|encoding|endif|gexec|gset|if|pset|quit|(?:un)?restrict|(?:un)?set|timing|warn)$/;
/** A comment, the start of a quoted text, a word, the end of a statement, or a backslash command. */
const sqlToken =
  /--[^\r]*|\/\*|[eE]?'|"|\$(?:[a-zA-Z_\x80-\uffff][\w\x80-\uffff]*)?\$|[a-zA-Z_\x80-\uffff][\w$\x80-\uffff]*|[;\\]/g;
const copyWithData = /^\s*copy\b.*\bfrom\s+stdin\b/is;

export class PsqlScript {
  readonly #env: NodeJS.ProcessEnv;
  readonly #cwd: string;
  /** This script's file, and then the files that include it. */
  readonly #files: readonly string[];
  /** The tokens that began the current quoted text or comment. Only comments nest. */
  readonly #open: string[] = [];
  /** The words of the current statement. Unless it is a `COPY`, only the first. */
  #statement = "";
  /** Whether the next line is data of `COPY`. */
  #isInData = false;

  constructor(env: NodeJS.ProcessEnv, cwd: string, files: readonly string[] = []) {
    this.#env = env;
    this.#cwd = cwd;
    this.#files = files;
  }

  /** Continues the script with whole lines. */
  *read(lines: string): Generator<ClientEffect> {
    for (const [line] of lines.matchAll(/[^\n]+/g)) {
      if (this.#isInData) this.#isInData = !/^\\\.\r?$/.test(line);
      else yield* this.#line(line);
    }
  }

  *include(file: string): Generator<ClientEffect> {
    if (this.#files.includes(file)) return;
    const text = textAt(file, maxScriptBytes);
    if (text === undefined) yield { unknown: `${file}, which is not a text file of up to 256 MB` };
    else yield* new PsqlScript(this.#env, this.#cwd, [file, ...this.#files]).read(text);
  }

  *#line(line: string): Generator<ClientEffect> {
    // That setting changes where a string ends.
    if (/^\s*set\s+standard_conforming_strings\b(?!.*\bon\b)/i.test(line))
      yield { unknown: "standard_conforming_strings turned off" };
    for (let at = 0; ; ) {
      const open = this.#open.at(-1);
      const pattern = open ? tokensInside(open) : sqlToken;
      pattern.lastIndex = at;
      const token = pattern.exec(line)?.[0];
      at = pattern.lastIndex;
      if (token === undefined) return;
      if (token.startsWith("--")) continue;
      if (token === "/*") this.#open.push(token);
      else if (open) {
        if (token === "*/" || token === open.replace(/^e/i, "")) this.#open.pop();
      } else if (token === "\\") return yield* this.#command(line.slice(at).trimEnd());
      else if (token === ";") this.#endStatement();
      else if (/^\$|["']$/.test(token)) this.#open.push(token);
      else if (/^(?:copy |$)/i.test(this.#statement)) this.#statement += `${token} `;
    }
  }

  #endStatement(): void {
    this.#isInData ||= copyWithData.test(this.#statement);
    this.#statement = "";
  }

  /** `text` is the rest of the line after the backslash. */
  *#command(text: string): Generator<ClientEffect> {
    const [, name = "", rest = ""] = /^([^\s\\]*)\s*(.*)/s.exec(text)!;
    const unknown = { unknown: `this use of \`\\${name}\`` };
    if (/^g/.test(name)) this.#endStatement();
    if (name === "!" && rest) yield { shellText: rest };
    else if (name === "copy") {
      this.#isInData = copyWithData.test(text);
      for (const [, program] of rest.matchAll(/\bprogram\s*'((?:[^']|'')*)'/gi))
        yield { shellText: program!.replaceAll("''", "'") };
    } else if (harmlessCommand.test(name)) {
      // A backslash begins another command. So does one in the value of a variable, where that is used.
      const parts = rest.match(/'(?:[^'\\]|\\.)*'|"[^"]*"|`[^`:]*`|[`\\]/g) ?? [];
      for (const part of parts) {
        if (part.length === 1 || (name === "set" && /^['"].*\\(?![nrt'])/.test(part))) yield unknown;
        else if (part.startsWith("`")) yield { shellText: part.slice(1, -1) };
      }
    } else {
      const words = literalWords(rest.replace(/;+$/, ""));
      if (!words) yield unknown;
      else if (/^c(?:onnect)?$/.test(name)) yield* this.#connect(words.filter((one) => !/^-reuse-previous=/.test(one)));
      else if (/^(?:i|include)$/.test(name)) yield* this.include(resolve(this.#cwd, words[0] ?? ""));
      else if (/^(?:ir|include_relative)$/.test(name))
        yield* this.include(resolve(this.#files[0] ? dirname(this.#files[0]) : this.#cwd, words[0] ?? ""));
      else if (!/^(?:gx?|o|out)$/.test(name) || rest.includes("|")) yield unknown;
    }
  }

  /** `\connect` takes a connection string, or `DATABASE USER HOST PORT`, in which `-` keeps the current value. */
  #connect([database = "", , host = "-", port = "-"]: readonly string[]): readonly ClientEffect[] {
    const settings = [...connectionSettings(database)];
    if (host !== "-") settings.push(["host", host]);
    if (port !== "-") settings.push(["port", port]);
    return settings.length > 0 ? addressesOf(settings, "127.0.0.1", this.#env.PGPORT) : [];
  }
}

/** What may end the text that `open` began, and the escapes that do not. */
function tokensInside(open: string): RegExp {
  if (open === "/*") return /\/\*|\*\//g;
  return /^e/i.test(open) ? /\\.|''|'/gs : new RegExp(open.replaceAll("$", "\\$"), "g");
}

/** The arguments of a command. Undefined if one has a variable such as `:file`, an escape or a backtick. */
function literalWords(text: string): readonly string[] | undefined {
  const word = /(?:'([^'\\]*)'|"([^"]*)"|(postgres(?:ql)?:\/\/[^\s'"`\\]*|[^\s'"`\\:]+))(?:\s+|$)/gy;
  const matches = [...text.matchAll(word)];
  if (matches.map(([whole]) => whole).join("") !== text) return undefined;
  return matches.map(([, single, double, plain]) => single ?? double ?? plain!);
}
