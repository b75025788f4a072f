/**
 * Tests that `compare --queue` and `simulate --queue` report exactly what a local run does, with the worker's copy of the
 * code in another folder, and that a worker runs no other code.
 */
// @module-tag slow
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { createExecutor } from "../../../../../src/apps/cli/jobs/execute.ts";
import { disk } from "../../../../../src/host/host.ts";
import { createFakeHost, type FakeSettings } from "../../../../unit/apps/cli/fake-host.ts";
import { FakeQueue, type FakeWorker, observe, packageWithPage } from "./fake-queue.ts";

const home = packageWithPage();
afterAll(() => rmSync(home, { recursive: true }));
cpSync("spec", join(home, "spec"), { recursive: true });

function write(path: string, text: string): string {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), text);
  return join(home, path);
}

write("client/lock.spec", readFileSync("test/unit/conformance/compare/lock.spec", "utf8"));
const searches = "searches: { one: { set: { Clients: 1 } }, two: {}, three: { set: { Clients: 3 } } }";

/** Writes a lock server for the client and for the worker, which has no model. `before` runs at the start of each step. */
function protocol(name: string, { before = "", forgets = false, settings = searches } = {}): string {
  for (const side of ["client", "worker/checkout"]) {
    write(
      `${side}/lib/${name}-server.mjs`,
      `export const server = {
  recover: (disk) => ({ holder: disk.holder }),
  step(state, input) {
    ${before}
    if (input.type === "Release") return { state: { holder: null }, store: { holder: null } };
    if (input.type !== "Request") return undefined;
    if (state.holder) return { send: { type: "Refuse", to: input.from } };
    const won = { holder: input.from };
    return { state: won, ${forgets ? "" : "store: won, "}send: { type: "Grant", to: input.from } };
  },
};`,
    );
    write(
      `${side}/${name}/index.mjs`,
      `import { server } from "../lib/${name}-server.mjs";
export default { model: "lock.spec", processes: { Server: server }, ${settings} };`,
    );
  }
  return join(home, "client", name);
}

const right = protocol("right");
const forgetful = protocol("forgetful", { forgets: true });
const third = protocol("third", { before: 'if (input.from === "c3" && state.holder) throw new Error("too many");' });
const clocked = protocol("clocked", { before: "Date.now();" });
const sized = protocol("sized", {
  before: 'if (input.from === "c4" && state.holder === "c3") return {};',
  settings: "sizes: [{ Clients: 3 }, { Clients: 4 }]",
});

const hostWith = (settings?: FakeSettings, packageFolder = home) => ({
  ...createFakeHost(new Map(), settings),
  ...{ kind: disk.kind, read: disk.read, list: disk.list, packageFolder },
});
const folders = [join(home, "worker")];
const queueWith = (worker?: FakeWorker) => new FakeQueue({ host: hostWith(), folders, ...worker });

async function expectSame(args: readonly string[], packageFolder = home) {
  const queue = queueWith();
  // The queued run is first, because it must see Node load the modules.
  const queued = await observe(args, hostWith({}, packageFolder), queue);
  const local = await observe(args, hostWith({}, packageFolder));
  expect(queued).toEqual(local);
  expect(queue.jobs.length).toBeGreaterThan(0);
  expect(JSON.stringify([queue.shared, queue.jobs])).not.toContain("state.holder");
  expect(queue.isClosed).toBe(true);
  return local;
}

const reports = ["--junit", "r.xml", "--sarif", "r.sarif", "--html", "r.html"];

describe("queued searches equal local ones", () => {
  it.each([
    ["correct code", [right, ...reports], 0, "of 3 searches"],
    ["a violation in the first search", [forgetful, "--test-out", "again.test.mjs", ...reports], 12, "not conform"],
    ["a violation in the last search", [third, "--json"], 12, "too many"],
    ["warnings with locations", [clocked, "--search", "one"], 15, "client/lib/clocked-server.mjs:4"],
    ["a limit in one search", [right, "--max-states", "30", "--json"], 3, "--max-states"],
    ["one search with settings", [right, "--set", "Clients=1", "--engine", "interpreter"], 0, "conforms"],
  ])("with %s", async (_, args, exit, text) => {
    const local = await expectSame(["compare", ...args]);
    expect(local.output).toContain(text);
    expect(local.exit).toBe(exit);
  });
});

describe("queued seeds equal local ones", () => {
  it.each([
    ["correct code", [right, "--seeds", "12", ...reports], 0, "12 simulated runs"],
    ["a violation", [forgetful, "--seed", "5", "--seeds", "20", ...reports], 12, "--seed 5"],
    ["a violation at another size", [sized, "--seeds", "15", "--json"], 12, "Clients"],
    ["warnings with locations", [clocked, "--seed", "3"], 15, "client/lib/clocked-server.mjs:4"],
  ])("with %s", async (_, args, exit, text) => {
    const local = await expectSame(["simulate", ...args]);
    expect(local.output).toContain(text);
    expect(local.exit).toBe(exit);
  });
});

