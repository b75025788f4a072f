/** The example shop also runs outside a search. The tutorial's test explores it. */
// @module-tag slow
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { clientFile, startPostgres, startRedis } from "./servers.ts";

it.each(["", "1"])("serves orders and prices with FIXED=%j", async (FIXED) => {
  const cwd = mkdtempSync(join(tmpdir(), "shop-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  cpSync("examples/shop", cwd, { recursive: true });
  symlinkSync(clientFile("node_modules"), join(cwd, "node_modules"));
  const env = { DATABASE_URL: (await startPostgres()).url, REDIS_URL: (await startRedis()).url, PORT: "0", FIXED };
  execFileSync(process.execPath, ["migrate.js"], { cwd, env });
  const server = spawn(process.execPath, ["server.js"], { cwd, env });
  onTestFinished(() => void server.kill());
  const [port] = String(await once(server.stdout, "data")).match(/\d+/);
  const answers = [];
  for (const [method, path, body] of [
    ["POST", "orders", { product: 1, customer: "ann" }],
    ["POST", "orders", { product: 1, customer: "bob" }],
    ["POST", "orders/2/charge"],
    ["GET", "prices/1"],
    ["PUT", "prices/1", { price: 50 }],
    ["GET", "prices/1"],
  ]) {
    const headers = { "content-type": "application/json" };
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method, headers, body: JSON.stringify(body) });
    answers.push((await response.text()) || response.status);
  }
  expect(answers).toEqual([201, 409, 201, "40", 204, "50"]);
});
