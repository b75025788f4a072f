/** Runs three etcd servers on the loopback interface, and makes them hold elections. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { requireProgram } from "../../../programs.ts";

interface Member {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
  readonly log: string;
  /** Undefined while the member is down. */
  server?: ChildProcess;
}

/** Only catches hangs. */
const patience = 120_000;

export class Cluster {
  readonly #folder: string;
  readonly #members: readonly Member[];

  constructor(folder: string, urls: readonly string[]) {
    this.#folder = folder;
    this.#members = ["a", "b", "c"].map((name, index) => ({
      name,
      clientUrl: urls[2 * index]!,
      peerUrl: urls[2 * index + 1]!,
      log: join(folder, `${name}.log`),
    }));
  }

  /** Runs `drive` on a new cluster, and ends its servers. Their data and logs stay in `folder`. */
  static async run(folder: string, drive: (cluster: Cluster) => Promise<void>): Promise<void> {
    const cluster = new Cluster(folder, await freeUrls(6));
    const killAll = () => Promise.all(cluster.#members.map(kill));
    process.once("exit", killAll);
    try {
      for (const member of cluster.#members) cluster.#start(member);
      await drive(cluster);
    } finally {
      await killAll();
      process.off("exit", killAll);
    }
  }

  /** Goes through at least four elections and five restarts. Afterwards all members agree on a leader. */
  async disrupt(): Promise<void> {
    const killed = await this.#leaderOf(this.#members);
    await this.#crash(killed);
    await this.#leaderOf(this.#without(killed));
    this.#start(killed);

    const follower = this.#without(await this.#leaderOf(this.#members))[0]!;
    await this.#crash(follower);
    this.#start(follower);

    const paused = await this.#leaderOf(this.#members);
    await this.#pause(paused);
    await this.#leaderOf(this.#without(paused));
    paused.server!.kill("SIGCONT");

    await this.#transferLeadership();

    await this.#crash(...this.#members);
    for (const member of this.#members) this.#start(member);
    await this.#leaderOf(this.#members);
  }

  /** Returns the text of each log. The members are paused meanwhile, so that no line is cut or lacks its cause. */
  async logs(): Promise<ReadonlyMap<string, string>> {
    for (const member of this.#members) await this.#pause(member);
    const logs = new Map(this.#members.map(({ name, log }) => [`${name}.log`, readFileSync(log, "utf8")]));
    for (const { server } of this.#members) server!.kill("SIGCONT");
    return logs;
  }

  #without(member: Member): readonly Member[] {
    return this.#members.filter((other) => other !== member);
  }

  #start(member: Member): void {
    const options = {
      name: member.name,
      "data-dir": join(this.#folder, member.name),
      "listen-client-urls": member.clientUrl,
      "advertise-client-urls": member.clientUrl,
      "listen-peer-urls": member.peerUrl,
      "initial-advertise-peer-urls": member.peerUrl,
      "initial-cluster": this.#members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(","),
      "heartbeat-interval": 50,
      "election-timeout": 500,
      logger: "zap",
      "log-outputs": "stderr",
    };
    const flags = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
    // Without the user's ETCD_* and proxy variables. etcd 3.4 refuses to start on ARM unless it is named here.
    const env = { PATH: process.env.PATH, ...(process.arch === "arm64" && { ETCD_UNSUPPORTED_ARCH: "arm64" }) };
    const program = requireProgram("etcd");
    const log = openSync(member.log, "a");
    member.server = spawn(program, flags, { env, stdio: ["ignore", log, log] });
    closeSync(log);
  }

  /** Waits until some members agree that one of them is the leader, and returns it. */
  #leaderOf(members: readonly Member[]): Promise<Member> {
    return this.#until("a leader", async () => {
      const statuses = await Promise.all(members.map((member) => call(member, "maintenance/status")));
      const leader = statuses[0]?.leader;
      if (!leader || statuses.some((status) => status?.leader !== leader)) return undefined;
      return members[statuses.findIndex(({ header }) => header.member_id === leader)];
    });
  }

  async #transferLeadership(): Promise<void> {
    await this.#until("a transfer of leadership", async () => {
      const leader = await this.#leaderOf(this.#members);
      const status = await call(this.#without(leader)[0]!, "maintenance/status");
      return status && call(leader, "maintenance/transfer-leadership", { targetID: status.header.member_id });
    });
  }

  /**
   * Kills members whose terms and votes are on disk. etcd logs both before it stores them, so a kill in between really
   * loses them, which the model does not allow. A member stores them before it passes on a client's write.
   */
  async #crash(...members: readonly Member[]): Promise<void> {
    const changes = () => members.flatMap(({ log }) => readFileSync(log, "utf8").match(/ became | cast /g)).length;
    await this.#until("a moment without an election", async () => {
      await this.#leaderOf(this.#members);
      const before = changes();
      for (const member of members) if (!(await call(member, "kv/put", { key: btoa("key") }))) return false;
      for (const member of members) await this.#pause(member);
      if (changes() === before) return true;
      for (const { server } of members) server!.kill("SIGCONT");
      return false;
    });
    await Promise.all(members.map(kill));
  }

  async #pause({ server }: Member): Promise<void> {
    server!.kill("SIGSTOP");
    const state = () => execFileSync(requireProgram("ps"), ["-o", "stat=", "-p", String(server!.pid)]);
    await this.#until("a pause", async () => state().includes("T"));
  }

  async #until<T>(subject: string, attempt: () => Promise<T | undefined | false>): Promise<T> {
    for (const deadline = Date.now() + patience; Date.now() < deadline; await sleep(50)) {
      for (const { name, server, log } of this.#members)
        if (server && hasExited(server))
          throw new Error(`etcd ${name} exited:\n${readFileSync(log, "utf8").slice(-2000)}`);
      const result = await attempt();
      if (result) return result;
    }
    throw new Error(`Timed out waiting for ${subject} in etcd.`);
  }
}

const hasExited = (server: ChildProcess): boolean => server.exitCode !== null || server.signalCode !== null;

async function kill(member: Member): Promise<void> {
  const { server } = member;
  member.server = undefined;
  if (server?.kill("SIGKILL")) await once(server, "exit");
}

/** Calls etcd's JSON API. Returns undefined if the member refuses or does not answer. */
async function call({ clientUrl }: Member, method: string, request = {}) {
  const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(3000) };
  try {
    const response = await fetch(`${clientUrl}/v3/${method}`, options);
    const answer = await response.json();
    return response.ok ? answer : undefined;
  } catch {
    return undefined;
  }
}

/** The ports are below those that the system assigns, so that no connection takes one while its member is down. */
async function freeUrls(count: number): Promise<readonly string[]> {
  const urls = new Set<string>();
  while (urls.size < count) {
    const port = randomInt(20_000, 32_000);
    const server = createServer().listen(port, "127.0.0.1");
    try {
      await once(server, "listening");
      await once(server.close(), "close");
      urls.add(`http://127.0.0.1:${port}`);
    } catch (error) {
      if (error.code !== "EADDRINUSE") throw error;
    }
  }
  return [...urls];
}
