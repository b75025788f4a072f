/** Rewrites commands so that they follow the virtual clock and the seed. It also stands in for the script cache. */
import { hash } from "node:crypto";
import { ServerError } from "../core/server.ts";
import { isAllowed, nameOf, needsPrelude, refusalOf } from "./commands.ts";
import { preludeFor, refusalPattern } from "./prelude.ts";
import { errorsIn, type Value, type Words } from "./resp.ts";

export interface Context {
  readonly now: number;
  readonly seed: number;
  readonly protocol: string;
  /** See `ServerRequest`. */
  readonly hasWholeScans?: boolean | undefined;
}

export interface Translation {
  readonly words: Words;
  /** Turns the reply to `words` into that of the original command. */
  readonly restore?: (reply: Value) => string;
}

const shaOf = (bytes: string): string => hash("sha1", Buffer.from(bytes, "latin1"));
const randomPattern = /\b(?:random|randomkey|spop|[sz]randmember|hrandfield)\b/i;

/** Throws if the prelude has refused something. */
export function checkReply(reply: Value): void {
  const [, what] = refusalPattern.exec(errorsIn(reply).join()) ?? [];
  if (what) throw new ServerError(refusalOf(what));
}

export class Translator {
  /** The scripts that clients have loaded, by their hashes. */
  scripts = new Map<string, string>();
  /** The number of commands that may have drawn random values. */
  draws = 0;
  readonly #arities = new Map<string, number>();
  readonly #prelude: string;

  /** `table` is the reply to COMMAND. */
  constructor(table: Value) {
    for (const command of table.items!) {
      const subcommands = command.items![9]!.items!;
      const isContainer = nameOf([command.items![0]!.text!, ""]).includes(" ");
      for (const { items } of isContainer ? subcommands : [command])
        this.#arities.set(nameOf(items![0]!.text!.split("|")), Number(items![1]!.text));
    }
    this.#prelude = preludeFor([...this.#arities.keys()].filter((name) => !isAllowed(name)).sort());
  }

  /** Whether the server knows the command and accepts its number of arguments. */
  isValid(words: Words): boolean {
    const arity = this.#arities.get(nameOf(words));
    return arity !== undefined && (arity < 0 ? words.length >= -arity : words.length === arity);
  }

  /** Throws if the command is refused. */
  check(words: Words): void {
    if (this.isValid(words) && !isAllowed(nameOf(words))) throw new ServerError(refusalOf(nameOf(words)));
  }

  translate(words: Words, context: Context): Translation {
    this.check(words);
    if (!this.isValid(words)) return { words };
    const name = nameOf(words);
    if (name.startsWith("EVAL")) return this.#evaluate(name, words, context);
    if (name === "SCRIPT LOAD") return { words, restore: this.#load(words[2]!) };
    if (name === "SCRIPT FLUSH" && /^(?:a?sync)?$/i.test(words.slice(2).join())) this.scripts.clear();
    if (name === "SCRIPT EXISTS")
      return { words: ["EVAL", `return {${words.slice(2).map((sha) => +this.scripts.has(sha.toLowerCase()))}}`, "0"] };
    if (!needsPrelude(words)) return { words };
    // In Lua, RESP3 would lose the order of a set or a map, and all that follows a null in a list. These two need its pairs.
    const protocol = /^(?:HRANDFIELD|ZRANDMEMBER)$/.test(name) ? context.protocol : "2";
    const isFlattened = /^(?:SMEMBERS|SINTER|SUNION|SDIFF|SPOP|HGETALL)$/.test(name) && context.protocol === "3";
    const header = (_: string, count: string) => (name === "HGETALL" ? `%${Number(count) / 2}` : `~${count}`);
    const script = `${this.#prelude} redis.setresp(${protocol}) return redis.pcall(redis.spread(ARGV))`;
    return {
      words: ["EVAL", script, "0", ...words, ...this.#preludeArguments([name], context)],
      restore: ({ bytes }) => (isFlattened ? bytes.replace(/^\*(\d+)/, header) : bytes),
    };
  }

  #evaluate(name: string, words: Words, context: Context): Translation {
    const rest = words.slice(2);
    if (!/^\d+$/.test(rest[0]!) || Number(rest[0]) >= rest.length) return { words };
    const script = name.includes("SHA") ? this.scripts.get(words[1]!.toLowerCase()) : words[1];
    if (script === undefined) return { words: words.with(1, "0".repeat(40)) };
    const whole = script.replace(/^(?:#![^\n]*\n)?/, (flags) => flags + this.#prelude);
    const confirm = this.#load(script);
    return {
      words: [name.replace("SHA", ""), whole, ...rest, ...this.#preludeArguments([script, ...rest], context)],
      restore: (reply) => (reply.type === "-" ? confirm(reply).replace(shaOf(whole), shaOf(script)) : reply.bytes),
    };
  }

  /** The result takes the reply, and forgets a script that has not compiled. */
  #load(script: string): (reply: Value) => string {
    const sha = shaOf(script);
    this.scripts.set(sha, script);
    return ({ bytes }) => {
      if (/^-ERR (?:Error compiling|.* shebang)/.test(bytes)) this.scripts.delete(sha);
      return bytes;
    };
  }

  /** Only code that names a source of random values gets a new seed, because each draw makes a new state. */
  #preludeArguments(code: Words, { now, seed, hasWholeScans }: Context): Words {
    const isRandom = code.some((text) => randomPattern.test(text));
    const draw = isRandom ? `0x${shaOf(`${seed} ${this.draws++}`).slice(0, 7)}` : "0";
    return [hasWholeScans ? "whole" : "pages", String(Math.floor(now)), draw];
  }
}
