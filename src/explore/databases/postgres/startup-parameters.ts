/** Converts the parameters with which a client starts a session to those of its backend, which logs in as `postgres`. */
import { bytesOf } from "../core/bytes.ts";
import { ServerError } from "../core/server.ts";
import { refusalText } from "./sql-text.ts";
import { redirectedParameter } from "./timeouts.ts";
import type { WorkingCopy } from "./working-copy.ts";

/** Those for one database come last, and so take precedence. */
const roleSettingsSql = `select unnest(setconfig) from pg_db_role_setting join pg_roles on oid = setrole
  where rolname = $1 and setdatabase in (0, (select oid from pg_database where datname = current_database())) order by setdatabase`;

/** The server applies the settings of `postgres`, and not those of the client's role. */
async function settingsOfRole(user: string, copy: WorkingCopy, allowsInherited: boolean): Promise<string[]> {
  if (user === "postgres") return [];
  const namesOf = (settings: readonly string[]) => settings.map((one) => one.split("=")[0]!);
  const own = (await copy.query(roleSettingsSql, user)).flat();
  const inherited = namesOf((await copy.query(roleSettingsSql, "postgres")).flat());
  const name = inherited.find((one) => !namesOf(own).includes(one))?.replace("lockstep.", "");
  if (name && !allowsInherited)
    throw new ServerError(
      refusalText(
        `the \`${name}\` of the role \`postgres\` in a session of \`${user}\``,
        "set it for both roles in `setup`",
      ),
    );
  return own.map(bytesOf);
}

/** `given` and the result are the pairs of a startup message. `knownAs` is the name by which clients know the database. */
export async function startupParametersOf(
  given: string,
  knownAs: string,
  copy: WorkingCopy,
  allowsInexactSettings: boolean,
): Promise<string> {
  const {
    user = "postgres",
    database,
    replication,
    options = "",
    ...others
  } = Object.fromEntries(Array.from(given.matchAll(/([^\0]+)\0([^\0]*)\0/g), ([, name, value]) => [name!, value!]));
  if (replication) throw new ServerError(refusalText("replication", "poll a table, or use LISTEN"));
  if (database !== knownAs)
    throw new ServerError(`a client asks for the database \`${database}\`; use the store's \`url\` or \`database\``);
  // A backend serves many runs, and would give a function another plan, and its rows another order, after five calls.
  const defaults = ["plan_cache_mode=force_custom_plan", ...(await settingsOfRole(user, copy, allowsInexactSettings))];
  // PL/pgSQL adds settings when it is loaded, so `SHOW ALL` would depend on the earlier runs of the backend.
  if (allowsInexactSettings) defaults.push("session_preload_libraries=plpgsql");
  const all = {
    ...others,
    // The server applies the options in order, and then the other parameters.
    options: [...defaults.map((one) => `-c ${one.replace(/[\\ \t\n\r\f\v]/g, "\\$&")}`), options].join(" "),
    ...(user !== "postgres" && { role: user }),
    "lockstep.searching": "on",
  };
  const pairs = Object.entries(all).flatMap(([name, value]) => redirectedParameter(name, value, copy.admin.version));
  return `${pairs.join("\0")}\0`;
}
