/** Runs a store's `setup` function, which does real I/O, and keeps it away from the user's own databases. */
import { AsyncLocalStorage } from "node:async_hooks";
import { Socket } from "node:net";
import { destinationOf, PropertyPatches } from "../interception/index.ts";
import { ServerError, type ServerKind } from "./core/server.ts";

const urlPatterns = { postgres: /^(?:jdbc:|prisma\+)?postgres(?:ql)?:\/\//i, redis: /^(?:redis|valkey)s?:\/\//i };
/** These are set even if they do not exist, because a `.env` file would fill them in. */
const urlNames = { postgres: ["DATABASE_URL", "DIRECT_URL", "POSTGRES_URL"], redis: ["REDIS_URL"] };
const prefixes = { postgres: ["PG", "POSTGRES_", "DB_", "DATABASE_"], redis: ["REDIS_"] };

/** The variables that point at the private server. Those of the other kind of server point at a reserved host name. */
function variablesFor(kind: ServerKind, url: string): Record<string, string | undefined> {
  const variables: Record<string, string | undefined> = {};
  for (const name of Object.keys(process.env)) if (/^PG[A-Z]+$/.test(name)) variables[name] = undefined;
  for (const one of ["postgres", "redis"] as const) {
    const { href, hostname, port, username, password, pathname } = new URL(
      one === kind ? url : `${one}://setup.invalid`,
    );
    const given = Object.keys(process.env).filter((name) => urlPatterns[one].test(process.env[name]!));
    for (const name of [...urlNames[one], ...given]) variables[name] = href;
    const database = pathname.slice(1);
    const parts = { HOST: hostname, PORT: port, USER: username, USERNAME: username, PASSWORD: password };
    for (const [part, value] of Object.entries({ ...parts, DATABASE: database, NAME: database, DB: database }))
      for (const prefix of prefixes[one]) variables[prefix + part] = value;
  }
  return variables;
}

/** Returns a function that restores the variables. */
function setVariables(env: NodeJS.ProcessEnv, variables: NodeJS.ProcessEnv): () => void {
  const before = Object.fromEntries(Object.keys(variables).map((name) => [name, env[name]]));
  for (const [name, value] of Object.entries(variables))
    if (value === undefined) delete env[name];
    else env[name] = value;
  return () => void setVariables(env, before);
}

const privatePorts = new Set<number>();

/** The environment belongs to the whole process, so calls must not overlap. `env` is the one that `setup` sees. */
export async function runSetup(
  kind: ServerKind,
  url: string,
  setup: (url: string) => unknown,
  env: NodeJS.ProcessEnv,
): Promise<void> {
  privatePorts.add(Number(new URL(url).port));
  const variables = variablesFor(kind, url);
  const restores = Array.from(new Set([process.env, env]), (one) => setVariables(one, variables));
  const inSetup = new AsyncLocalStorage<true>();
  const sockets: Socket[] = [];
  const patches = new PropertyPatches();
  const { connect } = Socket.prototype;
  // A module may have read the user's own URL before the variables were replaced.
  const refused = new Promise((_, reject) =>
    patches.replace(Socket.prototype, "connect", function (this: Socket, ...given: unknown[]) {
      if (!inSetup.getStore()) return Reflect.apply(connect, this, given);
      const { localPort, text } = destinationOf(given);
      sockets.push(this);
      if (privatePorts.has(localPort!)) return Reflect.apply(connect, this, given);
      if (!text.startsWith("setup.invalid:"))
        reject(
          new ServerError(
            `it connects to ${text}, which is not the private server; use the URL that \`setup\` receives`,
          ),
        );
      // The connection stays pending, so that the client does not try again.
      return Object.assign(this, { connecting: true });
    }),
  );
  try {
    await Promise.race([refused, inSetup.run(true, setup, url)]);
  } finally {
    inSetup.disable();
    patches.restore();
    for (const restore of restores) restore();
    for (const socket of sockets) socket.unref();
  }
}
