/** Tests the steps of a divergence where they are laid out as paragraphs. */
import { expect, it } from "vitest";
import { codeStepLines } from "../../../../src/output/report/conformance/code/divergence.ts";
import { createPaint } from "../../../../src/output/report/text/paint.ts";

it("does not present the effects of the failing step as the model's", () => {
  const what = `receives Put{${"key: 1, ".repeat(12)}value: 2}`;
  const row = { who: "a", what, actions: ["on Put"], changes: ["n: 0 → 1"], sent: [] };
  const rows = Array.from({ length: 20 }, (_, at) => ({ ...row, number: at + 1 }));
  const text = codeStepLines(rows, { actionsHeading: "model", isLastBad: true }, createPaint(false), 80).join(" ");
  expect(text.replace(/[\s·]+/g, " ")).toMatch(/value: 2} n: 0 → 1 \(compared with the model's on Put\)$/);
});
