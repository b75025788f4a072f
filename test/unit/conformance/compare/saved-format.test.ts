/** The steps of a test saved by release 7ab3765, which has no `replayFormat`. Never regenerate them. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";

const replay = ["c: go", "srv: Put { s: [1, 2], v: null } from c", "c: go", "srv: Put { s: [1, 2], v: null } from c"];

const server = (next: (n: number) => number): Process => ({
  recover: ({ n = 0 }) => ({ n }),
  step: ({ n }, { type }) => (type === "Put" ? { state: { n: next(n) }, store: { n: next(n) } } : undefined),
});

it("fails at its last step until the code is fixed", async () => {
  const [wrong, right] = [server(() => 1), server((n) => n + 1)];
  await expect(lockstep("saved-format.spec", { S: wrong }, { replay })).rejects.toThrow(
    /model does not allow {4}4 steps/,
  );
  const { checks } = await lockstep("saved-format.spec", { S: right }, { replay });
  expect(checks).toMatchObject([{ verdict: "holds" }]);
});
