/**
 * Rewrites the parts of SQL that would use the server's real clock, and finds those that the search cannot control.
 *
 * A lexer suffices, since `CURRENT_TIMESTAMP` and its relatives are reserved words. A parser would be tied to one
 * server version, and would reject the fragments from which dynamic SQL is built.
 */
import { cached } from "../../../base/support/index.ts";
import { endOfExpression, nameOf, syntaxOf, type Token, tokensOf } from "./lexer.ts";
import { joined, type Message, messagesIn, openingIn, sqlOf } from "./messages.ts";
import { redirectedSettings, shownValueOf } from "./timeouts.ts";

/** Each becomes a call of a function with the same name, so a column keeps its name. */
export const clockKeywords = {
  current_timestamp: "timestamptz",
  current_date: "date",
  current_time: "timetz",
  localtimestamp: "timestamp",
  localtime: "time",
} as const;

/** In SQL or PL/pgSQL, a statement can start after these. */
const beforeStatement = [";", "begin", "then", "else", "loop"];
/** The first argument of these functions is a query. */
const queryFunctions = ["query_to_xml", "query_to_xml_and_xmlschema", "ts_stat", "crosstab"];

const startsStatement = (tokens: readonly Token[], at: number): boolean =>
  at === 0 || beforeStatement.includes(syntaxOf(tokens[at - 1]));

/** The first word of the statement that contains a token. */
function commandAt(tokens: readonly Token[], at: number): string {
  let start = at;
  while (!startsStatement(tokens, start)) start--;
  return syntaxOf(tokens[start]);
}

/** Whether a string is code: the body of a function or DO block, or the start of dynamic SQL. */
function isCode(tokens: readonly Token[], at: number): boolean {
  if (tokens[at]!.kind !== "string") return false;
  const [third, second, first] = [3, 2, 1].map((back) => syntaxOf(tokens[at - back]));
  if (first === "(") return second === "format" && third === "execute";
  return first === "as" || first === "do" || first === "execute" || (third === "do" && second === "language");
}

/** A keyword is only a name after AS or a dot, and as the label in `select 1 current_date`. */
function isClockKeyword(tokens: readonly Token[], at: number): boolean {
  if (!Object.hasOwn(clockKeywords, syntaxOf(tokens[at]))) return false;
  const previous = tokens[at - 1];
  return previous === undefined || !["", "as", "."].includes(syntaxOf(previous));
}

/** Whether a token names a timeout in SET, RESET or SHOW. In `UPDATE t SET lock_timeout = 1`, it names a column. */
function isTimeoutSetting(tokens: readonly Token[], at: number): boolean {
  if (!redirectedSettings.includes(nameOf(tokens[at]).toLowerCase())) return false;
  const verb = at - (["local", "session"].includes(syntaxOf(tokens[at - 1])) ? 2 : 1);
  if (!["set", "reset", "show"].includes(syntaxOf(tokens[verb]))) return false;
  return startsStatement(tokens, verb) || ["alter", "create"].includes(commandAt(tokens, verb));
}

/** The value that follows the name of a setting, and the index after it. Undefined for DEFAULT, RESET, SHOW and FROM CURRENT. */
function valueAfter(tokens: readonly Token[], at: number): { readonly text: string; readonly end: number } | undefined {
  if (!["=", "to"].includes(syntaxOf(tokens[at + 1])) || syntaxOf(tokens[at + 2]) === "default") return undefined;
  const sign = ["+", "-"].includes(syntaxOf(tokens[at + 2])) ? tokens[at + 2]!.value : "";
  const end = at + (sign ? 4 : 3);
  const [value, next] = [tokens[end - 1], tokens[end]];
  const isWhole =
    syntaxOf(next) !== "," && !(value?.kind === "number" && next?.kind === "word" && next.start === value.end);
  if (!value || !isWhole || (sign && value.kind !== "number")) return { text: "", end };
  // Only in a string does a leading zero make a number octal.
  return { text: value.kind === "number" ? sign + value.value.replace(/^0+(?=\d)/, "") : value.value, end };
}

/**
 * By index, the new texts of the tokens that name a timeout or give its value. The value in a fragment may be incomplete, so
 * `setting-functions.ts` converts it.
 */
