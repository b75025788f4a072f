/**
 * Runs a server in a temporary folder, under a shell that outlives this process. The shell stops the server and deletes
 * the folder when its input closes, which also happens if this process is killed. A backend that waits for a lock is
 * stopped with a signal, because waiters would race inside the server.
 */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { existsSync, statfsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import type { Readable, Writable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { type MachineOptions, ServerError } from "./server.ts";

export interface ServerCommand {
  readonly product: string;
  readonly program: string;
  /** Shell commands that run in the folder, with `$FOLDER`, `$PROGRAM` and `$PASSWORD`: one that ends, and the server. */
  readonly prepare: string;
  readonly run: string;
  readonly stopSignal: "QUIT" | "KILL";
  readonly refusesRoot: boolean;
}

/** Each line of the input is the id of a process that may have been stopped, and would then ignore the server's end. */
const supervisor = ({ prepare, run, stopSignal }: ServerCommand): string => `
  trap : HUP INT TERM PIPE
  umask 077
  mkdir "$FOLDER" && cd "$FOLDER" || exit
  if { ${prepare}; } </dev/null >prepare.log 2>&1; then
    exec 3<&- 4>&-
    PASSWORD= ${run} </dev/null >&2 &
    server=$!
    exec 2>/dev/null
    while read -r pid; do stopped="$stopped $pid"; done
    while kill -s ${stopSignal} $server; do kill -s CONT $stopped; sleep 0.02; done
  else cat prepare.log >&2
  fi
  cd / && rm -rf "$FOLDER"`;

/** The path of a Unix socket has about 100 bytes. */
const maxParentLength = 60;
const minMemoryBytes = 2 ** 31;

const isPublic = (folder: string, bits: number): boolean =>
  (statSync(folder).mode & bits) === bits && (folder === "/" || isPublic(dirname(folder), 0o001));

/** Resetting a database creates and deletes files, which is faster in memory. */
function parentFolder({ TMPDIR }: MachineOptions["env"], isForOtherUser: boolean): string {
  const memory = existsSync("/dev/shm") ? statfsSync("/dev/shm") : undefined;
  const folder = resolve(TMPDIR || (memory && memory.bavail * memory.bsize > minMemoryBytes ? "/dev/shm" : "/tmp"));
  const isUsable = Buffer.byteLength(folder) <= maxParentLength && /^[\w./-]+$/.test(folder) && existsSync(folder);
  return isUsable && (!isForOtherUser || isPublic(folder, 0o003)) ? folder : "/tmp";
}

/** The variables that a server's programs get. */
export const environmentOf = ({ PATH, LD_LIBRARY_PATH }: MachineOptions["env"]): NodeJS.ProcessEnv => ({
  PATH: `${PATH}:/usr/bin:/bin`,
  LD_LIBRARY_PATH,
  LC_ALL: "C",
});

/** Why a server has ended, from its output. */
function reasonIn(log: string): string {
  const user = /could not look up effective user ID (\d+)/.exec(log)?.[1];
  if (user === undefined) return log.trim().split("\n").slice(-3).join(" ") || "it has exited";
  return `the user id ${user} has no entry in /etc/passwd; add one, or run as a user who has one, as with \`docker run --user node\``;
}

const running = new Set<PrivateServer>();

export const stopServers = (): Promise<unknown> => Promise.all(Array.from(running, (server) => server.stop()));

export class PrivateServer {
  readonly folder: string;
  readonly password = randomBytes(18).toString("hex");
  /** Resolves when the server accepts connections. */
  readonly ready: Promise<void>;
  readonly #shell: ChildProcess;
  readonly #ended: Promise<unknown>;
  readonly #paused = new Set<number>();

  constructor(command: ServerCommand, { env }: MachineOptions) {
    const idOf = (flag: string) => Number(execFileSync("id", [flag, "nobody"], { env: environmentOf(env) })) | 0;
    const user = command.refusesRoot && process.getuid?.() === 0 ? { uid: idOf("-u"), gid: idOf("-g") } : undefined;
    if (user && !isPublic(command.program, 0o001))
      throw new ServerError(
        `${command.product} refuses to run as root, and the user nobody may not run \`${command.program}\`; install it in a public folder, such as /opt`,
      );
    this.folder = join(parentFolder(env, user !== undefined), `lockstep-${randomBytes(6).toString("hex")}`);
    const variables = { FOLDER: this.folder, PROGRAM: command.program, PASSWORD: this.password };
    const shell = spawn("/bin/sh", ["-c", supervisor(command)], {
      ...user,
      cwd: "/",
      env: { ...environmentOf(env), ...variables },
      stdio: ["pipe", "ignore", "pipe", "pipe", "pipe"],
      detached: true,
    });
    this.#shell = shell;
    this.#ended = new Promise((ended) => shell.on("exit", ended).on("error", ended));
    // If the shell has ended, its output says why.
    shell.stdin!.on("error", () => {});
    running.add(this);
    this.ready = new Promise((ready, reject) => {
      let log = "";
      const fail = (reason: string) =>
        this.stop().then(() => reject(new ServerError(`${command.product} does not start: ${reason}`)));
      shell.on("error", ({ message }) => fail(message));
      shell.stderr!.on("end", () => fail(reasonIn(log)));
      shell.stderr!.on("data", (text) => {
        log = log.slice(-2000) + text;
        if (/ready to accept/i.test(log)) ready();
      });
    });
  }

  /** Gives `prepare` its input on descriptor 3, and returns what it writes to descriptor 4. */
  exchange(input: Buffer | undefined): Promise<Buffer> {
    const [, , , source, sink] = this.#shell.stdio;
    (source as Writable).on("error", () => {}).end(input);
    return buffer(sink as Readable).catch(() => Buffer.alloc(0));
  }

  /** Stops one of the server's processes until it gets SIGCONT. */
  pause(pid: number): void {
    if (this.#paused.size < this.#paused.add(pid).size) this.#shell.stdin!.write(`${pid}\n`);
    process.kill(pid, "SIGSTOP");
  }

  async stop(): Promise<void> {
    this.#shell.stdin!.destroy();
    await this.#ended;
    running.delete(this);
  }
}
