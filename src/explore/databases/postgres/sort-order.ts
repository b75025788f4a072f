/**
 * Finds the statements that could give another result in production: because rows tie in an ORDER BY, or because text
 * compares differently in another collation. The search sees one order only, so the verdict names them.
 */
import type { ServerOmission } from "../core/server.ts";
import { endOfExpression, nameOf, syntaxOf, type Token, tokensOf } from "./lexer.ts";

export interface SortedTable {
  /** The names of all columns, of those with the database's collation, and of those in each unique index. */
  readonly columnNames: readonly string[];
  readonly textColumns: readonly string[];
  readonly uniqueKeys: readonly (readonly string[])[];
}

/** How a statement depends on the order of a table's rows. */
export interface Sort<Table> {
  readonly table: Table;
  /** Rows that agree in these columns tie. Undefined if ties do not matter. */
  readonly keys?: readonly string[];
  /** The columns whose values are ordered, and a string or parameter with which they are compared. */
  readonly ordered: readonly string[];
  readonly operand?: Token | undefined;
}

/** A table in a FROM clause, with its alias or else its name. */
interface Source<Table> {
  readonly table: Table;
  readonly alias: string;
}

type TablesNamed<Table> = (name: string) => Table[];

const afterKey = [",", "limit", "offset", "fetch", "for", "on", "returning", "into", "loop", "rows", "range", "groups"];
const modifiers = ["asc", "desc", "nulls"];
const afterTable = ["join", "inner", "left", "right", "full", "cross", "natural", "on", "using", "where", "order"];

/** The tokens of each key of an ORDER BY. */
function keysAt(tokens: readonly Token[], start: number): (readonly Token[])[] {
  const end = endOfExpression(tokens, start, afterKey);
  const key = tokens.slice(start, endOfExpression(tokens, start, [...afterKey, ...modifiers]));
  return [key, ...(syntaxOf(tokens[end]) === "," ? keysAt(tokens, end + 1) : [])];
}

const isColumn = (key: readonly Token[]): boolean =>
  key.every((token, at) => (at % 2 === 0 ? nameOf(token) !== "" : syntaxOf(token) === "."));

/** The table's name or alias before a column, or else the empty string. */
const qualifierAt = (tokens: readonly Token[], at: number): string =>
  syntaxOf(tokens[at - 1]) === "." ? nameOf(tokens[at - 2]) : "";

/** The tokens before and after a column and its qualifiers. */
function neighboursAt(tokens: readonly Token[], at: number): readonly [before: number, after: number] {
  return qualifierAt(tokens, at) ? [neighboursAt(tokens, at - 2)[0], at + 1] : [at - 1, at + 1];
}

/** The tables that the query before the token `end` joins. Empty if it merges their rows again. */
function sourcesBefore<Table>(tokens: readonly Token[], end: number, tablesNamed: TablesNamed<Table>): Source<Table>[] {
  const sources: Source<Table>[] = [];
  let isInFrom = true;
  for (let at = end - 1, depth = 0; at >= 0 && depth >= 0 && syntaxOf(tokens[at]) !== ";"; at--) {
    const text = syntaxOf(tokens[at]);
    depth += Number(text === ")") - Number(text === "(");
    if (depth > 0) continue;
    if (text === "group" || (text === "distinct" && !isInFrom)) return [];
    if (text === "select") break;
    isInFrom &&= text !== "from" || syntaxOf(tokens[at - 1]) === "distinct";
    if (!isInFrom || !["from", "join", ","].includes(syntaxOf(tokens[neighboursAt(tokens, at)[0]]))) continue;
    const next = tokens[at + (syntaxOf(tokens[at + 1]) === "as" ? 2 : 1)];
    const alias = (!afterTable.includes(syntaxOf(next)) && nameOf(next)) || nameOf(tokens[at]);
    sources.push(...tablesNamed(nameOf(tokens[at])).map((table) => ({ table, alias })));
  }
  return sources;
}

/** The columns of a joined table that the statement equates with something. */
function joinColumnsOf(tokens: readonly Token[], { table, alias }: Source<SortedTable>): string[] {
  return tokens.flatMap((token, at) => {
    if (!table.columnNames.includes(nameOf(token)) || !["", alias].includes(qualifierAt(tokens, at))) return [];
    const [before, after] = neighboursAt(tokens, at);
    const isUsed = syntaxOf(tokens[before - 1]) === "using";
    return isUsed || syntaxOf(tokens[before]) === "=" || syntaxOf(tokens[after]) === "=" ? token.value : [];
  });
}

/**
 * The sorts of the ORDER BY at a token. It is paired with the tables that have most of its keys. Another table of a join
 * causes ties if several of its rows match the same row.
 */
