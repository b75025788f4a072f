/** Checks a primary and a backup, written as async services, in lock-step. */
import { describe, expect, it } from "vitest";
import { asyncProcess, lockstep, type Protocol } from "../../../../src/index.ts";
import type { Sample } from "../../../sample.ts";

export const mirror = (backup: string): Protocol => ({
  model: "mirror.spec",
  runs: { Versions: 8 },
  processes: {
    Primary: asyncProcess("./mirror.ts", { export: "primary" }),
    Backup: asyncProcess("./mirror.ts", { export: backup }),
  },
  goal: {
    missing: (states) =>
      states.get("primary").acked < states.get("primary").version ? "an acknowledgement" : undefined,
  },
});

export function replicatedServiceTests(sample: Sample): void {
  describe("a primary with an interval timer, and a backup with p-queue", () => {
    it("conform and reach their goal", async () => {
      const set = sample.isExtended ? {} : { Versions: 1, "loss.total": 0 };
      expect((await lockstep(mirror("backup"), {}, { set })).never).toEqual([]);
    });

    if (sample.isExtended)
      it("lose a version if the backup's jobs overlap", async () => {
        await expect(lockstep(mirror("racyBackup"), {}, { set: { "loss.total": 0 } })).rejects.toThrow(
          "does not allow",
        );
      });
  });
}
