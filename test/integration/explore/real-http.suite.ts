/**
 * Runs generated HTTP clients against real server processes, some of which are killed. Every outcome must be among those
 * that `explore` finds for the same program.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import type { Sample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { endsOf, Log } from "../../unit/explore/outcomes.ts";
import { createServer, runClient } from "./http-programs.mjs";

/** What goes wrong: the server is killed or drops the connection, or the client aborts. */
const troubles = ["kill", "drop", "abort"] as const;
type Program = ReturnType<typeof generate>;

function generate(seed: number, client: string, trouble: (typeof troubles)[number]) {
  const next = sfc32([seed, client.length, troubles.indexOf(trouble)], 12);
  const pick = <Item>(...items: Item[]): Item => items[next() % items.length]!;
  const steps = Array.from({ length: pick(0, 1, 2, 3, 3, 4) }, () =>
    pick("pause", "pause", "headers", "small", "small", "large"),
  );
  // A reset that follows data at once can look like a normal close, depending on when the client reads.
  const drop = steps.every((step) => step === "pause") ? pick("reset", "destroy") : "destroy";
  return {
    client,
    isKilled: trouble === "kill",
    handler: trouble === "drop" ? [...steps, drop] : steps,
    hasLength: pick(false, true),
    ...pick<object>({ method: "GET" }, { method: "POST", body: "order" }),
    abort: trouble === "abort" ? pick("anyTime", "anyTime", "afterHeaders", "body") : undefined,
    requests: trouble === "abort" ? 1 : 2,
  };
}

/** What a killed server has seen is lost with it. */
const outcomeText = (client: string, closes: readonly string[] | undefined): string =>
  closes ? `${client} | server: ${closes.toSorted()}` : client;

async function exploredOutcomes(program: Program): Promise<string[]> {
  const nodes = {
    api({ time }) {
      const closes = [];
      createServer(program, time.pause, closes).listen(80);
      return closes;
    },
    // Only the server is killed in the real runs, so the outcomes after a crash of the client must not count.
    client: async ({ time, starts }) =>
      (await starts.add(1)) > 1 ? "restarted" : runClient(program, time.pause, "http://api/"),
  };
  const options = {
    stores: { time: { pause() {} }, starts: new Log() },
    nodes,
    faults: { crash: Number(program.isKilled) },
  };
  const ends = await endsOf(
    options,
    (world) => outcomeText(world.client, program.isKilled ? undefined : world.api),
    "allRejected",
  );
  return ends.map((end) => JSON.parse(end));
}

/** The server is killed at its report of progress number `killAt`, or for 0 when the client starts. */
async function realOutcome(program: Program, killAt: number | undefined): Promise<string> {
  const server = fork(new URL("http-server-process.mjs", import.meta.url), [JSON.stringify(program)], { execArgv: [] });
  const exited = once(server, "exit");
  try {
    const [port] = await once(server, "message");
    let progress = 0;
    server.on("message", () => ++progress === killAt && server.kill("SIGKILL"));
    const running = runClient(program, () => sleep(Math.random() * 40), `http://127.0.0.1:${port}/`);
    if (killAt === 0) server.kill("SIGKILL");
    const client = await running;
    if (program.isKilled) return outcomeText(client, undefined);
    const closes = await new Promise<string[]>((resolve) =>
      server.on("message", (message) => Array.isArray(message) && resolve(message)).send("report"),
    );
    return outcomeText(client, closes);
  } finally {
    server.kill("SIGKILL");
    await exited;
  }
}

export function realHttpTests(sample: Sample): void {
  for (const client of ["fetch", "node:http"])
    for (const trouble of troubles)
      it(
        `finds every real outcome of ${client}: ${trouble}`,
        slowIf(client !== "fetch" || trouble !== "kill"),
        async () => {
          for (const seed of sample.seeds(sample.isExtended ? 25 : 3)) {
            const program = generate(seed, client, trouble);
            const real = new Set([await realOutcome(program, undefined)]);
            // The last kill hits the second request, which uses the connection again.
            const runs = program.isKilled ? 3 + program.handler.filter((step) => step === "pause").length : 1;
            for (let run = 0; run < runs; run++)
              real.add(await realOutcome(program, program.isKilled ? run : undefined));
            const explored = await exploredOutcomes(program);
            const missed = [...real].filter((outcome) => !explored.includes(outcome));
            expect.soft(missed, `seed ${seed}: ${JSON.stringify(program)}\n${explored.join("\n")}`).toEqual([]);
          }
        },
      );
}
