/** The `server` function: the part of a `system` that starts, kills and removes a server. */
import { dirname, resolve } from "node:path";
import {
  type OwnedServerOptions,
  type RunningServer,
  type ServerCommand,
  type ServerPlan,
  type System,
  serverPlanKey,
  validateServerOptions,
} from "../conformance/protocol/definition/index.ts";
import { splitCommand } from "../host/program.ts";
import { callerOf, errorAt } from "./caller.ts";

/**
 * Lets Lockstep own a server in any language. Spread the result into a `system`. Each run starts the command with an empty
 * folder and a free port, and waits until that accepts connections. The model's crashes, restarts and pauses then need no
 * handlers, and a call that one of them breaks has an unknown outcome. No process or file outlives the check.
 *
 * The command runs in the calling file's folder, without a shell. `$PORT`, `$PEER_PORT`, `$FOLDER`, `$NAME` and the model's
 * parameters are replaced in it, and the first three are in its environment too. Throws if an argument is invalid.
 *
 * @example
 * const system = {
 *   ...server("node store.mjs --port $PORT --data $FOLDER"),
 *   actions: { put: ({ url }, { value }) => fetch(`${url}/${value}`, { method: "PUT" }) },
 *   shows: async ({ url }) => (await fetch(url)).json(),
 * };
 */
export function server<Client = undefined, Instance = RunningServer<Client>>(
  command: ServerCommand,
  options: OwnedServerOptions<Client, Instance> = {},
): Pick<System<Instance>, "start"> {
  const caller = callerOf(server);
  if (typeof command !== "function" && !(typeof command === "string" && splitCommand(command)))
    throw errorAt(caller, `invalid command \`${command}\`: expected a program followed by its arguments`);
  const problem = validateServerOptions(options);
  if (problem !== undefined) throw errorAt(caller, `invalid options of \`server\`: ${problem}`);
  const start = (): never => {
    throw errorAt(caller, "only a check can start this server; spread the whole result of `server` into `system`");
  };
  const directory = caller.file === undefined ? resolve(".") : dirname(caller.file);
  const plan: ServerPlan = { ...options, command, directory, start };
  return { start, ...{ [serverPlanKey]: plan } };
}
