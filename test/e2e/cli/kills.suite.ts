/** Kills a `--disk` search at random moments, and checks that `--resume` ends with the right counts. */
import { beforeAll, describe, expect, test } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import type { Sample } from "../../sample.ts";
import {
  atCommit,
  counts,
  expectResumes,
  type Fault,
  installProgram,
  newFolder,
  onDisk,
  resultOf,
  run,
} from "./disk-search.ts";

export function randomKillTests(sample: Sample): void {
  describe.skipIf(process.platform === "win32")("a search on disk", { tags: "slow" }, () => {
    beforeAll(installProgram);

    const random = sfc32([sample.seed(1), 0, 0], 12);
    const below = (limit: number) => random() % limit;

    /** Where to kill, the maximum number of such operations to let pass first, and the time between checkpoints. */
    const moments: readonly (readonly [Omit<Fault, "fault">, number, number])[] = [
      [{ call: "write", file: "run-" }, 1000, 0.02], // while spilling or merging
      [{ call: "open|write|fsync|rename", file: "checkpoint" }, 30, 0], // while committing
      [{}, 10_000, 0.02],
      [{ call: "rm", file: "\\.data" }, 10, 0], // while deleting what a commit has replaced
      [{}, 30, 0], // while locking and verifying
      [{ call: "read", file: "run-" }, 5000, 0.02], // while loading runs or detecting duplicates
      [{ call: "write", file: "queue-|log-" }, 40, 0.02],
    ];
    const kills = sample.isExtended ? 50 : moments.length;

    test(`has the same counts after ${kills} kills at random moments`, async () => {
      let folder = newFolder();
      // The first kill comes before the first checkpoint.
      expect((await run(onDisk(folder), atCommit(0))).signal).toBe("SIGKILL");
      expect((await run([...onDisk(folder), "--resume"], atCommit(5))).signal).toBe("SIGKILL");
      for (let killed = 0, runs = 0; killed < kills; runs++) {
        expect(runs, "most runs are killed").toBeLessThan(3 * kills);
        const [moment, maxSkip, interval] = moments[runs % moments.length]!;
        const limits = [
          `--workers=${1 + below(2)}`,
          `--max-memory=${1 + below(2)}MiB`,
          `--checkpoint-every=${interval}`,
        ];
        const others = onDisk(folder).filter((arg) => !/^--(workers|max-memory|checkpoint-every)=/.test(arg));
        const args = [...others, "--resume", ...limits, "--json"];
        const ran = await run(args, { fault: "SIGKILL", ...moment, skip: below(maxSkip) });
        if (ran.signal === "SIGKILL") killed++;
        else {
          expect([ran.code, resultOf(ran)], ran.errors).toMatchObject([0, counts]);
          folder = newFolder();
          expect((await run(onDisk(folder), atCommit(5))).signal).toBe("SIGKILL");
        }
      }
      await expectResumes(folder);
    });
  });
}
