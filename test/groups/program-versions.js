/** Lists the versions of the programs that tests start. They are inputs of every group. */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

const servers = ["postgres", "redis-server", "valkey-server"];
const others = ["npm", "chromium", "nvim", "python3", "cc", "z3", "cvc5", "etcd"];
/** The variables with which a developer selects another program. */
const overrides = ["CHROMIUM", "NVIM_PROGRAM", "LOCKSTEP_REDIS_SERVER"];

/** Where `explore` looks for a server, besides `PATH`. */
function serverFolders({ LOCKSTEP_SERVERS, CONDA_PREFIX }) {
  const parents = [
    "/usr/lib/postgresql",
    "/opt/homebrew/opt",
    "/usr/local/opt",
    "/home/linuxbrew/.linuxbrew/opt",
    "/usr",
  ];
  const packages = parents
    .filter(existsSync)
    .flatMap((parent) => readdirSync(parent).map((name) => join(parent, name)));
  return [LOCKSTEP_SERVERS ?? [], CONDA_PREFIX ?? [], packages]
    .flat(2)
    .flatMap((folder) => [folder, join(folder, "bin")]);
}

/** Returns a line for Node, and the output of each program that is installed. */
export function programVersions(env = process.env) {
  const installed = serverFolders(env)
    .flatMap((folder) => servers.map((name) => join(folder, name)))
    .filter(existsSync);
  const programs = [...servers, ...installed, ...others, ...overrides.flatMap((name) => env[name] ?? [])];
  const commands = [
    ...programs.map((program) => [program, "--version"]),
    ["go", "version"],
    ["openssl", "version"],
    ["dot", "-V"],
    ["dpkg-query", "--show", "golang-etcd-server-dev"],
  ];
  const versions = commands.flatMap(([program, ...words]) => {
    const { status, stdout, stderr } = spawnSync(program, words, { env, encoding: "utf8" });
    return status === 0 ? `${program}: ${(stdout || stderr).trim()}` : [];
  });
  return [`node: ${process.version} ${process.platform} ${process.arch}`, ...versions].join("\n");
}
