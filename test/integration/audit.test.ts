/** Runs the audit of embedded packages against a registry on loopback. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { resolve } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { noticesFor } from "../../licences/notices.js";
import { project } from "../e2e/editors/project.ts";

it("asks about each embedded version, and fails on an advisory", async () => {
  const notices = noticesFor(["node_modules/chalk/source/index.js"]) + readFileSync("licences/jiti.txt", "utf8");
  const advisory = { id: 1, title: "A planted advisory", severity: "high", vulnerable_versions: "<3", url: "" };
  let asked: Record<string, string[]> = {};
  const registry = createServer(async (request, response) => {
    if (!request.url!.endsWith("/advisories/bulk")) return response.writeHead(404).end("{}");
    asked = JSON.parse(gunzipSync(await buffer(request)).toString());
    response.end(JSON.stringify({ pathe: [advisory] }));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void registry.close());
  await once(registry, "listening");
  const address = `http://127.0.0.1:${(registry.address() as AddressInfo).port}`;
  const cwd = project({});
  mkdirSync(`${cwd}/dist`);
  writeFileSync(`${cwd}/dist/licences.txt`, notices);
  const options = ["--registry", address, "--noproxy", "127.0.0.1", "--cache", `${cwd}/cache`, "--no-update-notifier"];

  const result = await new Promise((done) =>
    execFile(process.execPath, [resolve("licences/audit.js"), ...options], { cwd }, (error, text) =>
      done({ exit: error?.code, text }),
    ),
  );

  expect(result).toEqual({ exit: 1, text: expect.stringContaining("A planted advisory") });
  const { version } = JSON.parse(readFileSync("node_modules/chalk/package.json", "utf8"));
  expect(asked).toMatchObject({ chalk: [version], pathe: ["2.0.3"], "@babel/core": [expect.any(String)] });
  const listed = notices.match(/^\S+@\d\S*$/gm)!;
  expect(Object.values(asked).flat()).toHaveLength(new Set(listed).size);
});
