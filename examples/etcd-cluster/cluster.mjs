// Runs a private etcd cluster on the loopback interface, and sends it requests. Nothing here depends on Lockstep.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, openSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { freeUrls, startRelay } from "./relay.mjs";

const names = ["m1", "m2", "m3"];
/** In milliseconds. The election timeout is an eighth of etcd's default, so that a fault costs less time. */
const [latency, heartbeat, election, requestTimeout] = [20, 25, 125, 300];

/**
 * Each line of its input lists the running members. When the input closes, it kills them, and removes the folder. That
 * also happens if this process is killed.
 */
const janitor = 'while read -r line; do pids=$line; done; kill -s KILL $pids 2>/dev/null; sleep 0.1; rm -rf "$0"';

/** A request got no result. It may have taken effect, or may still do so. */
export class Unavailable extends Error {
  name = "Unavailable";
}

/** Repeats a request until it gets a result. */
export async function retry(request, milliseconds = 20_000) {
  for (const end = Date.now() + milliseconds; ; await setTimeout(10))
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof Unavailable) || Date.now() > end) throw error;
    }
}

export class Cluster {
  /** Waits as long as a message to or from m3 takes. The other two members are close to each other. */
  lag = () => setTimeout(latency, undefined, { ref: false });
  /** Each member's `client` and `peer` URL, the `relay` to the latter, and its `process` unless it has been killed. */
  members = new Map();
  #folder;
  #janitor;

  /** Starts or resumes each member, and makes m1 the leader, and waits until all can reach it. */
  async heal() {
    if (!this.#janitor) await this.#create();
    for (const [name, member] of this.members)
      if (member.process) this.resume(name);
      else this.#launch(name);
    await retry(() => this.#elect("m1"));
    await Promise.all(names.map((name) => retry(() => this.send(name, "kv/range", { key: btoa("health") }))));
  }

  /** Sends a request to etcd's JSON gateway. Overlapping requests get their own connections. */
  async send(name, path, request) {
    const member = this.members.get(name);
    const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(requestTimeout) };
    const { status, text } = await fetch(`${member.client}/v3/${path}`, options)
      .then(async (response) => ({ status: response.status, text: await response.text() }))
      .catch((error) => {
        if (member.process && hasExited(member.process)) throw new Error(`${name} has exited: ${this.#logOf(name)}`);
        throw new Unavailable(error.name === "TimeoutError" ? "timed out" : "no connection");
      });
    if (status === 200) return JSON.parse(text);
    throw new (status >= 500 || status === 408 ? Unavailable : Error)(`status ${status}: ${text.trim()}`);
  }

  pause(name) {
    this.members.get(name).process.kill("SIGSTOP");
  }

  resume(name) {
    this.members.get(name).process.kill("SIGCONT");
  }

  async kill(name) {
    const member = this.members.get(name);
    const child = member.process;
    member.process = undefined;
    child.ref();
    if (child.kill("SIGKILL")) await once(child, "exit");
    this.#tellJanitor();
  }

  /** Starts a killed member on its old data. It serves only once it has found a quorum, so the wait is limited. */
  async restart(name) {
    this.#launch(name);
    await retry(() => this.send(name, "maintenance/status", {}), 2 * requestTimeout).catch((error) => {
      if (!(error instanceof Unavailable)) throw error;
    });
  }

  async close() {
    if (!this.#janitor) return;
    for (const [name, member] of this.members) {
      if (member.process) await this.kill(name);
      member.relay.close();
    }
    this.#janitor.ref();
    this.#janitor.stdin.end();
    await once(this.#janitor, "exit");
    this.#janitor = undefined;
  }

  async #elect(name) {
    const { header, leader } = await this.send(name, "maintenance/status", {});
    if (leader === header.member_id) return;
    for (const other of names) {
      const status = await this.send(other, "maintenance/status", {});
      if (status.leader !== status.header.member_id) continue;
      // It may have lost the leadership since, and the next attempt will show whether the transfer has worked.
      await this.send(other, "maintenance/transfer-leadership", { targetID: header.member_id }).catch(() => {});
    }
    throw new Unavailable(`${name} is not the leader`);
  }

  #flagsOf(name) {
    const { client, peer, relay } = this.members.get(name);
    return {
      name,
      "data-dir": join(this.#folder, name),
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer,
      "initial-advertise-peer-urls": relay.url,
      "initial-cluster": names.map((one) => `${one}=${this.members.get(one).relay.url}`).join(),
      "heartbeat-interval": heartbeat,
      "election-timeout": election,
      // A member that comes back does not depose the leader.
      "pre-vote": true,
      // Only a power failure would need fsync.
      "unsafe-no-fsync": true,
    };
  }

  async #create() {
    if (spawnSync("etcd", ["--version"]).error)
      throw new Error("etcd is not in PATH; install it, on Debian with `apt-get install etcd-server`");
    for (const name of names) {
      // A member names its own URL in the header of each request to a peer.
      const isFar = (request) => name === "m3" || request.includes(`${this.members.get("m3").relay.url}\r\n`);
      const relay = await startRelay((request) => ({
        target: this.members.get(name).peer,
        delay: isFar(request) ? () => this.lag() : undefined,
      }));
      this.members.set(name, { relay });
    }
    const urls = await freeUrls(2 * names.length);
    for (const member of this.members.values()) [member.client, member.peer] = urls.splice(0, 2);
    this.#folder = mkdtempSync(join(tmpdir(), "etcd-cluster-"));
    this.#janitor = spawn("/bin/sh", ["-c", janitor, this.#folder], {
      detached: true,
      stdio: ["pipe", "ignore", "inherit"],
    });
    this.#janitor.unref();
  }

  #launch(name) {
    const flags = Object.entries(this.#flagsOf(name)).map(([flag, value]) => `--${flag}=${value}`);
    const log = openSync(join(this.#folder, `${name}.log`), "w");
    // It gets neither Ctrl-C in the middle of a request, nor the ETCD_* variables of another cluster.
    const child = spawn("etcd", flags, {
      detached: true,
      env: { PATH: process.env.PATH },
      stdio: ["ignore", log, log],
    });
    closeSync(log);
    child.unref();
    this.members.get(name).process = child;
    this.#tellJanitor();
  }

  #tellJanitor() {
    const pids = [...this.members.values()].flatMap((member) => member.process?.pid ?? []);
    this.#janitor.stdin.write(`${pids.join(" ")}\n`);
  }

  #logOf(name) {
    return readFileSync(join(this.#folder, `${name}.log`), "utf8").slice(-500);
  }
}

const hasExited = (child) => child.exitCode !== null || child.signalCode !== null;
