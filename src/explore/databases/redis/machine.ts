/** A Redis store: a private server, and the keys and scripts that `setup` has left on it. */
import type { Machine, MachineOptions } from "../core/server.ts";
import { Client, socketPathOf } from "./client.ts";
import { restoreKeys, saveKeys } from "./keyspace.ts";
import { launch } from "./launch.ts";
import type { Value } from "./resp.ts";
import { Sessions } from "./sessions.ts";
import { createSetupFilter, runSetupText } from "./setup.ts";
import { Translator } from "./translator.ts";

export async function createRedisMachine(options: MachineOptions): Promise<Machine> {
  const { server, admin, greeting } = await launch(options);
  const translator = new Translator(await admin.ask(["COMMAND"]));
  const sessions = new Sessions(server, admin, translator);
  let keys: readonly Value[] = [];
  let scripts: ReadonlyMap<string, string> = new Map();
  let startTime = options.now;

  /** Each key has the time to live at `now` that it had in `setup`. */
  async function restore(isExact: boolean, now: number): Promise<void> {
    await sessions.reset(isExact, now);
    await restoreKeys(admin, keys, now - options.now);
    translator.scripts = new Map(scripts);
    translator.draws = 0;
  }

  return {
    socketPath: socketPathOf(server),
    urlAt: (port) => `redis://default:${server.password}@127.0.0.1:${port}/0`,
    createSetupFilter: () => createSetupFilter(translator, options.now),
    async runScript(text) {
      const client = await Client.open(server);
      await runSetupText(text, client, translator, options.now).finally(() => client.close());
    },
    async snapshot() {
      keys = await saveKeys(admin);
      scripts = new Map(translator.scripts);
    },
    async begin(time) {
      startTime = time;
      return JSON.stringify(greeting);
    },
    reset: (isExact) => restore(isExact, startTime),
    apply: (request) => sessions.apply(request),
    observe: () => sessions.observe(),
    suspend: () => sessions.reset(false, startTime),
    end: () => restore(false, options.now),
    close: () => server.stop(),
  };
}
