// Runs a private beanstalkd on the loopback interface, and sends it commands. Nothing here depends on Lockstep.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";

const host = "127.0.0.1";

export class Server {
  /** The folder of the write-ahead log, which survives a restart. */
  folder = mkdtempSync(join(tmpdir(), "beanstalkd-"));
  #process;
  #closed;
  #port;
  #connections = new Map();

  /** Starts the process. If that fails, it removes the folder. */
  async start() {
    // The system chooses a free port, and -V prints it. -F skips fsync, which only a power failure would need.
    const args = ["-l", host, "-p", "0", "-V", "-b", this.folder, "-s", "262144", "-F"];
    this.#process = spawn("beanstalkd", args, { stdio: ["ignore", "pipe", "inherit"] });
    this.#closed = new Promise((resolve) => this.#process.on("close", resolve));
    try {
      this.#port = await portOf(this.#process);
      return this;
    } catch (error) {
      await this.remove();
      if (error.code !== "ENOENT") throw error;
      throw new Error("beanstalkd is not in PATH; install it, on Debian with `apt-get install beanstalkd`");
    }
  }

  /** Sends a command on the connection of `client`. Returns the first two words of the reply, and its body. */
  async send(client, command) {
    if (!this.#connections.has(client)) this.#connections.set(client, await connectTo(this.#port));
    const { socket, chunks } = this.#connections.get(client);
    socket.write(`${command}\r\n`);
    for (let reply = ""; ; ) {
      const chunk = await chunks.next();
      if (chunk.done) throw new Error("beanstalkd has closed the connection");
      reply += chunk.value;
      const parts = reply.split("\r\n");
      const [word, value] = parts[0].split(" ");
      const hasBody = word === "OK" || word === "RESERVED";
      if (parts.length > (hasBody ? 2 : 1)) return { word, value, body: parts[1] };
    }
  }

  async kill() {
    this.#process.kill("SIGKILL");
    for (const { socket } of this.#connections.values()) socket.destroy();
    this.#connections.clear();
    await this.#closed;
  }

  async remove() {
    await this.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }
}

function portOf(child) {
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("exit", (code, signal) => reject(new Error(`beanstalkd exited with ${code ?? signal}`)));
    createInterface(child.stdout).on("line", (line) => {
      if (line.startsWith("bind ")) resolve(Number(line.split(":").at(-1)));
    });
  });
}

/** Retries, because the server may print its port before it listens. */
async function connectTo(port, retries = 500) {
  const socket = connect(port, host).setEncoding("utf8");
  try {
    await once(socket, "connect");
    return { socket, chunks: socket[Symbol.asyncIterator]() };
  } catch (error) {
    if (error.code !== "ECONNREFUSED" || retries === 0) throw error;
    await setTimeout(2);
    return connectTo(port, retries - 1);
  }
}
