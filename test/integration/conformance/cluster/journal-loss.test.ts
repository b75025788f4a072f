/** Tests that a node refuses a data folder that has lost durable data, and accepts whatever a crash can leave. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { prepareFolder } from "../../../../src/conformance/cluster/disk/journal-loss.ts";
import { type Identity, logVersion } from "../../../../src/conformance/cluster/disk/node-log.ts";
import { encodeRecord, encodeRecords } from "../../../../src/conformance/cluster/disk/record-format.ts";
import { recordStartedNodes } from "../../../../src/conformance/cluster/disk/started-nodes.ts";
import { wipeFolder } from "../../../../src/conformance/cluster/disk/wipe.ts";
import { isFailure, refusalOfCluster, refusalOfFolder } from "../../../../src/conformance/cluster/index.ts";
import { writtenShape } from "../../../../src/conformance/cluster/node/durable-data.ts";
import { openNodeFiles } from "../../../../src/conformance/cluster/node/node-files.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";
import { type Files, fillDisk, forEachCrash, intercept, isSync } from "./disk-faults.ts";

const root = mkdtempSync(join(tmpdir(), "lockstep-loss-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const identity: Identity = { lockstep: logVersion, protocol: "Counter", node: "s1", nodes: ["s1", "s2", "s3"] };
const start = { start: { boot: "boot", traced: false } };
const life = ["write", "write", "compact", "write"] as const;

function folderWith(files: Files = {}, folder = mkdtempSync(join(root, "node-"))): string {
  mkdirSync(folder, { recursive: true });
  for (const [name, bytes] of Object.entries(files)) if (bytes) writeFileSync(join(folder, name), bytes);
  return folder;
}

/** Starts a node that stores a counter, and returns the value that it recovered. `acknowledge` gets each synced value. */
function run(folder: string, steps: readonly string[] = [], acknowledge = (_: number) => {}): number {
  const files = openNodeFiles({ folder, printLine() {} }, identity, writtenShape, [], () => expect.unreachable());
  if (isFailure(files)) throw new Error(files.failure);
  const { log } = files;
  const { change, disk } = Object(log.entries.at(-1)?.record);
  const recovered: number = change ?? disk ?? 0;
  let value = recovered;
  try {
    log.begin(start.start);
    for (const step of steps) {
      if (step === "compact") log.compact({ record: { disk: value }, events: [] });
      else {
        log.append(...[++value, ++value].map((change) => ({ record: { change }, events: [] })));
        log.sync();
        acknowledge(value);
      }
    }
    return recovered;
  } finally {
    files.release();
    log.close();
  }
}

const restart = (folder: string, steps?: readonly string[]) => intercept(() => run(folder, steps));

function usedFolder(steps: readonly string[] = life): string {
  const folder = folderWith();
  restart(folder, steps);
  return folder;
}

const stateOf = (folder: string) =>
  ["", ...readdirSync(folder, { recursive: true, encoding: "utf8" })].map((name) => {
    const stats = statSync(join(folder, name));
    return [name, stats.mtimeMs, stats.isFile() && readFileSync(join(folder, name), "hex")];
  });

/** Gives a file each single flipped bit, each zeroed end and each shorter length, and counts the folder's refusals. */
function damage(folder: string, name: string) {
  const file = join(folder, name);
  const whole = readFileSync(file);
  const counts = { refused: 0, accepted: 0 };
  const count = () => counts[refusalOfFolder(folder) ? "refused" : "accepted"]++;
  for (const [at, byte] of whole.entries()) {
    const flips = Array.from({ length: 8 }, (_, bit) => Buffer.from(whole).fill(byte ^ (1 << bit), at, at + 1));
    for (const bytes of [...flips, Buffer.from(whole).fill(0, at)]) {
      writeFileSync(file, bytes, { flag: "r+" });
      count();
    }
    truncateSync(file, at);
    count();
  }
  return counts;
}

