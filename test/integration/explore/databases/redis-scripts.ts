/** Searches in which each node sends Redis a list of commands. */
import { endsOf } from "../../../unit/explore/outcomes.ts";
import { clientFile } from "./servers.ts";

const file = clientFile("redis/raw.js");

export const nodeOf =
  ({ port }, lines) =>
  ({ load }) =>
    load(file).script(port, lines);

/** The nodes are `a`, `b` and so on. */
export const systemOf = (cache, scripts, options = {}) => ({
  stores: { cache },
  nodes: Object.fromEntries(scripts.map((lines, at) => ["abcd"[at], nodeOf(cache, lines)])),
  ...options,
});

/** Every way in which a run can end: the keys, and the replies that each node has got. */
export const outcomesOf = async (cache, scripts, options = {}) =>
  (await endsOf(systemOf(cache, scripts, options), (world) => ({ ...world }))).map((text) => JSON.parse(text));
