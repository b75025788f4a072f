/** Tests that `withoutProgress` recognizes the lines that a search writes to a pipe. */
import { expect, test } from "vitest";
import { createProgressLine } from "../../../../src/output/report/index.ts";
import { withoutProgress } from "../../../progress-lines.ts";

test.each([5, 200, 4000])("only the progress line at %i s is removed", (seconds) => {
  let time = 0;
  const written: string[] = [];
  const output = { write: (text: string) => void written.push(text), isTerminal: false, columns: 80 };
  const display = createProgressLine(output, "m.spec, searching", () => time);
  time = 1000 * seconds;
  display.show({ states: 1200, transitions: 4000, depth: 3, queue: 7 });
  expect(written).toHaveLength(1);
  expect(withoutProgress(`starting\n${written[0]}error: a, b: c\n`)).toBe("starting\nerror: a, b: c\n");
});