const losses: [string, (file: string) => void][] = [
  ["emptied", (file) => truncateSync(file)],
  ["deleted", (file) => rmSync(file)],
  ["zeroed", (file) => writeFileSync(file, readFileSync(file).fill(0))],
  ["cut in its identity", (file) => truncateSync(file, 30)],
  ["cut in its first start", (file) => truncateSync(file, readFileSync(file).indexOf("boot"))],
  ["cut in its snapshot", (file) => truncateSync(file, readFileSync(file).indexOf("events"))],
];

describe("a loss", () => {
  it.each([[[]], [["write"]], [["write", "compact"]], [life]])(
    "of any bit or any end is detected after %j",
    { tags: "slow" },
    (steps) => {
      const folder = usedFolder(steps);
      expect(refusalOfFolder(folder)).toBeUndefined();
      expect(damage(folder, "log").accepted).toBe(0);
    },
  );

  it.each(losses)("is refused until the user accepts it, with or without a marker: %s", (_, lose) => {
    for (const hasMarker of [true, false]) {
      const folder = usedFolder();
      if (!hasMarker) rmSync(join(folder, "synced"));
      lose(join(folder, "log"));
      expect(() => restart(folder)).toThrow("log` is");
      expect(refusalOfFolder(folder)?.hint).toContain(join(folder, "start-empty"));
      writeFileSync(join(folder, "start-empty"), "");
      expect([restart(folder, life), restart(folder)]).toEqual([0, 6]);
      lose(join(folder, "log"));
      expect(() => restart(folder)).toThrow("log` is");
      expect(intercept(() => wipeFolder(folder))).toBeUndefined();
      expect(restart(folder)).toBe(0);
    }
  });

  it("that is accepted twice leaves both journals, until the folder is wiped", () => {
    const folder = usedFolder();
    const names = ["log.damaged", "log.damaged.2"];
    const lines: string[] = [];
    for (const name of names) {
      folderWith({ log: Buffer.from(name), "start-empty": Buffer.alloc(0) }, folder);
      intercept(() => prepareFolder(folder, (line) => lines.push(line)));
      restart(folder);
    }
    expect(lines).toEqual(names.map((name) => `starts empty; its old journal is kept as \`${join(folder, name)}\``));
    expect(names.map((name) => readFileSync(join(folder, name), "utf8"))).toEqual(names);
    intercept(() => wipeFolder(folder));
    expect(readdirSync(folder).join()).not.toContain("damaged");
  });

  it("of the snapshot alone is detected", () => {
    const folder = usedFolder();
    const changes = [5, 6].map((change) => ({ record: { change }, events: [] }));
    expect(() => restart(folderWith({ log: encodeRecords([identity, start, ...changes]) }, folder))).toThrow("is lost");
  });

  it("is detected with one sync for each write", () => {
    const syncsOf = (steps: readonly string[]) => {
      let count = 0;
      intercept(
        () => run(folderWith(), steps),
        (name, args, real) => (isSync(name) ? count++ : real(...args)),
      );
      return count;
    };
    expect(syncsOf(Array(10).fill("write")) - syncsOf([])).toBe(10);
  });
});

