/** Tests the size limit on MCP answers: no answer exceeds it, and every omission is reported. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { compacted, maxAnswerBytes, truncateAnswer } from "../../../../src/apps/mcp/answer.ts";
import { explainTopic } from "../../../../src/apps/mcp/explain.ts";
import { createFakeHost } from "../cli/fake-host.ts";

it("keeps both ends of a long report, and records the omitted range", () => {
  const report = Array.from({ length: 5000 }, (_, at) => `步 ${at} `.repeat(10));
  const places = [{ role: "guard", text: "状".repeat(100_000) }];
  const short = truncateAnswer(compacted({ verdict: "violated", next: "Mend it.", report, places }), 7);
  expect(Buffer.byteLength(JSON.stringify(short))).toBeLessThanOrEqual(maxAnswerBytes);
  expect(short.omitted).toMatchObject([{ answer: 7, field: "report" }]);
  const { from, count } = short.omitted![0]!;
  expect(short.report).toEqual(report.toSpliced(from, count, "…"));
  expect([short.report?.[0], short.report?.at(-1)]).toEqual([report[0], report.at(-1)]);
  expect(short.places?.[0]?.text).toMatch(/^状+…$/);
});

it("keeps the text of a variant whole, because the caller saves it", () => {
  const results = [{ variant: "lemma Small: x < 3\n".repeat(100) }];
  expect(compacted({ next: "Save it.", results }).results).toEqual(results);
});

it("has room for the whole skill", () => {
  const path = "skills/lockstep/SKILL.md";
  const answer = explainTopic("language", createFakeHost(new Map([[`package/${path}`, readFileSync(path, "utf8")]])));
  expect(answer.report!.at(-1)).toContain("call `explain`");
  expect(truncateAnswer(compacted(answer), 1)).toEqual(answer);
});
