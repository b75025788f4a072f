/** The program, the arguments and the environment with which a server is started. */
import { recordVariables } from "../../base/support/index.ts";
import type { NodeContext, RunningServer, ServerPlan } from "../../conformance/protocol/definition/index.ts";
import { splitCommand } from "../program.ts";

/** A server that does not start. No `unknown` accepts it. */
export class ServerError extends Error {
  override readonly name = "ServerError";
}

const variable = /\$(?:(\w+)|\{(\w+)\})/g;

/** `preload` is added to `NODE_OPTIONS`. Throws `ServerError`. */
export function commandOf(
  { command, env: given = {} }: ServerPlan,
  server: RunningServer<unknown>,
  parameters: NodeContext["parameters"],
  preload: string,
): { readonly program: string; readonly args: readonly string[]; readonly env: NodeJS.ProcessEnv } {
  const own = { PORT: String(server.port), PEER_PORT: String(server.peerPort), FOLDER: server.folder };
  const values = new Map(Object.entries({ ...parameters, ...own, NAME: server.name }));
  const expand = (text: string): string =>
    text.replace(variable, (whole, plain, braced) => String(values.get(plain ?? braced) ?? whole));
  for (const [whole, plain, braced] of typeof command === "string" ? command.matchAll(variable) : [])
    if (!values.has((plain ?? braced)!))
      throw new ServerError(
        `the command has ${whole}, but its variables are $${[...values.keys()].join(", $")}; to pass a dollar sign, make the command a function`,
      );
  const words = typeof command === "string" ? splitCommand(command)!.map(expand) : command(server, parameters);
  if (!Array.isArray(words) || words.length === 0)
    throw new ServerError("the command of `server` must return a list with the program and its arguments");
  const [program, ...args] = words.map(String) as [string, ...string[]];
  const changes = Object.fromEntries(Object.entries(given).map(([name, value]) => [name, value && expand(value)]));
  recordVariables(changes);
  const env: NodeJS.ProcessEnv = { ...process.env, ...own, ...changes };
  if (!("NODE_OPTIONS" in given) || given.NODE_OPTIONS !== undefined)
    env.NODE_OPTIONS = `${preload} ${env.NODE_OPTIONS ?? ""}`;
  return { program, args, env };
}