function sortsAt<Table extends SortedTable>(
  tokens: readonly Token[],
  at: number,
  named: readonly Table[],
  tablesNamed: TablesNamed<Table>,
): Sort<Table>[] {
  const columns = keysAt(tokens, at + 2).filter(isColumn);
  const joined = sourcesBefore(tokens, at, tablesNamed);
  const sources = joined.length > 1 ? joined : named.map((table) => ({ table, alias: "" }));
  const sorts = sources.map((source) => {
    const isOfOther = (key: readonly Token[]): boolean =>
      joined.length > 1 && joined.some(({ alias }) => alias !== source.alias && alias === nameOf(key.at(-3)));
    const names = columns.flatMap((key) => (isOfOther(key) ? [] : nameOf(key.at(-1))));
    return { source, ordered: names.filter((name) => source.table.columnNames.includes(name)) };
  });
  const most = Math.max(...sorts.map(({ ordered }) => ordered.length));
  const first = sorts.find(({ ordered }) => ordered.length === most);
  return sorts.flatMap(({ source, ordered }) => {
    const { table } = source;
    if (joined.length <= 1) return ordered.length === most ? { table, ordered, keys: ordered } : [];
    return {
      table,
      ordered,
      keys: source === first!.source ? ordered : [...ordered, ...joinColumnsOf(tokens, source)],
    };
  });
}

/** Whether the column at a token is an operand of `<`, `>` or BETWEEN, or an argument of a function such as `max`. */
function comparisonAt(tokens: readonly Token[], at: number): Pick<Sort<never>, "operand"> | undefined {
  const operatorFrom = (start: number, step: number): string => {
    const text =
      tokens[start]?.kind === "symbol" && /[-<>=@#~|&]/.test(tokens[start]!.value) ? tokens[start]!.value : "";
    return text && (step > 0 ? text + operatorFrom(start + 1, 1) : operatorFrom(start - 1, -1) + text);
  };
  const [before, after] = neighboursAt(tokens, at);
  const [left, right] = [operatorFrom(before, -1), operatorFrom(after, 1)];
  if (/^[<>]=?$/.test(left)) return { operand: tokens[before - left.length] };
  if (/^[<>]=?$/.test(right)) return { operand: tokens[after + right.length] };
  if (syntaxOf(tokens[after]) === "between") return { operand: tokens[after + 1] };
  const called = syntaxOf(tokens[before]) === "(" ? nameOf(tokens[before - 1]) : "";
  return ["min", "max", "least", "greatest"].includes(called) ? {} : undefined;
}

/** The sorts and the comparisons of text in `sql`. */
export function sortsIn<Table extends SortedTable>(sql: string, tablesNamed: TablesNamed<Table>): Sort<Table>[] {
  const tokens = tokensOf(sql);
  const named = [...new Set(tokens.map(nameOf))].flatMap(tablesNamed);
  return tokens.flatMap((token, at) => {
    if (syntaxOf(token) === "order" && syntaxOf(tokens[at + 1]) === "by")
      return sortsAt(tokens, at, named, tablesNamed);
    const tables = named.filter(({ textColumns }) => textColumns.includes(nameOf(token)));
    const comparison = tables.length > 0 && comparisonAt(tokens, at);
    return comparison ? tables.map((table) => ({ table, ordered: [token.value], ...comparison })) : [];
  });
}

/**
 * What a sort leaves out. `read` returns the values of some columns in each row, or undefined if it cannot see all rows.
 * Rows that agree in the plain columns count as a tie, whatever the conditions and the other keys are.
 */
export async function omissionsOfSort(
  { table, keys, ordered, operand }: Sort<SortedTable>,
  hasCollation: boolean,
  parameters: readonly (string | null)[],
  read: (columns: readonly string[]) => Promise<string[][] | undefined>,
): Promise<ServerOmission[]> {
  const columns = keys ?? ordered;
  const mayTie = keys && !table.uniqueKeys.some((key) => key.every((column) => keys.includes(column)));
  const texts = hasCollation ? [] : ordered.filter((column) => table.textColumns.includes(column));
  if (!mayTie && texts.length === 0) return [];
  const rows = await read(columns);
  const given = operand?.kind === "string" ? operand.value : parameters[Number(operand?.value.split("$")[1]) - 1];
  const valuesOf = (column: string) => rows!.map((row) => row[columns.indexOf(column)]!).concat(given ?? []);
  const omissions: ServerOmission[] = [];
  if (mayTie && (!rows || new Set(rows.map((row) => row.join("\0"))).size < rows.length)) omissions.push("tie");
  if (texts.some((column) => !rows || dependsOnCollation(valuesOf(column)))) omissions.push("collation");
  return omissions;
}

const dependsOnCollation = (texts: string[]): boolean =>
  texts.sort().some((text, at) => at > 0 && texts[at - 1]!.localeCompare(text, "en") > 0);
