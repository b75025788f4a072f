/** What a report may say about a line of a service's log. The fields that the mapping never read may hold secrets. */
import { type LogLine, watchFields } from "./log-lines.ts";

const messageFields = ["msg", "message", "event", "MESSAGE", "@message", "@mt", "body", "type", "action"];
const maxMessageLength = 400;
/** Watching slows down `read`, so a field that it has ignored in this many records counts as unread. */
const maxWatches = 1000;

/** Finds the messages by which skipped lines are counted. */
export class LineMessages {
  readonly #read = new Set<string>();
  /** For each field that `read` may still read, how often it has had the chance. */
  readonly #watches = new Map(messageFields.map((name) => [name, 0]));

  /** Returns an equal line for `read`, which reveals the fields that `read` uses. */
  watch(line: LogLine): LogLine {
    if (typeof line === "string") return line;
    const names: string[] = [];
    for (const [name, count] of this.#watches) {
      if (!Object.hasOwn(line, name)) continue;
      names.push(name);
      if (count >= maxWatches || this.#read.has(name)) this.#watches.delete(name);
      else this.#watches.set(name, count + 1);
    }
    return names.length === 0 ? line : watchFields(line, names, (name) => this.#read.add(name));
  }

  /**
   * A record has the message that `read` looks at, and nothing else: even the name of a field can be data. Words with
   * digits, such as ids and times, become `*`.
   */
  messageOf(line: LogLine): string {
    const isMessage = (name: string) => this.#read.has(name) && typeof Object(line)[name] === "string";
    const field = messageFields.find(isMessage);
    const text = typeof line === "string" ? line : field ? String(line[field]) : "(JSON record)";
    const message = text.slice(0, maxMessageLength);
    if (!/\d/.test(message)) return message;
    return message
      .replace(/[^\s="'()[\]]+/g, (word) => (/\d/.test(word) ? "*" : word))
      .replace(/\*(?: +[*-](?!\w))+/g, "*");
  }
}

/** V8's messages for the usual mistakes in `read`, which quote only its code. */
const codeError =
  /^Cannot (?:read properties of|destructure property) |^[\w$.?()]+ is not (?:defined|a function|iterable)$/;

/** Removes from an error's message each word that occurs in the line, as after `JSON.parse(line.payload)`. */
export function withoutQuotes(message: string, line: string): string {
  if (codeError.test(message)) return message;
  return message
    .replace(/[\p{L}\p{N}]+/gu, (word) => ((word.length > 2 || /\d/.test(word)) && line.includes(word) ? "…" : word))
    .replace(/…(?:[^\p{L}\p{N}…]*[\p{L}]{0,2}[^\p{L}\p{N}…]*…)+/gu, "…");
}