describe("no loss:", () => {
  it("a crash or power failure at any point of the first start, a write, a compaction or a restart", {
    tags: "slow",
  }, () => {
    const folder = folderWith();
    const images = new Map<string, [Files, number]>();
    let acknowledged = 0;
    const work = () => {
      for (const steps of [life, ["write"]]) run(folder, steps, (value) => (acknowledged = value));
    };
    forEachCrash(folder, ["log", "synced", "parameters.json"], work, (files) =>
      images.set(JSON.stringify(files), [files, acknowledged]),
    );
    expect(images.size).toBeGreaterThan(100);
    for (const [files, least] of images.values()) {
      const copy = folderWith(files);
      const recovered = restart(copy, ["write"]);
      expect(recovered).toBeGreaterThanOrEqual(least);
      expect(restart(copy)).toBe(recovered + 2);
    }
  });

  it("a full disk at any point of the first start, a write or a compaction", { tags: "slow" }, () => {
    let count = 0;
    for (let isFull = true; isFull; count++) {
      const folder = join(folderWith(), "s1");
      let acknowledged = 0;
      isFull = fillDisk(count, () => run(folder, life, (value) => (acknowledged = value)));
      expect(restart(folder), `after ${count} operations`).toBeGreaterThanOrEqual(acknowledged);
    }
    expect(count).toBeGreaterThan(40);
  });

  it("any damage to the marker alone", () => expect(damage(usedFolder(), "synced").refused).toBe(0));

  it("a compaction by a release that does not know the marker", () => {
    const log = encodeRecords([identity, start, start, { record: { disk: 9 }, events: [] }]);
    expect(restart(folderWith({ log }, usedFolder(Array(5).fill("write"))))).toBe(9);
  });

  it("a first start of such a release that failed to listen", () =>
    expect(restart(folderWith({ log: encodeRecords([identity]), "parameters.json": Buffer.from("{}") }))).toBe(0));

  it("a needless `start-empty`", () => {
    const folder = folderWith({ "start-empty": Buffer.alloc(0) }, usedFolder());
    expect(restart(folder)).toBe(6);
    expect(readdirSync(folder)).not.toContain("start-empty");
  });
});

it.each([
  ["it is listed", ["s1", "s2"], ["s3"], "s2"],
  ["it is a listed spare node", ["s1", "s3"], ["s3"], "s3"],
  ["the cluster's first start was interrupted", [], [], undefined],
  ["there is no list", undefined, ["s3"], "s2"],
  ["there is no list, and it is spare", undefined, ["s2", "s3"], undefined],
])("a node's folder is missing, and %s", (_, started, spare, lost) => {
  const folder = folderWith();
  restart(join(folder, "s1"));
  if (started) recordStartedNodes(folder, started);
  expect(refusalOfCluster({ folder, nodes: identity.nodes, spare })?.failure).toBe(
    lost && `\`${join(folder, lost, "log")}\` is missing, but the node has run before`,
  );
});

it("a marker or a list from a newer version is refused", () => {
  const marked = folderWith({ synced: encodeRecord({ lockstep: "synced/2" }, 0) });
  expect(refusalOfFolder(marked)?.failure).toContain("has the format synced/2");
  const listed = folderWith({ "started-nodes.json": Buffer.from('{"lockstep":"started-nodes/2"}') });
  expect(refusalOfFolder(join(listed, "s1"))?.failure).toContain("has the format started-nodes/2");
});

describe("a committed transaction", { tags: "slow" }, () => {
  const committed = folderWith();
  const options = "two-phase-commit --nodes 1 --data . --wait patience=600000".split(" ");
  const cluster = (cwd: string, script: string) => runProgram(["cluster", ...options, "--do", script], { cwd });
  beforeAll(async () => {
    expect((await cluster(committed, "prepare r1; run; kill coordinator")).exit).toBe(0);
  }, 300_000);

  it.each([
    ["journal", (folder: string) => truncateSync(join(folder, "log"))],
    ["folder", (folder: string) => rmSync(folder, { recursive: true })],
  ])("is not aborted by a coordinator that has lost its %s", async (_, lose) => {
    const cwd = folderWith();
    cpSync(committed, cwd, { recursive: true });
    lose(join(cwd, "coordinator"));
    const before = stateOf(cwd);
    const refusal = { exit: 151, errors: expect.stringMatching(/^error\[unusable-data\].*has run before.*restore/s) };
    expect(await cluster(cwd, "status")).toMatchObject(refusal);
    const node = "node two-phase-commit --node coordinator --peers :1,:2 --data coordinator --until-input-ends";
    expect(await runProgram(node.split(" "), { cwd })).toMatchObject(refusal);
    expect(stateOf(cwd)).toEqual(before);
  });

  it("survives a restart", async () =>
    expect((await cluster(committed, "outcome coordinator")).answers).toEqual([
      'coordinator: outcome outcome="Committed"',
    ]));
});
