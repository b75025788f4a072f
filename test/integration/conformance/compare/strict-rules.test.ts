/** Tests that a strict rule gives a violation in a strict check, and otherwise a warning that hides no other violation. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it, vi } from "vitest";
import { isStrict } from "../../../../src/api/internal/strictness.ts";
import { withBundledStrictness } from "../../../../src/host/bundled-protocol.ts";
import { lockstep, type Protocol, simulate } from "../../../../src/index.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-rules-"));
const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
afterAll(() => {
  emitWarning.mockRestore();
  rmSync(home, { recursive: true });
});

const model = join(home, "desk.spec");
writeFileSync(
  model,
  `model Tickets
process Desk as desk {
  volatile open: Set<1..2> = {1, 2}
  volatile level: 0..4 = 0
  action close(id in open) { remove id from open }
  action raise when level < 4 { level += 1 }
}
terminal when True`,
);

type Flaw = "throws" | "counts" | "doubles" | "wraps";
const desk = (...flaws: readonly Flaw[]): Protocol => ({
  model,
  processes: {
    Desk: {
      recover: () => ({ open: [1, 2], level: 0, refused: 0 }),
      step(state, { type, id }) {
        const { open, level, refused } = state;
        if (type === "raise" && level < 4)
          return { state: { ...state, level: level + (flaws.includes("doubles") ? 2 : 1) } };
        if (type === "raise" && flaws.includes("wraps")) return { state: { ...state, level: 0 } };
        if (type !== "close") return undefined;
        if (open.includes(id)) return { state: { ...state, open: open.filter((one: number) => one !== id) } };
        if (flaws.includes("throws")) throw new Error("already closed");
        return flaws.includes("counts") ? { state: { ...state, refused: refused + 1 } } : undefined;
      },
    },
  },
});

const checks = Object.entries({
  lockstep: (protocol: Protocol, strict = false) => lockstep(protocol, {}, { strict }),
  simulate: (protocol: Protocol, strict = false) => simulate(protocol, { strict, seeds: 5 }),
});

it.each(checks)("%s warns of a broken rule, and fails on it if strict", async (_name, run) => {
  expect((await run(desk(), true)).warnings).toBeUndefined();
  expect((await run(desk("throws"))).warnings).toMatchObject([{ rule: "excluded-request", trace: { kind: "call" } }]);
  expect((await run(desk("doubles"))).warnings).toMatchObject([{ rule: "own-action", trace: { kind: "model" } }]);
  await expect(run(desk("throws"), true)).rejects.toThrow("already closed");
});

it.each(checks)("%s finds a violation behind a broken rule", async (_name, run) => {
  await expect(run(desk("throws", "doubles", "wraps"))).rejects.toThrow(/level: 4 → 0/);
});

it("warns of each broken rule", async () => {
  const { warnings = [] } = await lockstep(desk("throws", "doubles"));
  expect(warnings.map(({ rule }) => rule).sort()).toEqual(["excluded-request", "own-action"]);
});

it("replays a strict failure", async () => {
  const { replay } = await lockstep(desk("throws"), {}, { strict: true }).catch((error) => error);
  await expect(lockstep(desk("throws"), {}, { strict: true, replay })).rejects.toThrow("already closed");
  await lockstep(desk(), {}, { strict: true, replay });
});

it("passes with a warning if only a rule takes the search beyond its limit", async () => {
  expect(await lockstep(desk("counts"), {}, { maxStates: 50 })).toMatchObject({
    pairs: 20,
    warnings: [{ rule: "excluded-request", message: expect.stringContaining("undecided") }],
  });
  await expect(lockstep(desk("counts"), {}, { maxStates: 50, strict: true })).rejects.toThrow("inconclusive");
});

it("makes a bundled protocol strict only as it is shipped", () => {
  const bundled = withBundledStrictness({ ...desk(), model: "desk.spec", strict: true });
  const files = { packageFolder: home };
  expect(isStrict(bundled, model, { set: [], search: "small" }, files)).toBe(true);
  expect(isStrict({ ...bundled, strict: true }, "own.spec", { set: ["N=2"] }, files)).toBe(true);
  expect(isStrict({ ...bundled }, model, {}, files)).toBe(false);
  expect(isStrict(bundled, "own.spec", {}, files)).toBe(false);
  expect(isStrict(bundled, model, { processes: desk().processes }, files)).toBe(false);
  // `simulate raft --max-time 3` passes with a warning about each size for which no time was left.
  expect(isStrict(bundled, model, { maxTime: 3 }, files)).toBe(false);
  expect(isStrict({ ...bundled, strict: true }, model, { maxTime: 3 }, files)).toBe(true);
});