function redirectionsIn(tokens: readonly Token[], isFragment: boolean): ReadonlyMap<number, string> {
  const texts = new Map<number, string>();
  for (const at of tokens.keys()) {
    if (!isTimeoutSetting(tokens, at)) continue;
    const name = tokens[at]!.value.toLowerCase();
    const value = isFragment ? undefined : valueAfter(tokens, at);
    const shown = value && shownValueOf(name, value.text);
    if (value && !shown) continue;
    texts.set(at, ` lockstep.${name}`);
    if (value) texts.set(at + 2, "").set(value.end - 1, ` '${shown}'`);
  }
  return texts;
}

/** Whether a name is called. A definition, such as `create function app.crosstab(text)`, has types in place of arguments. */
function isCall(tokens: readonly Token[], at: number): boolean {
  const before = syntaxOf(tokens[at - (syntaxOf(tokens[at - 1]) === "." ? 3 : 1)]);
  const isDefined = ["function", "exists", "table", "into", "view", "with", "on", "references"].includes(before);
  return syntaxOf(tokens[at + 1]) === "(" && !isDefined;
}

const startsBlock = (tokens: readonly Token[]): boolean => ["begin", "declare", "<", "#"].includes(syntaxOf(tokens[0]));

/** If the expression that starts at a token computes SQL, which `dynamic-sql.ts` must see, returns the index after it. */
function endOfDynamicSql(tokens: readonly Token[], at: number, isPlpgsql: boolean): number | undefined {
  const [token, previous] = [tokens[at]!, syntaxOf(tokens[at - 1])];
  if (nameOf(token) === "lockstep" || (token.kind === "symbol" && token.value !== "(")) return undefined;
  if (previous === "execute" && isPlpgsql) {
    if (![...beforeStatement, "query", "in", "for"].includes(syntaxOf(tokens[at - 2]))) return undefined;
    const end = endOfExpression(tokens, at, ["into", "using", "loop"]);
    return end === at + 1 && token.kind === "string" ? undefined : end;
  }
  const called = previous === "(" ? nameOf(tokens[at - 2]) : "";
  return queryFunctions.includes(called) && isCall(tokens, at - 2) ? endOfExpression(tokens, at, [","]) : undefined;
}

/**
 * Rewrites the clock keywords and the timeouts, also in function bodies. The result keeps the line numbers. A `fragment`
 * of dynamic SQL keeps its keywords until the server has the whole text, as in `'select current_timestamp' || '(3)'`.
 */
export function withVirtualClock(sql: string, kind: "request" | "body" | "fragment" = "request"): string {
  const tokens = tokensOf(sql);
  const isPlpgsql = kind !== "request" && startsBlock(tokens);
  const redirections = redirectionsIn(tokens, kind === "fragment");
  const filterEnds: number[] = [];
  const parts = tokens.map(({ value, start, end }, at) => {
    let text = redirections.get(at) ?? sql.slice(start, end);
    const filterEnd = endOfDynamicSql(tokens, at, isPlpgsql);
    const innerKind = filterEnd || filterEnds.length > 0 ? "fragment" : "body";
    if (isCode(tokens, at)) text = requoted(text, value, withVirtualClock(value, innerKind));
    else if (kind !== "fragment" && isClockKeyword(tokens, at))
      text = `pg_catalog."${value}"${syntaxOf(tokens[at + 1]) === "(" ? "" : "()"}`;
    if (filterEnd && filterEnd > at) {
      // An expression of PL/pgSQL is a query without its SELECT, as in `execute string_agg(sql, ';') from steps`.
      const select = endOfExpression(tokens, at, ["from", "where"]) < filterEnd ? "select " : "";
      text = ` lockstep.dynamic_sql((${select}${text}`;
      filterEnds.push(filterEnd);
    }
    for (; filterEnds.at(-1) === at + 1; filterEnds.pop()) text += ")::text)";
    return sql.slice(tokens[at - 1]?.end ?? 0, start) + text;
  });
  return parts.join("") + sql.slice(tokens.at(-1)?.end ?? 0);
}

