/** The wording of SQL statements and Redis commands in a trace. */
import type { TraceEvent, TraceStatement } from "../../../explore/index.ts";
import { crop, displayWidth } from "../text/width.ts";

const maxStatementWidth = 200;
const maxReferenceWidth = 40;
/** Such as `Order.id AS Order_id`. */
const generatedAlias = /\b(\w+)\.(\w+) AS \1[_.]\2\b/gi;
const longColumnList = /\b((?:select|returning) [\w.]+)(?:, ?[\w.:]+){3,}(?= from\b|;?$)/gi;

/** Shortens a value. */
type Shorten = (value: string) => string;

/** Removes the quotes, qualifiers and long lists of columns that generated SQL has. `--json` has the full text. */
function compact(sql: string): string {
  const outsideStrings = (text: string, pattern: RegExp, replacement: string) =>
    text.replace(/'[^']*'|[^']+/g, (part) => (part.startsWith("'") ? part : part.replace(pattern, replacement)));
  if (!/^(?:select|insert|update|delete|with)\b/i.test(sql)) return sql;
  let text = outsideStrings(sql, /"public"\.|"(\w+)"/g, "$1");
  if (text.length > maxStatementWidth / 2) text = outsideStrings(text, generatedAlias, "$1.$2");
  if (text.length > maxStatementWidth / 2) text = outsideStrings(text, longColumnList, "$1, …");
  return text;
}

/** Replaces whole words with an ellipsis. Up to `endWidth` columns of the end stay, since a condition or a lock is there. */
function abridged(text: string, width: number, endWidth: number): string {
  if (displayWidth(text) <= width) return crop(text, width);
  const words = text.split(" ");
  const take = (from: readonly string[], room: number) => {
    let used = -1;
    const beyond = from.findIndex((word) => {
      used += displayWidth(word) + 1;
      return used > room;
    });
    return from.slice(0, beyond);
  };
  const end = take(words.toReversed(), endWidth).reverse();
  const start = take(words, width - displayWidth(["", "…", ...end].join(" ")));
  return crop(start.length > 0 ? [...start, "…", ...end].join(" ") : text, width);
}

/** Puts each parameter in the place of its `$n`. */
export function statementText(
  { text, parameters }: TraceStatement,
  shorten: Shorten,
  width = maxStatementWidth,
): string {
  const unused = new Set(parameters.keys());
  const filled = compact(text).replace(/'[^']*'|\$(\d+)/g, (whole, number: string | undefined) => {
    const at = Number(number) - 1;
    unused.delete(at);
    return at in parameters ? shorten(parameters[at]!) : whole;
  });
  const whole = [filled, ...Array.from(unused, (at) => shorten(parameters[at]!))].join(" ");
  return abridged(whole, width, width > maxReferenceWidth ? width / 2 : 0);
}

export function connectionText({
  store,
  number,
  status,
  handshake,
}: Extract<TraceEvent, { kind: "connection" }>): string {
  if (handshake)
    return `reaches ${store}, which ${handshake === "closed" ? "stops before it answers the handshake" : `is ${handshake} (57P03)`}`;
  const loss = `loses ${number > 1 ? `connection ${number}` : "its connection"} to ${store}`;
  return {
    accepted: `connects to ${store}`,
    recovered: `connects to ${store}, which is up again`,
    refused: `cannot connect to ${store}`,
    ended: loss,
    cut: `${loss}, and an answer with it`,
  }[status];
}

export interface StatementRow {
  readonly who: string;
  readonly what: string;
  /** The answer, or what the statement waits for. */
  readonly results: readonly string[];
}

/** Undefined unless the event is about a statement. `namesServer` is set if the trace has several servers. */
export function statementRow(event: TraceEvent, namesServer: boolean, shorten: Shorten): StatementRow | undefined {
  if (!("call" in event) || !event.call.statement) return undefined;
  const { statement, to, method } = event.call;
  const row = (what: string, ...results: string[]) => ({
    who: statement.session,
    what: namesServer ? `${to}: ${what}` : what,
    results: results.filter(Boolean),
  });
  const brief = statementText(statement, shorten, maxReferenceWidth);
  if (event.kind === "fail") {
    const how = event.isClosed ? "closed by the peer" : "";
    if (event.isInHandshake) return row("connects, and gets no answer to its handshake", how);
    if (method !== "send") return row("loses its connection", how);
    const when = event.isTruncated ? "within the answer to" : event.hasArrived ? "and the answer to" : "during";
    return row(`loses its connection ${when} ${brief}`, how);
  }
  if (event.kind !== "arrive") return row(method === "send" ? `gets the answer to ${brief}` : "gets a message");
  const { text, isError, isBlocked, isResumed, isPaused, waitsFor } = event.result!;
  if (method === "receive") return row("is sent a message", shorten(text));
  if (method !== "send") return row("the server ends its session", "open work is discarded");
  const what = isResumed ? `resumes ${brief}` : statementText(statement, shorten);
  const waiting = waitsFor.length > 0 ? `waits for ${waitsFor.join(" and ")}` : "waits";
  const answer = isError ? `error: ${crop(text, maxStatementWidth)}` : text && `returns ${shorten(text)}`;
  return row(
    event.isAbandoned ? `${what} (abandoned)` : what,
    isPaused ? crop(text, maxStatementWidth) : isBlocked ? waiting : answer,
  );
}
