/** Runs `check worker` and commands with `--queue` from the installed package, against a real server. */
// @module-tag slow
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedProject } from "../installed/package.ts";
import { type Program, Testbed, until } from "./processes.ts";

const root = path.resolve(import.meta.dirname, "../../..");
const folder = mkdtempSync(path.join(tmpdir(), "lockstep-queue-projects-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const model = `model Counter
param Last = 3
param Limit = 3
state n: 0..Last = 0
action up when n < Limit { n += 1 }
terminal when n = Last
invariant Small: n < 5
check default {} expect holds
check large { Last = 6, Limit = 6 } expect violates Small
check stuck { Limit = 2 } expect holds
check sizes for Last in 1..7 { Limit = Last } expect holds
`;

/** Returns a copy of the installed project with the optional packages. */
async function projectWithQueue(name: string): Promise<string> {
  const modules = path.join(folder, name, "node_modules");
  cpSync(path.join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  for (const peer of ["bullmq", "ioredis"])
    symlinkSync(path.join(root, "node_modules", peer), path.join(modules, peer));
  return path.join(folder, name);
}

let project = "";
/** The project of the clients. Workers have none of its files. */
let clientFolder = "";
beforeAll(async () => {
  project = await projectWithQueue("workers");
  clientFolder = await projectWithQueue("clients");
  writeFileSync(path.join(clientFolder, "counter.spec"), model);
});

/** Makes a worker's runners block at their start, so that it holds its job for as long as a test needs. */
function holdingJobs(): object {
  const file = path.join(folder, "hold.mjs");
  const wait = "await new Promise(() => setInterval(() => process.connected || process.exit(), 100))";
  writeFileSync(file, `if (process.argv[1]?.endsWith("job-runner.js")) ${wait};`);
  return { NODE_OPTIONS: `--import ${pathToFileURL(file)}` };
}

class Bed extends Testbed {
  check(args: readonly string[], environment: object = {}, where = clientFolder): Program {
    const cli = path.join(where, "node_modules/lockstep/dist/cli.js");
    return this.start(process.execPath, [cli, ...args], { LOCKSTEP_QUEUE_WAIT: "250", ...environment }, where);
  }

  async worker(args: readonly string[] = [], environment: object = {}, where = project): Promise<Program> {
    const worker = this.check(["worker", this.url, "--concurrency", "1", ...args], environment, where);
    await worker.prints(/is ready/);
    return worker;
  }
}

const withServer =
  (test: (bed: Bed) => Promise<void>, ...settings: readonly string[]) =>
  async () => {
    const bed = new Bed();
    try {
      await bed.startServer(...settings);
      await test(bed);
    } finally {
      await bed.close();
    }
  };

const endOf = async (program: Program) => ({
  exit: await program.exit,
  output: program.output,
  errors: program.errors,
});

/** The exit code and the JSON report, without measurements. */
async function reportOf(program: Program) {
  const { exit, output, errors } = await endOf(program);
  const isMeasured = /seconds|memory|bytes|workers/i;
  return { exit, errors, report: JSON.parse(output, (key, value) => (isMeasured.test(key) ? undefined : value)) };
}

const checkAll = ["counter.spec", "--all", "--seed", "1", "--json"];

describe.concurrent("--queue and check worker", () => {
  const restarts = [
    ["with persistence", ["--appendonly", "yes"]],
    ["without persistence", []],
  ] as const;
  for (const [name, settings] of restarts)
    it(
      `report what a local run does when a worker is killed, one joins late, and Redis restarts ${name}`,
      withServer(
        async (bed) => {
          const local = await reportOf(bed.check(checkAll));
          expect(local.exit).toBe(1);
          const [killed, interrupted] = await Promise.all([0, 1].map(() => bed.worker([], holdingJobs())));
          const queued = bed.check([...checkAll, "--queue", bed.url]);
          await Promise.all([killed!.prints(/started/), interrupted!.prints(/started/)]);
          await killed!.stop("SIGKILL");
          const late = await bed.worker();
          await late.prints(/finished/);
          await bed.server.stop("SIGTERM");
          await interrupted!.prints(/lost the connection/);
          await bed.restartServer();
          await interrupted!.prints(/reconnected/);
          expect(await interrupted!.stop("SIGINT")).toBe(0);
          expect(await reportOf(queued)).toEqual(local);
          expect(await bed.keys()).toEqual([]);
          expect([await late.stop("SIGTERM"), late.errors]).toEqual([0, ""]);
        },
        ...settings,
      ),
    );

  it(
    "report each problem with the queue in one line, without the password",
    withServer(
      async (bed) => {
        const url = (password: string) => bed.url.replace("//", `//:${password}@`);
        const fails = async (program: Program, message: RegExp) => {
          const { exit, output, errors } = await endOf(program);
          expect(errors).toMatch(message);
          expect([exit, errors.trimEnd().split("\n").length]).toEqual([151, 1]);
          expect(output + errors).not.toContain("hush");
        };
        const withoutPackages = bed.check(["worker", url("hush")], {}, await installedProject());
        await fails(withoutPackages, /bullmq is not installed .* npm install --save-dev "bullmq@\S+" "ioredis@/);
        const impatient = { LOCKSTEP_QUEUE_WAIT: "0.2" };
        await fails(bed.check([...checkAll, "--queue", url("hush")], impatient), /^error\[queue\] .* has no workers/);
        expect(await bed.keys({ password: "hush" })).toEqual([]);
        await fails(bed.check([...checkAll, "--queue", url("hush-wrong")]), /user name or password is wrong/);
        await fails(bed.check(["worker", bed.url]), /requires a password; set LOCKSTEP_QUEUE_PASSWORD/);
        await fails(bed.check(["worker", bed.url, "--protocols", "absent"]), /there is no folder `absent`/);
        expect(JSON.stringify(await endOf(bed.check(["wroker", url("hush"), "--json"])))).not.toContain("hush");
        await bed.server.stop("SIGKILL");
        await fails(bed.check(["worker", url("hush")]), /cannot connect to the queue at redis:\/\/127/);
        await fails(bed.check([...checkAll, "--queue", url("hush")]), /the connection was refused/);
      },
      "--requirepass",
      "hush",
    ),
  );

  it(
    "report what a local run does for walks, searches and seeds, with the code in another folder",
    withServer(async (bed) => {
      const lock = readFileSync(path.join(root, "examples/lock/index.mjs"), "utf8").replace(
        "export default {",
        "export default { searches: { one: { set: { Clients: 1 } }, two: {} },",
      );
      for (const where of [clientFolder, path.join(project, "checkout")]) {
        mkdirSync(where, { recursive: true });
        writeFileSync(path.join(where, "right.mjs"), lock);
        writeFileSync(path.join(where, "forgetful.mjs"), lock.replace("store: won, ", ""));
      }
      cpSync(path.join(root, "examples/lock/lock.spec"), path.join(clientFolder, "lock.spec"));
      await bed.worker(["--protocols", "checkout"]);
      const commands = {
        "counter.spec --simulate --walks 5000 --set Limit=6 --set Last=6": 12,
        "compare right.mjs --coverage": 0,
        "compare forgetful.mjs": 12,
        "simulate right.mjs --seeds 30": 0,
        "simulate forgetful.mjs": 12,
      };
      for (const [command, exit] of Object.entries(commands)) {
        const args = [...command.split(" "), "--json"];
        const [local, queued] = await Promise.all(
          [args, [...args, "--queue", bed.url]].map((one) => reportOf(bed.check(one))),
        );
        expect(queued, command).toEqual(local);
        expect(local!.exit, command).toBe(exit);
      }
      expect(await bed.keys()).toEqual([]);
    }),
  );

  it(
    "leave no keys after Ctrl-C",
    withServer(async (bed) => {
      const worker = await bed.worker([], holdingJobs());
      const queued = bed.check([...checkAll, "--queue", bed.url]);
      await worker.prints(/started/);
      expect(await queued.stop("SIGINT")).toBe(130);
      expect(await bed.keys()).toEqual([]);
      await worker.prints(/job 1 (stopped|cancelled)/);
    }),
  );

  it(
    "leave a report and no keys after SIGTERM",
    withServer(async (bed) => {
      const worker = await bed.worker([], holdingJobs());
      const queued = bed.check([...checkAll, "--json", "--queue", bed.url]);
      await worker.prints(/started/);
      expect(await queued.stop("SIGTERM")).toBe(143);
      expect([JSON.parse(queued.output).exit, await bed.keys()]).toEqual([130, []]);
    }),
  );

  it(
    "refuse another build with the same version number",
    withServer(async (bed) => {
      const other = await projectWithQueue("other-build");
      appendFileSync(path.join(other, "node_modules/lockstep/dist/index.js"), "\n// Changed.\n");
      const { version } = JSON.parse(readFileSync(path.join(root, "package.json"), "utf8"));
      await bed.worker([], {}, other);
      let errors = "";
      // On a busy machine, the short wait can end before the worker has answered.
      await until(async () => {
        ({ errors } = await endOf(bed.check([...checkAll, "--queue", bed.url], { LOCKSTEP_QUEUE_WAIT: "1" })));
        return !errors.includes("has no workers");
      });
      expect(errors).toMatch(new RegExp(`^[^\n]* refused: it runs Lockstep version ${version} \\(build [^\n]*\n$`));
    }),
  );
});