/** Gives the string `text`, which holds `value`, a new value. */
function requoted(text: string, value: string, changed: string): string {
  if (changed === value) return text;
  if (!text.startsWith("$")) return `'${changed.replaceAll("'", "''")}'`;
  const tag = text.slice(0, text.indexOf("$", 1) + 1);
  return tag + changed + tag;
}

/** `sql`, and the code within its strings. */
export const codeTextsIn = (sql: string): string[] => [
  sql,
  ...tokensOf(sql).flatMap(({ value }, at, tokens) => (isCode(tokens, at) ? codeTextsIn(value) : [])),
];

/** Calls `find` for each token, also within code in strings, and returns its results. */
function findAll<Found>(sql: string, find: (tokens: readonly Token[], at: number) => Found | undefined): Found[] {
  return tokensOf(sql).flatMap(({ value }, at, tokens) =>
    isCode(tokens, at) ? findAll(value, find) : (find(tokens, at) ?? []),
  );
}

/** The first keyword that would read the real clock, in SQL that `withVirtualClock` has not seen. */
export const clockKeywordIn = (sql: string): string | undefined =>
  findAll(sql, (tokens, at) => (isClockKeyword(tokens, at) ? tokens[at]!.value.toUpperCase() : undefined))[0];

/** The first timeout that has not been redirected. */
export const realTimeoutIn = (sql: string): string | undefined =>
  findAll(sql, (tokens, at) => (isTimeoutSetting(tokens, at) ? tokens[at]!.value.toLowerCase() : undefined))[0];

/** Whether SQL that `withVirtualClock` has not seen computes further SQL, which nothing would then check. */
export const computesSql = (sql: string): boolean =>
  codeTextsIn(sql)
    .map(tokensOf)
    .some((tokens) => tokens.some((_, at) => endOfDynamicSql(tokens, at, startsBlock(tokens)) !== undefined));

/** Whether `sql` has a PREPARE or DECLARE, whose query a later request may run. */
export const storesSql = (sql: string): boolean =>
  tokensOf(sql).some(
    (token, at, tokens) => ["prepare", "declare"].includes(syntaxOf(token)) && startsStatement(tokens, at),
  );

/** The channels of the NOTIFY statements in `sql`, and perhaps a few other names. */
export const channelsIn = (sql: string): string[] =>
  findAll(sql, (tokens, at) => {
    const isWhole = at + 2 === tokens.length || [",", ";", ")"].includes(syntaxOf(tokens[at + 2]));
    return (syntaxOf(tokens[at]) === "notify" && isWhole && nameOf(tokens[at + 1])) || undefined;
  });

/** The timeouts that the SET and RESET statements in `sql` choose, in order. RESET and DEFAULT have no value. */
export const timeoutsSetBy = (sql: string): { name: string; value: string | undefined; isLocal: boolean }[] =>
  findAll(sql, (tokens, at) => {
    const previous = syntaxOf(tokens[at - 1]);
    return isTimeoutSetting(tokens, at) && (previous === "reset" || ["=", "to"].includes(syntaxOf(tokens[at + 1])))
      ? { name: tokens[at]!.value.toLowerCase(), value: valueAfter(tokens, at)?.text, isLocal: previous === "local" }
      : undefined;
  });

/**
 * The canonical spelling of code, in which patterns can be matched. It is in lower case, and has no comments. Strings that
 * are data are empty, names have no quotes, and a space separates only what would otherwise be one token.
 */
export function codeOf(sql: string): string {
  const texts = tokensOf(sql).map(({ kind, value }, at, tokens) => {
    const gap = at > 0 && kind !== "symbol" && tokens[at - 1]!.kind !== "symbol" ? " " : "";
    if (kind === "string") return gap + (isCode(tokens, at) ? `;${codeOf(value)};` : "''");
    return gap + (kind === "name" ? value.replace(/\W/g, "_") : value);
  });
  return texts.join("").toLowerCase();
}

export const refusalText = (feature: string, advice: string): string =>
  `the search cannot control ${feature}; ${advice}`;

export const realTimeoutRefusal = (name: string): string =>
  refusalText(`\`${name}\` in this spelling`, `write \`SET ${name} = '5s'\`, or use \`set_config\``);

