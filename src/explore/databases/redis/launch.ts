/** Starts a private Redis or Valkey server. Each store has its own, because channels and FLUSHALL span all databases. */
import { PrivateServer } from "../core/private-server.ts";
import { findProgram } from "../core/programs.ts";
import { type MachineOptions, ServerError } from "../core/server.ts";
import { Client } from "./client.ts";
import { databaseCount } from "./commands.ts";
import type { Greeting } from "./protocol.ts";

const product = "Redis";
const minVersion = 7;
const search = {
  product,
  names: ["redis-server", "valkey-server"],
  folders: /^(?:redis|valkey)(?:@[\d.]+)?$/,
  packages: { apt: "redis-server", brew: "redis", conda: "redis-server" },
};

/** Older versions know these names too, so they start and can be asked for their version. */
const settings = [
  "port 0",
  "unixsocket $FOLDER/socket",
  "requirepass $PASSWORD",
  "save ''",
  `databases ${databaseCount}`,
  // The compact encodings have a fixed order, unlike hash tables.
  ...["hash", "zset"].flatMap((type) => ["entries", "value"].map((limit) => `${type}-max-ziplist-${limit} 1000000000`)),
];

/** `echo` is built into the shell, so the password is on no command line. */
const prepare = `echo "${settings.join("\n")}" >redis.conf`;

const constantInfo =
  /^(?:(?:redis|valkey)_version|(?:redis|server)_mode|server_name|loading|role|connected_slaves|maxmemory_policy|cluster_enabled):.*\r\n/gm;

export interface Launched {
  readonly server: PrivateServer;
  readonly admin: Client;
  readonly greeting: Greeting;
}

export async function launch(options: MachineOptions): Promise<Launched> {
  const program = findProgram(search, options);
  const run = '"$PROGRAM" ./redis.conf';
  const server = new PrivateServer({ product, program, prepare, run, stopSignal: "KILL", refusesRoot: false }, options);
  await server.ready;
  const admin = await Client.open(server);
  const info = (await admin.ask(["INFO"])).text!.match(constantInfo)!.join("");
  const version = Number(/redis_version:(\d+)/.exec(info)?.[1]);
  if (version < minVersion) {
    await server.stop();
    throw new ServerError(
      `\`${program}\` is ${product} ${version}; install version ${minVersion} or later, or set \`bin\``,
    );
  }
  const hello: Record<string, string> = {};
  for (const protocol of ["3", "2"]) hello[protocol] = (await admin.ask(["HELLO", protocol])).bytes;
  return { server, admin, greeting: { hello, info } };
}
