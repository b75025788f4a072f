/** Validates a log that is much larger than the heap that it may use. */
import { describe, expect, it } from "vitest";
import { conform } from "../../../../src/traces/logs/index.ts";
import { header, model } from "../../../integration/traces/logs/counter-log.ts";
import { requestOf } from "../../../unit/traces/logs/logs.ts";

describe("reading in chunks", () => {
  it("handles a log of one gigabyte", () => {
    const filler = " ".repeat(2000);
    const events = 500_000;
    const encoder = new TextEncoder();
    function* pieces(): Iterable<Uint8Array> {
      yield encoder.encode(`${header.replace('"value"', "")}\n`);
      for (let i = 1; i <= events; i++)
        yield encoder.encode(`{"node":"c1","i":${i},"action":"add",${filler}"vc":{"c1":${i}}}\n`);
      yield encoder.encode(`{"end":{"c1":${events},"c2":0}}\n`);
    }
    const before = process.memoryUsage().heapUsed;
    const wrapping = model.replace("value += Step", "value := (value + Step) mod 7");
    const outcome = conform({ ...requestOf(wrapping, ""), open: pieces });
    expect(outcome.kind === "held" && outcome.conformance.result.verdict).toBe("accepted");
    expect(process.memoryUsage().heapUsed - before).toBeLessThan(500 * 1024 * 1024);
  });
});
