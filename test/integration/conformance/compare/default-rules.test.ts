/** Tests that the rules for requests apply by default. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { lockstep, type Protocol, simulate } from "../../../../src/index.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-rules-"));
afterAll(() => rmSync(home, { recursive: true }));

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

type Flaw = "throws" | "counts" | "doubles";
const desk = (...flaws: readonly Flaw[]): Protocol => ({
  model,
  processes: {
    Desk: {
      recover: () => ({ open: [1, 2], level: 0, refused: 0 }),
      step(state, { type, id }) {
        const { open, level, refused } = state;
        if (type === "raise" && level < 4)
          return { state: { ...state, level: level + (flaws.includes("doubles") ? 2 : 1) } };
        if (type !== "close") return undefined;
        if (open.includes(id)) return { state: { ...state, open: open.filter((one: number) => one !== id) } };
        if (flaws.includes("throws")) throw new Error("already closed");
        return flaws.includes("counts") ? { state: { ...state, refused: refused + 1 } } : undefined;
      },
    },
  },
});

it.each(
  Object.entries({
    lockstep: (protocol: Protocol) => lockstep(protocol),
    simulate: (protocol: Protocol) => simulate(protocol, { seeds: 5 }),
    "simulate with a contract": (protocol: Protocol) =>
      simulate({ ...protocol, contract: { any: () => undefined } }, { seeds: 5, validate: "all" }),
  }),
)("%s rejects code that mishandles a request", async (_name, run) => {
  expect((await run(desk())).warnings).toBeUndefined();
  await expect(run(desk("throws"))).rejects.toThrow("already closed");
  await expect(run(desk("doubles"))).rejects.toThrow("a request takes raise once");
});

it("replays such a failure", async () => {
  const { replay } = await lockstep(desk("throws")).catch((error) => error);
  await expect(lockstep(desk("throws"), {}, { replay })).rejects.toThrow("already closed");
  await lockstep(desk(), {}, { replay });
});

it("is undecided if the excluded requests take the search beyond its limit", async () => {
  await expect(lockstep(desk("counts"), {}, { maxStates: 50 })).rejects.toThrow("inconclusive");
});
