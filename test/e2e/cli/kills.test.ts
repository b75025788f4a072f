/**
 * Kills, interrupts and starves `--disk` searches, and checks that `--resume` ends with the counts of an undisturbed
 * search. Faults are placed by counting file operations (`io-faults.mjs`) rather than by timers.
 */
// @module-tag slow
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { standardSample } from "../../sample.ts";
import { project } from "../editors/project.ts";
import {
  atCommit,
  expectResumes,
  installProgram,
  newFolder,
  onDisk,
  resultOf,
  run,
  start,
  twoPhase,
} from "./disk-search.ts";
import { randomKillTests } from "./kills.suite.ts";

describe.skipIf(process.platform === "win32")("a search on disk", () => {
  beforeAll(installProgram);

  test("has the same counterexample after kills, also after one at the very end", async () => {
    const path = join(project({}), "dials.spec");
    writeFileSync(
      path,
      "model Dials\nprocess Dial as d[1..5] ordered { durable x: 0..9 = 0 action turn when x < 9 { x += 1 } }\n" +
        "invariant Below: sum(p.x for p in Dial) < 30\n",
    );
    const { trace, states, transitions, depth } = resultOf(await run([path, "--workers=1", "--json"]));
    const args = [path, "--max-memory=1MiB", "--disk", newFolder(), "--json"];
    expect((await run([...args, "--checkpoint-every=0"], atCommit(9))).signal).toBe("SIGKILL");
    const atEnd = { fault: "SIGKILL", call: "rename", file: "manifest" };
    expect((await run([...args, "--resume"], atEnd)).signal).toBe("SIGKILL");
    const ran = await run([...args, "--resume"]);
    expect([ran.code, resultOf(ran)]).toMatchObject([
      12,
      { trace: { states: trace.states }, states, transitions, depth },
    ]);
  });

  test.each([
    ["SIGINT", 130],
    ["SIGTERM", 143],
  ])("stops at %s and says how to continue", async (fault, code) => {
    const folder = newFolder();
    const ran = await run(onDisk(folder), atCommit(5, fault));
    expect(ran).toMatchObject({ code, output: expect.stringMatching(/interrupted.*continue it:.*--resume\n/s) });
    await expectResumes(folder);
  });

  test("continues after --max-time", async () => {
    const folder = newFolder();
    const large = [
      twoPhase[0]!,
      "--set=Managers=20",
      "--symmetry=off",
      "--max-memory=64MiB",
      "--disk",
      folder,
      "--json",
    ];
    let saved = 0;
    // On a busy machine, the time may run out before the search starts.
    for (let seconds = 0.5, resume: string[] = []; saved === 0; seconds *= 2) {
      const ran = await run([...large, ...resume, `--max-time=${seconds}`]);
      expect(ran.code).toBe(3);
      if (JSON.parse(ran.output).resume) resume = ["--resume"];
      saved = resultOf(ran)?.disk.savedStates ?? 0;
    }
    const resumed = await run([...large, "--resume", "--max-states=1"]);
    expect(resultOf(resumed)).toMatchObject({ limit: "states", disk: { resumedFrom: saved } });
  });

  const fullDisks = [
    { call: "write", file: "run-", skip: 20 },
    { call: "write", file: "checkpoint", skip: 8 },
    { call: "fsync", file: "\\.data", skip: 30 },
  ];
  test.each(fullDisks)("survives a full disk at $call of $file", async (where) => {
    const folder = newFolder();
    const { code, output, errors } = await run(onDisk(folder), { fault: "ENOSPC", ...where });
    expect([code, errors.replace(/.*searching.*\n/g, "")]).toEqual([3, ""]);
    expect(output.replace(/\s+/g, " ")).toMatch(/: the disk is full .* free some disk space and run: .* --resume $/);
    await expectResumes(folder);
  });

  test("keeps other searches out of its folder until it is killed", async () => {
    const folder = newFolder();
    const { child, ended } = start(onDisk(folder), atCommit(5, "SIGSTOP"));
    for (let text = ""; !text.includes("SIGSTOP"); ) text += (await once(child.stderr, "data"))[0];
    const inUse = { code: 151, errors: expect.stringContaining(`is in use by another search (process ${child.pid})`) };
    for (const resume of [[], ["--resume"]]) expect(await run([...onDisk(folder), ...resume])).toMatchObject(inUse);
    child.kill("SIGKILL");
    await ended;
    await expectResumes(folder);
  });
});

randomKillTests(standardSample);
