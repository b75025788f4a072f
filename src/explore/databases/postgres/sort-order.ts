/**
 * Finds the statements whose ORDER BY could give another order in production: because rows tie, or because text sorts
 * differently in another collation. The search sees one order only, so the verdict names them.
 */
import type { ServerOmission } from "../core/server.ts";
import { endOfExpression, nameOf, syntaxOf, type Token, tokensOf } from "./lexer.ts";

/** The keys of an ORDER BY. A key that is not a plain column is undefined. */
type SortKeys = readonly (string | undefined)[];

export interface SortedTable {
  /** The names of all columns, of those with the database's collation, and of those in each unique index. */
  readonly columnNames: readonly string[];
  readonly textColumns: readonly string[];
  readonly uniqueKeys: readonly (readonly string[])[];
}

/** An ORDER BY, and a table that its statement names. */
export interface Sort<Table> {
  readonly table: Table;
  readonly keys: SortKeys;
}

const afterKey = [",", "limit", "offset", "fetch", "for", "on", "returning", "into", "loop", "rows", "range", "groups"];
const modifiers = ["asc", "desc", "nulls"];

function keysAt(tokens: readonly Token[], start: number): SortKeys {
  const end = endOfExpression(tokens, start, afterKey);
  const key = tokens.slice(start, endOfExpression(tokens, start, [...afterKey, ...modifiers]));
  const isColumn = key.every((token, at) => (at % 2 === 0 ? nameOf(token) !== "" : syntaxOf(token) === "."));
  return [isColumn ? key.at(-1)?.value : undefined, ...(syntaxOf(tokens[end]) === "," ? keysAt(tokens, end + 1) : [])];
}

/** The sorts in `sql`. Names are not resolved: each ORDER BY is paired with the named tables that have most of its keys. */
export function sortsIn<Table extends SortedTable>(sql: string, tablesNamed: (name: string) => Table[]): Sort<Table>[] {
  return tokensOf(sql).flatMap((token, at, tokens) => {
    if (syntaxOf(token) !== "order" || syntaxOf(tokens[at + 1]) !== "by") return [];
    const keys = keysAt(tokens, at + 2);
    const sorts = [...new Set(tokens.map(nameOf))].flatMap(tablesNamed).map((table) => ({
      table,
      keys: keys.map((key) => table.columnNames.find((name) => name === key)),
    }));
    const counts = sorts.map((sort) => sort.keys.filter(Boolean).length);
    return sorts.filter((_, index) => counts[index] === Math.max(...counts));
  });
}

/**
 * What a sort leaves out. `read` returns the values of some columns in each row, or undefined if it cannot see all rows.
 * Rows that agree in the plain columns count as a tie, whatever the conditions and the other keys are.
 */
export async function omissionsOfSort(
  { table, keys }: Sort<SortedTable>,
  hasCollation: boolean,
  read: (columns: readonly string[]) => Promise<string[][] | undefined>,
): Promise<ServerOmission[]> {
  const columns = keys.filter((key) => key !== undefined);
  const mayTie = !table.uniqueKeys.some((key) => key.every((column) => columns.includes(column)));
  const texts = hasCollation ? [] : columns.flatMap((column, at) => (table.textColumns.includes(column) ? at : []));
  if (!mayTie && texts.length === 0) return [];
  const rows = await read(columns);
  const omissions: ServerOmission[] = [];
  if (mayTie && (!rows || new Set(rows.map((row) => row.join("\0"))).size < rows.length)) omissions.push("tie");
  if (texts.some((at) => !rows || dependsOnCollation(rows.map((row) => row[at]!)))) omissions.push("collation");
  return omissions;
}

const dependsOnCollation = (texts: string[]): boolean =>
  texts.sort().some((text, at) => at > 0 && texts[at - 1]!.localeCompare(text, "en") > 0);
