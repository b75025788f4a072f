/** Tests the library's `check` on models that exceed the limits of the compiled engine. */
import { expect, it } from "vitest";
import { check } from "../../../src/api/check.ts";

const checkWith = (claim: string) =>
  check(
    { file: "m.spec", text: `model M state x: 0..2 = 0 action up when x < 2 { x += 1 } terminal when True ${claim}` },
    { workers: 1 },
  );

it("rejects with the command line's diagnostic if the engine cannot compile the model", async () => {
  await expect(
    checkWith("type T = Option<Set<1..40, 1>> invariant P: ∀ t ∈ T: t = None ∨ x < 2"),
  ).rejects.toMatchObject({
    diagnostics: [{ rule: "uncounted-values" }],
  });
});

it("rejects what the command refuses, even if the engine could compile it", async () => {
  await expect(checkWith("type T = Set<1..40, 1> invariant P: { t: x for t in T }[{3}] < 2")).rejects.toMatchObject({
    diagnostics: [{ rule: "uncounted-values" }],
  });
});
