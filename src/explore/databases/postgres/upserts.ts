/**
 * Finds the upserts that can raise a unique violation. `ON CONFLICT (id)` resolves a conflict only in that index. Two sessions
 * can both pass its check before either has inserted, and then collide in another. The search has no pause at that point.
 */

export interface UniqueIndex {
  /** Its columns whose default gives each row a new value, such as a serial number or a random id. */
  readonly freshColumns: readonly string[];
}

interface IndexedTable {
  readonly name: string;
  readonly columnNames: readonly string[];
  readonly uniqueIndexes: readonly UniqueIndex[];
}

const upsert = /\binsert into (?:\w+\.)?(\w+)(?: as \w+)?(?:\(([\w,]+)\))?([^;]*?)\bon conflict(?:\(| on constraint)/g;

const asCode = (name: string): string => name.replace(/\W/g, "_").toLowerCase();

/** The items of the first row of `VALUES`, without the arguments of calls. Empty for a query. */
function firstRowOf(source: string): string[] {
  if (!source.startsWith("values(")) return [];
  let row = source.slice("values(".length);
  while (/\([^()]*\)/.test(row)) row = row.replace(/\([^()]*\)/g, "");
  return row.split(")")[0]!.split(",");
}

/** Whether `code`, a result of `codeOf`, has an upsert of the table whose row could equal another's in two unique indexes. */
export const hasSecondIndex = (code: string, table: IndexedTable): boolean =>
  [...code.matchAll(upsert)].some(([, name, list, source]) => {
    if (name !== asCode(table.name.split(".").at(-1)!)) return false;
    const values = firstRowOf(source!.trim());
    const columns = list?.split(",") ?? table.columnNames.map(asCode);
    const given = columns.filter((_, at) => !/^(?:default|gen_random_uuid|nextval)$/.test(values[at] ?? ""));
    const mayCollide = ({ freshColumns }: UniqueIndex) => freshColumns.every((one) => given.includes(asCode(one)));
    return table.uniqueIndexes.filter(mayCollide).length > 1;
  });
