/** Runs the commands of `setup`, with a clock that stands still. */
import { bytesOf, textOf } from "../core/bytes.ts";
import { ServerError } from "../core/server.ts";
import type { Client } from "./client.ts";
import { nameOf, subscribing, timeoutOf } from "./commands.ts";
import { commandsIn, encode, errorsIn, valueAt, type Words, wordsOfLine } from "./resp.ts";
import { checkReply, type Translator } from "./translator.ts";

/** These leave nothing behind that a search could see. The reply to a translated HGETALL would need to be restored. */
const harmless =
  /^(?:AUTH|HELLO|HGETALL|QUIT|RESET|INFO|COMMAND|CONFIG GET|CLIENT (?:SET\w+|GETNAME|ID|INFO|LIST|TRACKING))$/;

/** A refused command gets an error as its reply. */
export function createSetupFilter(translator: Translator, now: number): (bytes: string) => string {
  const context = { now, seed: -1, protocol: "2" };
  const translate = (words: Words): Words => {
    if (nameOf(words) === "HELLO" && (words[1] === "2" || words[1] === "3")) context.protocol = words[1];
    try {
      return harmless.test(nameOf(words)) ? words : translator.translate(words, context).words;
    } catch (problem) {
      if (!(problem instanceof ServerError)) throw problem;
      return ["EVAL", "return redis.error_reply(ARGV[1])", "0", `ERR ${problem.message}`];
    }
  };
  let held = "";
  return (bytes) => {
    held += bytes;
    let [output, start] = ["", 0];
    for (const { words, end } of commandsIn(held)) {
      output += words.length > 0 ? encode(translate(words)) : held.slice(start, end);
      start = end;
    }
    held = held.slice(start);
    return output;
  };
}

/** The text has one command per line, and comments that start with `#`. */
export async function runSetupText(text: string, client: Client, translator: Translator, now: number): Promise<void> {
  let isQueuing = false;
  for (const [at, line] of text.split("\n").entries()) {
    if (/^\s*(?:#|$)/.test(line)) continue;
    try {
      const words = wordsOfLine(bytesOf(line.trim()));
      if (!words) throw new ServerError(`quotes must enclose a whole argument, as in '{"a": 1}'`);
      const name = nameOf(words);
      if (timeoutOf(words) || subscribing.has(name)) throw new ServerError(`\`${name}\` would wait for another client`);
      client.write(encode(translator.translate(words, { now, seed: -1, protocol: "2" }).words));
      await client.until((input) => valueAt(input) !== undefined);
      const reply = valueAt(client.take())!;
      checkReply(reply);
      const [error] = errorsIn(reply);
      if (error) throw new ServerError(textOf(error).trim());
      isQueuing = name === "MULTI" || reply.bytes === "+QUEUED\r\n";
    } catch (problem) {
      throw problem instanceof ServerError ? new ServerError(`${problem.message} (line ${at + 1})`) : problem;
    }
  }
  if (isQueuing) throw new ServerError("`MULTI` has no `EXEC`");
}
