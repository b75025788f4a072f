/** Rewrites the parts of SQL that would use the server's real clock, and finds those that the search cannot control. */
import { joined, type Message, messagesIn, openingIn, sqlOf } from "./messages.ts";

/** The server's timeouts. Each is redirected to a setting `lockstep.NAME`, which follows the virtual clock. */
export const timeoutNames = [
  "statement_timeout",
  "lock_timeout",
  "idle_in_transaction_session_timeout",
  "transaction_timeout",
  "idle_session_timeout",
] as const;

/** Each becomes a call of a function with the same name, so a column keeps its name. */
export const clockKeywords = {
  current_timestamp: "timestamptz",
  current_date: "date",
  current_time: "timetz",
  localtimestamp: "timestamp",
  localtime: "time",
} as const;

/** Comments, strings, quoted names, words, and single characters. */
const token =
  /--.*|\/\*[\s\S]*?\*\/|e'(?:[^'\\]|\\[\s\S]|'')*'|(?:'[^']*')+|(?:"[^"]*")+|(\$(?:[a-z_]\w*)?\$)[\s\S]*?\1|[\w\x80-\xff][\w$\x80-\xff]*|::|\S/gi;
const isComment = (text: string): boolean => /^(?:--|\/\*)/.test(text);
/** A string after these words is code: the body of a function, or dynamic SQL. */
const beforeCode = / (?:as|do|plpgsql|execute|execute format \()$/;
const beforeSetting =
  / (?:(?:;|begin|then|else) (?:set|reset|show)|set (?:local|session)|(?:set_config|current_setting) \()$/;
const realTimeouts = new RegExp(String.raw`\b(?:${timeoutNames.join("|")}|deadlock_timeout)\b`, "gi");
const redirected = (text: string): string => text.replace(realTimeouts, "lockstep.$&");

/** Replaces each token, also within code in strings. `before` has the last few tokens in lower case. */
function mapTokens(
  sql: string,
  change: (text: string, before: string, after: string, command: string) => string,
): string {
  let [before, command] = [" ;", ""];
  return sql.replace(token, (text: string, tag: string | undefined, at: number) => {
    if (isComment(text)) return change(text, "", "", command);
    if (before.endsWith(" ;")) command = text.toLowerCase();
    const quote = tag ?? (text.length > 1 && text.startsWith("'") ? "'" : undefined);
    let result: string;
    if (quote === undefined || !beforeCode.test(before))
      result = change(text, before, sql.slice(at + text.length, at + text.length + 20), command);
    else if (tag) result = tag + mapTokens(text.slice(tag.length, -tag.length), change) + tag;
    else result = `'${mapTokens(text.slice(1, -1).replaceAll("''", "'"), change).replaceAll("'", "''")}'`;
    before = `${before} ${text.slice(0, 20).toLowerCase()}`.slice(-40);
    return result;
  });
}

export function withVirtualClock(sql: string): string {
  if (!/current_(?:date|time)|localtime|_timeout/i.test(sql)) return sql;
  return mapTokens(sql, (text, before, after, command) => {
    const word = text.toLowerCase();
    if (Object.hasOwn(clockKeywords, word) && !/ (?:as|\.)$/.test(before))
      return `pg_catalog."${word}"${/^\s*\(/.test(after) ? "" : "()"}`;
    const isSetting = beforeSetting.test(before) || (/^(?:alter|create)$/.test(command) && / (?:re)?set$/.test(before));
    return isSetting && !word.includes(".") ? redirected(text) : text;
  });
}

/** The code in lower case with single spaces, without comments, and without strings that are data. */
export const codeOf = (sql: string): string =>
  mapTokens(sql, (text) =>
    isComment(text)
      ? " "
      : /^(?:e?'|\$\D)/i.test(text) && !/^'(?:now(?:\(\))?|today|tomorrow|yesterday)'$/i.test(text)
        ? "''"
        : text,
  )
    .replace(/\s+/g, " ")
    .toLowerCase();

const inSetup = "do that in `setup`";
/** The first group of each pattern names the feature. */
const unsupported: readonly (readonly [RegExp, advice: string])[] = [
  [/(?:^|;) ?(copy)\b/, "use INSERT and SELECT, or load the data in `setup`"],
  [/(?:^|;) ?(prepare transaction)\b/, "use an ordinary COMMIT"],
  [/(?:^|;) ?((?:create|alter|drop) (?:database|role|user|group|system|tablespace|subscription))\b/, inSetup],
  [/\b(tablesample)\b(?!.*\brepeatable\b)/, "add REPEATABLE, or use ORDER BY random()"],
  [/\b(pg_stat_\w+|pg_locks)\b/, "leave monitoring out of the explored code"],
  [
    /('now\(\)'|'\w+'(?= ?(?:::|as) ?(?:time|date))|(?<=\b(?:timestamp(?:tz)?|time zone|date) )'\w+')/,
    "use now() or CURRENT_DATE",
  ],
];

export const refusalText = (feature: string, advice: string): string =>
  `the search cannot control ${feature}; ${advice}`;

/** `code` is a result of `codeOf`. */
export function refusalOf(code: string): string | undefined {
  for (const [pattern, advice] of unsupported) {
    const feature = pattern.exec(code)?.[1];
    if (feature) return refusalText(`\`${/^[a-z ]+$/.test(feature) ? feature.toUpperCase() : feature}\``, advice);
  }
  return undefined;
}

export function rewriteMessage(given: Message): Message {
  const sql = sqlOf(given);
  if (sql === undefined) return given;
  const start = given.type === "P" ? given.body.indexOf("\0") + 1 : 0;
  return { ...given, body: given.body.slice(0, start) + withVirtualClock(sql) + given.body.slice(start + sql.length) };
}

/** Redirects the timeouts among the parameters with which a session starts. */
export const rewriteSettings = redirected;

/** Rewrites the SQL of `setup`, so that the defaults, views and functions that it creates use the virtual clock. */
export function createSetupFilter(): (bytes: string) => string {
  let [pending, hasStarted] = ["", false];
  return (bytes) => {
    pending += bytes;
    const opening = hasStarted ? undefined : openingIn(pending);
    const head = pending.slice(0, opening?.length ?? 0);
    hasStarted ||= opening?.kind === "start";
    const messages = hasStarted ? messagesIn(pending.slice(head.length)) : [];
    pending = pending.slice(head.length + (messages.at(-1)?.end ?? 0));
    return head + joined(messages.map(rewriteMessage));
  };
}