it.each([
  "simulate two-phase-commit --seeds 4 --validate all --json",
  "simulate primary-backup --seeds 12 --json",
  "compare two-phase-commit --search small --json",
])("`%s` needs no folder on the worker", async (command) => {
  expect((await expectSame(command.split(" "), resolve("."))).exit).toBe(0);
});

describe("a worker refuses", () => {
  const refusal = async (path: string, worker?: FakeWorker) => {
    const { exit, errors } = await observe(
      ["compare", path, "--search", "one"],
      hostWith({ columns: 300 }),
      queueWith(worker),
    );
    expect(exit).toBe(151);
    return errors;
  };
  const marker = join(home, "ran");
  const marks = `import { writeFileSync } from "node:fs"; writeFileSync(${JSON.stringify(marker)}, "");`;

  it("a copy whose import differs, without running it", async () => {
    const path = protocol("edited");
    write("worker/checkout/lib/edited-server.mjs", `${marks} export const server = {};`);
    expect(await refusal(path)).toContain("its copy of `edited` has a different content hash");
    expect(existsSync(marker)).toBe(false);
  });

  it("code outside its folders, also behind a symbolic link", async () => {
    mkdirSync(join(home, "other"));
    symlinkSync(right, join(home, "other/right"));
    expect(await refusal(right, { folders: [join(home, "other")] })).toContain("no protocol `right` in its folders");
    expect(await refusal(right, { folders: [] })).toContain("without `--protocols`");
  });

  it("further jobs after its files have changed", async () => {
    const queue = queueWith();
    await observe(["compare", protocol("changing"), "--search", "one"], hostWith(), queue);
    const execute = createExecutor(hostWith());
    const run = () => execute(queue.shared[0], queue.jobs[0], { folders, cores: 1, memoryShare: 1, progress() {} });
    expect(await run()).toHaveProperty("result");
    write("worker/checkout/lib/changing-server.mjs", "export const server = {};");
    expect(await run()).toEqual({ refused: "its `../lib/changing-server.mjs` changed during the run" });
  });

  it("a batch with a command line, or with a path as the name of a bundled protocol", async () => {
    const queue = queueWith();
    await observe(["compare", right, "--search", "one"], hostWith(), queue);
    const shared = queue.shared[0] as { protocol: object };
    const run = (change: object) =>
      createExecutor(hostWith())({ ...shared, protocol: { ...shared.protocol, ...change } }, queue.jobs[0], {
        ...{ folders, cores: 1, memoryShare: 1, progress() {} },
      });
    await expect(run({ run: ["Server=true"] })).rejects.toThrow("the job is invalid at `protocol`");
    expect(await run({ name: right, code: undefined })).toEqual({ refused: expect.stringContaining("no bundled") });
  });
});

describe("a queued command does not pass", () => {
  it.each(["compare", "simulate"])("after Ctrl-C in %s", async (command) => {
    const queue = queueWith({ tamper: () => undefined });
    const args = [command, right, "--set", "Clients=1", ...(command === "simulate" ? ["--seeds", "2"] : [])];
    expect((await observe(args, hostWith({ interruptAfter: 3 }), queue)).exit).toBe(130);
    expect(queue.isClosed).toBe(true);
  });

  it("at the time limit, if the awaited run is in a step that does not return", async () => {
    // The clock stands still until the campaign has used the first job and has polled for the second a few times.
    let polls = Number.NEGATIVE_INFINITY;
    const host = {
      ...hostWith(),
      now: () => Math.max(0, polls - 4) * 1000,
      yieldToEventLoop: async () => void polls++,
    };
    const tamper: FakeWorker["tamper"] = (outcome) => {
      if (outcome.index > 0) return undefined;
      polls = 0;
      return outcome;
    };
    const queue = queueWith({ tamper, heldProgress: { beat: 1, seed: 13 } });
    const { exit, output } = await observe(["simulate", right, "--set", "Clients=1", "--max-time", "1"], host, queue);
    expect(output).toContain("seed 13");
    expect(exit).toBe(3);
  });

  it("if a seed fails only on a worker", async () => {
    const path = protocol("located", {
      before: 'if (import.meta.url.includes("/checkout/")) throw new Error("here");',
    });
    const { exit, errors } = await observe(["simulate", path, "--seeds", "2"], hostWith(), queueWith());
    expect(errors).toContain("seed 1 fails on a worker but not on this machine");
    expect(exit).toBe(151);
  });

  it.each([
    [["compare", right, "--run", "Server=true"], "`--run` cannot be combined"],
    [["simulate", right, "--seed", "1", "--trace-out", "t.jsonl"], "`--trace-out` cannot be combined"],
    [
      [
        "compare",
        write(
          "client/external.mjs",
          'import { program } from "lockstep"; export default { model: "lock.spec", processes: { Server: program("true") } };',
        ),
      ],
      "cannot check external programs",
    ],
  ])("with %j", async (args, message) => {
    const { exit, errors } = await observe(args, hostWith(), queueWith());
    expect(errors).toContain(message);
    expect(exit).toBe(151);
  });
});
