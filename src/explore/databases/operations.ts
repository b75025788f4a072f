/** What the thread that talks to the servers does for the thread of the search. Stores are known by their ports. */
import { stopServers } from "./core/private-server.ts";
import { type Machine, type MachineOptions, ServerError, type ServerKind, type ServerRequest } from "./core/server.ts";
import { ServerStates } from "./core/server-states.ts";
import { SetupPort } from "./core/setup-port.ts";
import { createPostgresMachine } from "./postgres/machine.ts";
import { createRedisMachine } from "./redis/machine.ts";
import { wireProtocols } from "./wire-protocols.ts";

interface Store {
  readonly kind: ServerKind;
  readonly machine: Machine;
  readonly setupPort: SetupPort;
  states?: ServerStates | undefined;
}

const machines = { postgres: createPostgresMachine, redis: createRedisMachine };
const stores = new Map<number, Store>();
/** By socket, the store that may have sessions on that server. */
const active = new Map<string, Store>();

async function activate(port: number): Promise<Store> {
  const store = stores.get(port);
  if (!store) throw new ServerError("it has been closed");
  const other = active.get(store.machine.socketPath);
  if (other !== store) await other?.states?.suspend();
  active.set(store.machine.socketPath, store);
  return store;
}

const statesAt = async (port: number): Promise<ServerStates> => (await activate(port)).states!;

export const operations = {
  async create(kind: ServerKind, options: MachineOptions) {
    const machine: Machine = await machines[kind](options);
    const setupPort = new SetupPort(machine);
    const port = await setupPort.listen();
    stores.set(port, { kind, machine, setupPort });
    return { port, url: machine.urlAt(port) };
  },
  runScript: async (port: number, text: string) => (await activate(port)).machine.runScript(text),
  wasUsed: async (port: number) => stores.get(port)!.setupPort.wasUsed,
  async snapshot(port: number) {
    const { machine, setupPort } = await activate(port);
    setupPort.detach();
    await machine.snapshot();
  },
  generatedColumns: async (port: number) => (await activate(port)).machine.generatedColumns?.(),
  async begin(port: number, startTime: number) {
    const store = await activate(port);
    store.setupPort.isSearching = true;
    if (store.setupPort.wasUsed) await operations.snapshot(port);
    const greeting = await store.machine.begin(startTime);
    store.states = new ServerStates(store.machine, wireProtocols[store.kind]);
    return { greeting, exact: await store.states.initial(true), merged: await store.states.initial(false) };
  },
  step: async (port: number, state: number, request: ServerRequest) => (await statesAt(port)).step(state, request),
  entries: async (port: number, view: number) => stores.get(port)!.states!.views[view]!,
  verify: async (port: number) => (await statesAt(port)).verify(),
  async end(port: number, isIntact: boolean) {
    const store = await activate(port);
    store.states = undefined;
    await store.machine.end(isIntact);
    store.setupPort.isSearching = false;
  },
  release: async (port: number) => stores.get(port)?.machine.release?.(),
  async close(port: number) {
    if (!stores.has(port)) return;
    const { machine, setupPort } = await activate(port);
    stores.delete(port);
    setupPort.close();
    await machine.close();
  },
  stop: async () => void (await stopServers()),
};
