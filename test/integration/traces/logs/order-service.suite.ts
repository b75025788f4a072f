/** Checks `conform` against ground truth: the failing keys of a real service must be the damaged rows of its database. */
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { stopServers } from "../../../../src/explore/databases/core/private-server.ts";
import type { ConformResult, Mapping } from "../../../../src/index.ts";
import { conformResult } from "../../../conform-result.ts";
import { eventOf } from "../../../fixtures/order-service/order.map.ts";
import type { Sample } from "../../../sample.ts";
import { runOrderService } from "./order-service.ts";

const model = "test/fixtures/order-service/order.spec";
const grow = ["MaxCents"];
const failingKeys = ({ failures }: ConformResult) => failures.flatMap(({ keys }) => keys).sort();
const withVersion: Mapping["read"] = (line) => {
  const event = eventOf(line);
  return event && { ...event, version: line.version };
};

export function orderServiceTests(sample: Sample): void {
  const orders = sample.isExtended ? 10_000 : 300;

  describe("the logs of an order service on postgres", () => {
    let folder: string;
    beforeAll(() => {
      folder = mkdtempSync(join(tmpdir(), "lockstep-orders-"));
    });
    afterAll(async () => {
      await stopServers();
      rmSync(folder, { recursive: true });
    });

    it("fail for exactly the rows that races have damaged", async () => {
      const { logs, damaged, lag } = await runOrderService(folder, { orders, seed: sample.seed(1), hasRaces: true });
      expect(damaged.length).toBeGreaterThan(0);
      for (const mapping of [{ read: eventOf, lag }, { read: withVersion }])
        for (const files of [logs, [...logs, logs[0]!]]) {
          const result = await conformResult(model, files, { mapping: { ...mapping, grow, repeats: files !== logs } });
          expect(failingKeys(result)).toEqual(damaged);
          expect(result.keys).toMatchObject({ total: orders, conforming: orders - damaged.length });
          expect(result.report.split("\n").length).toBeLessThan(60);
        }

      const [map, zipped] = [join(folder, "map.mjs"), join(folder, "a.log.gz")];
      const source = JSON.stringify(resolve("test/fixtures/order-service/order.map.ts"));
      writeFileSync(
        map,
        `import { eventOf } from ${source};\nexport const mapping = { read: eventOf, lag: ${lag}, grow: ["MaxCents"] };`,
      );
      writeFileSync(zipped, gzipSync(readFileSync(logs[0]!)));
      execFileSync(process.execPath, ["build.js"]);
      const command = ["dist/cli.js", "conform", model, zipped, "-", "--map", map, "--json"];
      const { status, stdout } = spawnSync(process.execPath, command, {
        input: readFileSync(logs[1]!),
        maxBuffer: 2 ** 26,
      });
      expect([status, failingKeys(JSON.parse(String(stdout)).results[0])]).toEqual([12, damaged]);
    });

    it("pass without the races, also in excerpts and with a line that a crash has lost", async () => {
      const traffic = { orders: orders / 2, seed: sample.seed(2), hasCrash: true };
      const { logs, damaged, lag, crashed } = await runOrderService(folder, traffic);
      expect(damaged).toEqual([]);
      expect(failingKeys(await conformResult(model, logs, { mapping: { read: eventOf, lag, grow } }))).toEqual([
        crashed,
      ]);
      const records = logs
        .flatMap((log) => readFileSync(log, "utf8").split("\n").slice(1, -1))
        .map((line) => JSON.parse(line))
        .filter(({ orderId }) => orderId !== crashed)
        .sort((one, other) => one.time - other.time);
      const declared = { grow, required: false };
      for (const read of [eventOf, withVersion]) {
        const whole = await conformResult(model, logs, { mapping: { read, lag, lost: 1, ...declared } });
        expect(whole).toMatchObject({ report: "", unchecked: [{ reason: "lost lines", keys: [crashed] }] });
        for (let start = 50; start + 300 < records.length; start += 131) {
          const lines = records.slice(start, start + 300);
          const excerpt = await conformResult(
            model,
            { lines },
            { mapping: { read, lag, window: Infinity, ...declared } },
          );
          expect(excerpt.report).toBe("");
        }
      }
    });
  });
}
