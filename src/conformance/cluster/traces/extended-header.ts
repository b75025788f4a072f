/** Lets a run continue a trace or history that was begun before its model gained parameters or variables. */
import { isDeepStrictEqual } from "node:util";
import type { HeaderLine } from "../../../base/log/index.ts";
import { isRecord } from "../../protocol/runtime/index.ts";
import type { Storage } from "../disk/storage.ts";

/** Whether `whole` has every field and item of `part`, at any depth. */
function includes(whole: unknown, part: unknown): boolean {
  if (Array.isArray(whole) && Array.isArray(part)) return part.every((item) => whole.includes(item));
  return isRecord(whole) && isRecord(part) && Object.keys(part).every((name) => includes(whole[name], part[name]));
}

/** These fields say how to match the events, and not which system wrote them. */
const withoutRequests = ({ requests: _, sequences: __, grow: ___, ...header }: HeaderLine): HeaderLine => ({
  ...header,
  trace: header.trace === "lockstep/2" ? "lockstep/1" : header.trace,
});

/** Whether the first line of a file equals `current`, except that it may have fewer constants and logged variables. */
export function isSameSystem(first: unknown, current: HeaderLine): boolean {
  const [found, header] = [withoutRequests(Object(first)), withoutRequests(current)];
  const { constants, logged } = header;
  return (
    isDeepStrictEqual({ ...found, constants, logged: { ...found.logged, variables: logged.variables } }, header) &&
    isDeepStrictEqual({ ...constants, ...found.constants }, constants) &&
    includes(logged.variables, found.logged.variables)
  );
}

/** Adds the new constants to the first line. It keeps its logged variables, because earlier events lack the new ones. */
export function addConstants(storage: Storage, first: unknown, { constants }: HeaderLine): void {
  const found: HeaderLine = Object(first);
  if (isDeepStrictEqual(found.constants, constants)) return;
  const bytes = storage.read();
  const line = Buffer.from(JSON.stringify({ ...found, constants }));
  storage.replace(Buffer.concat([line, bytes.subarray(bytes.indexOf(0x0a))]));
}
