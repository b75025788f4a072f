/** Repeats tests in time zones on both sides of UTC. India's offset is not a whole number of hours. */
import { afterAll, beforeAll, describe, expect } from "vitest";

const offsets = { "Asia/Kolkata": -330, "America/Phoenix": 420 };

export function inEachZone(defineTests: () => void): void {
  describe.each(Object.entries(offsets))("in %s", (zone, offset) => {
    const original = process.env.TZ;
    beforeAll(() => {
      process.env.TZ = zone;
      expect(new Date().getTimezoneOffset()).toBe(offset);
    });
    afterAll(() => {
      if (original === undefined) delete process.env.TZ;
      else process.env.TZ = original;
    });
    defineTests();
  });
}
