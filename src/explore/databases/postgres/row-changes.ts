/** Describes the rows that a statement has written, by their primary keys. */
import { parse, stringify } from "lossless-json";
import type { DataChange } from "../core/server.ts";
import type { PauseEvent, ServerEvent } from "./instrumentation.ts";
import type { Schema } from "./schema.ts";

type Row = ReadonlyMap<string, string>;

function rowOf(json: string | null): Row | undefined {
  if (json === null) return undefined;
  const fields = Object.entries(parse(json, null, { onDuplicateKey: ({ newValue }) => newValue }) as object);
  return new Map(fields.map(([column, value]) => [column, stringify(value)!]));
}

/** Descends into JSON objects, because a trace abbreviates long values. */
const differences = (parent: string, old: Row, now: Row): DataChange[] =>
  [...new Set([...now.keys(), ...old.keys()])].flatMap((field) => {
    const [path, before, after] = [`${parent}.${field}`, old.get(field), now.get(field)];
    if (before === after) return [];
    const inner = before?.[0] === "{" && after?.[0] === "{" ? differences(path, rowOf(before)!, rowOf(after)!) : [];
    return inner.length > 0 ? inner : { path, ...(before && { before }), ...(after && { after }) };
  });

/** Says how far a paused request has got. */
export function progressAt([, point, oid, name, content]: PauseEvent, schema: Schema): string {
  if (point === "commit") return "has not committed yet";
  if (point === "ddl") return "is about to change the schema";
  if (point === "table") return `is about to write to ${schema.tables.get(oid)?.name ?? name}`;
  return `has got as far as ${changesOf(["row", oid, name, null, content, null, ""], schema)[0]!.path}`;
}

/** An update gives one change for each column, such as `account[id 1].balance`. */
export function changesOf(event: ServerEvent, { tables }: Schema): DataChange[] {
  if (event[0] !== "row") return [];
  const { name = event[2], primaryKey = [] } = tables.get(event[1]) ?? {};
  const [before, after] = [rowOf(event[3]), rowOf(event[4])];
  const textOf = (fields: Row) => {
    const parts = [...fields].flatMap(([column, value]) => (primaryKey.includes(column) ? [] : `${column}: ${value}`));
    return parts.length > 0 ? `{ ${parts.join(", ")} }` : "{}";
  };
  const row = (before ?? after)!;
  const path = `${name}[${primaryKey.map((column) => `${column} ${row.get(column)}`).join(", ")}]`;
  if (event[3] === event[4]) return [{ path, before: textOf(row), after: textOf(row) }];
  if (before && after) return differences(path, before, after);
  return [{ path, [before ? "before" : "after"]: textOf(row) }];
}