export const allSettingsRefusals = {
  show: refusalText("`SHOW ALL`", "read `pg_settings`"),
  call: refusalText("`pg_show_all_settings()`", "read `pg_settings`"),
};

const serverObjects = ["database", "role", "user", "group", "system", "tablespace", "subscription"];

/** The statistics that describe the private server's real work. `statistics.ts` makes the others repeatable. */
const serverStatistics =
  /^pg_stat_(?:database(?:_conflicts)?|bgwriter|checkpointer|archiver|wal|io|slru|ssl|gssapi|recovery_prefetch|statements(?:_info)?|file|get_\w+)$/;

/** The first feature in `sql` that the search cannot control, as a message. */
export const refusalOf = (sql: string): string | undefined => findAll(sql, refusalAt)[0];

/**
 * A direct call, such as `date_in('today')`, bypasses the input function of `dynamic-sql.ts`. An application's own function
 * of that name is distinguished by its schema or by its number of arguments.
 */
function callsTimeInput(tokens: readonly Token[], at: number): boolean {
  const name = nameOf(tokens[at]);
  if (!Object.values(clockKeywords).some((type) => name === `${type}_in`) || !isCall(tokens, at)) return false;
  if (syntaxOf(tokens[at - 1]) === "." && nameOf(tokens[at - 2]) !== "pg_catalog") return false;
  let count = 0;
  for (let end = at + 1; count === 0 || syntaxOf(tokens[end]) === ","; count++)
    end = endOfExpression(tokens, end + 1, [","]);
  return count === (name === "date_in" ? 1 : 3);
}

function refusalAt(tokens: readonly Token[], at: number): string | undefined {
  const [previous, first, second] = [syntaxOf(tokens[at - 1]), syntaxOf(tokens[at]), syntaxOf(tokens[at + 1])];
  const isCommand = at === 0 || previous === ";";
  // In PL/pgSQL, `copy` may be a variable, whose declaration or assignment has neither FROM nor TO.
  if (
    isCommand &&
    first === "copy" &&
    ["from", "to"].includes(syntaxOf(tokens[endOfExpression(tokens, at, ["from", "to", "="])]))
  )
    return refusalText("`COPY`", "use INSERT and SELECT, or load the data in `setup`");
  if (isCommand && first === "prepare" && second === "transaction" && tokens[at + 2]?.kind === "string")
    return refusalText("`PREPARE TRANSACTION`", "use an ordinary COMMIT");
  if (startsStatement(tokens, at) && ["create", "alter", "drop"].includes(first) && serverObjects.includes(second))
    return refusalText(`\`${first} ${second}\``.toUpperCase(), "do that in `setup`");
  if (startsStatement(tokens, at) && first === "show" && nameOf(tokens[at + 1]).toLowerCase() === "all")
    return allSettingsRefusals.show;
  if (previous === "as") return undefined;
  if (first === "tablesample" && previous !== "." && syntaxOf(tokens[at + 2]) === "(")
    return syntaxOf(tokens[endOfExpression(tokens, at + 3, []) + 1]) === "repeatable"
      ? undefined
      : refusalText("`TABLESAMPLE`", "add REPEATABLE, or use ORDER BY random()");
  const name = nameOf(tokens[at]);
  if (callsTimeInput(tokens, at)) return refusalText(`\`${name}()\``, "use a cast");
  if (name === "pg_show_all_settings") return allSettingsRefusals.call;
  return serverStatistics.test(name)
    ? refusalText(`\`${name}\``, "leave monitoring out of the explored code")
    : undefined;
}

/** A search sends the same few statements again and again. */
const rewritten = new Map<string, string>();
const maxRewritten = 1000;

export function rewriteMessage(given: Message): Message {
  const sql = sqlOf(given);
  if (sql === undefined) return given;
  const start = given.type === "P" ? given.body.indexOf("\0") + 1 : 0;
  if (rewritten.size > maxRewritten) rewritten.clear();
  const changed = cached(rewritten, sql, () => withVirtualClock(sql));
  return { ...given, body: given.body.slice(0, start) + changed + given.body.slice(start + sql.length) };
}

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
