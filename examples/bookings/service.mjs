// Starts the Python service, and sends it requests. Nothing here depends on Lockstep.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";

const script = fileURLToPath(new URL("run.py", import.meta.url));
/** Variables such as PGPORT are meant for another database. */
const environment = () => Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("PG")));

/** Debian's modules are installed only for its own Python, which may not be the first in PATH. */
function findPython() {
  const python = ["python3", "/usr/bin/python3"].find((one) => spawnSync(one, ["-c", "import psycopg2"]).status === 0);
  if (python) return python;
  throw new Error("found no Python with psycopg2; install it, on Debian with `apt-get install python3-psycopg2`");
}

export class Service {
  /** The service's `url`, and the `dsn` of its database. */
  address;
  #flags;
  #process;

  constructor(...flags) {
    this.#flags = flags;
  }

  /** Does nothing if the service is running. It ends when its input closes, so at the latest with this process. */
  async start() {
    if (this.address) return;
    // In its own process group, it does not get Ctrl-C in the middle of a request.
    const child = spawn(findPython(), ["-B", script, ...this.#flags], { detached: true, env: environment() });
    const errors = text(child.stderr);
    const { value: line } = await createInterface(child.stdout)[Symbol.asyncIterator]().next();
    if (!line) throw new Error((await errors).trim());
    for (const handle of [child, ...child.stdio]) handle.unref();
    this.#process = child;
    this.address = JSON.parse(line);
  }

  /** `fetch` opens another connection if all are busy, so requests can overlap. */
  async send(method, path) {
    const response = await fetch(this.address.url + path, { method });
    const body = await response.json();
    if (response.status >= 500) throw new Error(`${method} ${path}: ${response.status} ${body}`);
    return { status: response.status, body };
  }

  async close() {
    if (!this.address) return;
    this.address = undefined;
    this.#process.ref();
    this.#process.stdin.end();
    await once(this.#process, "exit");
  }
}
