/**
 * Compares `explore` with Node itself. Generated programs run as real processes over loopback, and some are killed. Each
 * real outcome must be one that `explore` finds, and none that it finds may break an order that Node guarantees.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import path from "node:path";
import { expect, it } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import { compareGenerated, NothingCompared } from "../../comparisons.ts";
import type { Sample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { endsOf } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";

class Store {
  count = 0;
  reports: string[] = [];
  next() {
    return ++this.count;
  }
  report(events: string) {
    this.reports = [...this.reports, events].sort();
    return 0;
  }
}

const longDelay = 15;
const schedulers = {
  tick: (callback) => `process.nextTick(${callback});`,
  promise: (callback) => `Promise.resolve().then(${callback});`,
  immediate: (callback) => `setImmediate(${callback});`,
  timeout: (callback) => `setTimeout(${callback}, 0);`,
  long: (callback) => `setTimeout(${callback}, ${longDelay});`,
  call: (callback) => `db.next().then(${callback});`,
};
/** Statements whose callbacks never run. */
const decoys = [
  'clearTimeout(setTimeout(() => events.push("cleared"), 0));',
  'clearImmediate(setImmediate(() => events.push("cleared")));',
  'setTimeout(() => db.report("kept alive"), 600_000).unref();',
];

const isMicrotask = (kind: string) => kind === "tick" || kind === "promise";

/** Whether Node runs `first` before `second`, if a callback of the kind `parent` schedules both. */
function isGuaranteed(parent: string, first: string, second: string, isEarlier: boolean): boolean {
  if (first === second) return isEarlier && first !== "call";
  if (isMicrotask(first) && isMicrotask(second))
    return (first === "promise") === (parent === "promise" || parent === "call");
  if (first !== "immediate" || isMicrotask(second)) return isMicrotask(first);
  return parent === "call" || ((parent === "timeout" || parent === "long") && second !== "call");
}

function generate(below: (count: number) => number, size: number, mayWait: boolean) {
  const kinds = ["tick", "promise", "immediate", "immediate", "immediate", "timeout", "timeout", "call", "call"];
  const events = [{ kind: "start", children: [] as number[] }];
  for (let id = 1; id <= size; id++) {
    events[below(Math.ceil(id * 0.6))].children.push(id);
    events.push({ kind: mayWait && id === 2 ? "long" : kinds[below(kinds.length)], children: [] });
  }
  const bodyOf = (id: number): string =>
    events[id].children
      .map(
        (child) =>
          (decoys[below(12)] ?? "") +
          schedulers[events[child].kind](`(value) => { ${bodyOf(child)} note(${child}, value); }`),
      )
      .join("\n");
  const text = `const events = [];
    export function run(db) {
      const note = (id, value = "") => events.push(id + ":" + value) === ${size} && db.report(events.join(" "));
      ${bodyOf(0)}
    }`;
  const orders = events.flatMap(({ kind, children }) =>
    children.flatMap((first) =>
      children
        .filter((second) => isGuaranteed(kind, events[first].kind, events[second].kind, first < second))
        .map((second) => [first, second]),
    ),
  );
  return { text, orders, calls: events.filter(({ kind }) => kind === "call").length + 1 };
}

/**
 * Runs one node to its end. Its process is killed and started again when its call number `killAt` arrives. Returns false
 * if the machine paused it within a callback, in which case the caller repeats the run.
 */
async function runNode(file: string, calls: number, store: Store, below: (count: number) => number, killAt: number) {
  let received = 0;
  const server = createServer({ noDelay: true }, (socket) =>
    socket
      .on("error", () => {})
      .on("data", (data) => {
        const [method, argument] = JSON.parse(String(data));
        if (++received === killAt) child.kill("SIGKILL");
        if (child.killed && below(2) === 0) return;
        const answer = JSON.stringify(store[method](argument));
        if (child.killed) return;
        if (below(2) === 0) socket.write(answer);
        else setTimeout(() => socket.write(answer), below(3) * below(12));
      }),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const words = [path.join(import.meta.dirname, "real-node-process.mjs"), file, server.address().port, calls];
  const child = spawn(process.execPath, words.map(String), { stdio: "inherit", env: {} });
  const [code] = await once(child, "exit");
  await once(server.close(), "close");
  if (child.killed) return runNode(file, calls, store, below, 0);
  expect([0, 75]).toContain(code);
  return code === 0;
}

/** About one program in 200 has so many orders that its search would take minutes, and end inconclusive. */
const maxStates = 30_000;

/** Adds the program's file, and the ends that `explore` finds. */
async function explored(
  program: ReturnType<typeof generate>,
  names: string[],
  faults: { crash: number; late: number },
) {
  const file = project({ "app.mjs": program.text });
  const nodes = Object.fromEntries(names.map((name) => [name, ({ db, load }) => load(file).run(db)]));
  // A busy machine can stall a process for the length of the long timer. `until` keeps lateness from the unref'ed one.
  const stalls = faults.late ? [longDelay] : [];
  const options = { stores: { db: new Store() }, nodes, faults, stalls, until: 1000, maxStates };
  const found = await endsOf(options, ({ db }) => db).catch((error) => {
    throw error.result?.cause === "maxStates" ? new NothingCompared("the search is too large") : error;
  });
  return { ...program, file, found };
}

export function realNodeTests(sample: Sample): void {
  const [programs, runs] = sample.isExtended ? [200, 8] : [24, 4];
  for (const [at, seed] of sample.seeds(programs).entries())
    it(`finds every outcome of real processes, program ${at + 1}`, slowIf(at > 1), async () => {
      const next = sfc32([seed, 3, 4], 12);
      const below = (count: number) => next() % count;
      const {
        names = ["a"],
        size,
        crash = 0,
        late = 0,
      } = [{ size: 8 }, { size: 6, late: 1 }, { size: 4, crash: 1 }, { size: 3, names: ["a", "b"] }][at % 4];
      const [{ text, orders, calls, file, found }] = await compareGenerated(1, () =>
        explored(generate(below, size, late > 0), names, { crash, late }),
      );

      for (const report of new Set(found.flatMap((end) => JSON.parse(end).reports))) {
        const ids = report.split(" ").map((event) => Number.parseInt(event, 10));
        expect(ids.filter(Number.isInteger), text).toHaveLength(size);
        expect(
          orders.filter(([first, second]) => ids.indexOf(first) > ids.indexOf(second)),
          `${report}\n${text}`,
        ).toEqual([]);
      }
      for (let run = 0; run < runs; ) {
        const store = new Store();
        const valid = await Promise.all(
          names.map(() => runNode(file, calls, store, below, crash * (1 + below(calls)))),
        );
        if (valid.includes(false)) continue;
        run++;
        expect(found, `${JSON.stringify(store)}\n${text}`).toContain(JSON.stringify(store));
      }
    });
}
