/** Builds the options of a search in which each node runs a list of statements. */
import { endsOf } from "../../../unit/explore/outcomes.ts";
import { clientFile } from "./servers.ts";

export const scriptsFile = clientFile("scripts.js");

/** The nodes are `a`, `b` and so on. A function gets the exports of `scripts.js`. */
export const systemOf = (db, scripts, options = {}) => ({
  stores: { db },
  env: { DATABASE_URL: db.url },
  nodes: Object.fromEntries(
    scripts.map((lines, at) => [
      "abcd"[at],
      ({ load }, name) => (Array.isArray(lines) ? load(scriptsFile).script(lines) : lines(load(scriptsFile), name)),
    ]),
  ),
  ...options,
});

/** Every way in which a run can end: the rows, and the result of each node. */
export const outcomesOf = async (db, scripts, options = {}) =>
  (await endsOf(systemOf(db, scripts, options), (world) => ({ ...world }))).map((text) => JSON.parse(text));
