/** Starts a PostgreSQL server on a new data folder. `initdb` takes half a second, so its files are cached between processes. */
import { spawnSync } from "node:child_process";
import { statSync } from "node:fs";
import { dirname, join } from "node:path";
import { CodeCache, cacheFolders } from "../../../files/index.ts";
import { environmentOf, PrivateServer, type ServerCommand } from "../core/private-server.ts";
import type { MachineOptions } from "../core/server.ts";

/** The password is replaced before the server starts, so the cache holds no secret. */
const initdb = `echo unset >password && "$(dirname "$PROGRAM")/initdb" -D data -U postgres -A password \
  --pwfile=password -E UTF8 --no-locale --no-sync --wal-segsize=2 >/dev/null`;

const setPasswordWith = (method: string): string => `echo "alter role postgres password '$PASSWORD'" |
  "$PROGRAM" --single -D data -c password_encryption=${method} -c exit_on_error=on -c fsync=off -c shared_buffers=1MB \
  -c dynamic_shared_memory_type=mmap postgres >/dev/null`;
/** With SCRAM, each login computes 4,096 hashes, which a random password does not need. A server may lack MD5. */
const setPassword = `{ ${setPasswordWith("md5")} || ${setPasswordWith("scram-sha-256")}; }`;

/** Follows an archive that `tar` has completed. */
const endMark = "complete";
const pack = `tar cf - data >&4 && printf ${endMark} >&4`;
const unpack = "tar xf - <&3";

/** What the result of `initdb` depends on. It also lists the system's locales, with the version of the C library. */
function keyOf(program: string, env: MachineOptions["env"]): Buffer {
  const stamps = [program, join(dirname(program), "initdb")].map((file) => {
    const { ino, size, mtimeMs, ctimeMs } = statSync(file, { throwIfNoEntry: false }) ?? {};
    return [file, ino, size, mtimeMs, ctimeMs];
  });
  const locales = spawnSync("/bin/sh", ["-c", "locale -a; locale --version"], { env: environmentOf(env) });
  return Buffer.from(JSON.stringify([stamps, initdb, env.LD_LIBRARY_PATH, String(locales.stdout)]));
}

/** Resolves when the server accepts connections. If the cached files do not work, `initdb` replaces them. */
export async function startOnNewFolder(
  command: Omit<ServerCommand, "prepare">,
  options: MachineOptions,
): Promise<PrivateServer> {
  const folders = cacheFolders("", options.env);
  const cache = new CodeCache(command.program, keyOf(command.program, options.env), folders);
  const create = `${initdb} && { ${folders.length > 0 ? pack : ":"}; ${setPassword}; }`;
  const prepare = cache.data ? `{ ${unpack} && ${setPassword}; } 2>/dev/null || { rm -rf data && ${create}; }` : create;
  const server = new PrivateServer({ ...command, prepare }, options);
  const [archive] = await Promise.all([server.exchange(cache.data), server.ready]);
  if (String(archive.subarray(-endMark.length)) === endMark) {
    cache.reject();
    cache.update("", () => archive.subarray(0, -endMark.length));
  }
  return server;
}
