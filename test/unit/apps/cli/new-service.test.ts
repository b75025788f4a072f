/** Tests what `new service` derives from a project. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "./fake-host.ts";

async function create(manifest: unknown, ...files: readonly string[]) {
  const text = typeof manifest === "string" ? manifest : JSON.stringify(manifest);
  const host = createFakeHost(new Map(files.map((file) => [file, "mine"])));
  if (manifest !== undefined) host.files.set("package.json", text);
  const exit = await main(["new", "service"], host);
  return {
    exit,
    files: host.files,
    file: host.files.get("races.mjs"),
    text: host.written.map((one) => one.text).join(""),
  };
}

it("finds the stores, the migration script and the source of the entry point", async () => {
  const scripts = {
    "migration:generate": "typeorm migration:generate",
    "migration:run": "typeorm migration:run",
    start: "node -r ./tracing.js dist/src/main.js",
  };
  const { exit, file } = await create(
    { scripts, dependencies: { pg: "8", ioredis: "5" } },
    "tracing.js",
    "src/main.ts",
    "dist/src/main.js",
  );
  expect(exit).toBe(0);
  for (const part of [
    'execSync("npm run migration:run"',
    "stores: { db, kv }",
    "REDIS_URL: kv.url",
    'load("./src/main.ts"',
  ])
    expect(file).toContain(part);
});

it("does not use a script that writes migrations", async () => {
  const manifest = {
    scripts: { migrate: "prisma migrate dev" },
    dependencies: { "@prisma/client": "6" },
    devDependencies: { prisma: "6" },
  };
  expect((await create(manifest)).file).toContain('execSync("npx prisma migrate deploy"');
});

it("says what it has not found, or cannot explore", async () => {
  const { exit, text, file } = await create({ scripts: null, main: 7, dependencies: { mongoose: "8" } });
  expect(exit).toBe(0);
  for (const part of ["no client of PostgreSQL or Redis", "mongoose needs a server", "no entry point"])
    expect(text).toContain(part);
  expect(file).not.toContain("stores");
});

it("keeps a file name as text", async () => {
  expect((await create({ main: 'a");b.js' }, 'a");b.js')).file).toContain('load("./a\\");b.js"');
});

it("overwrites nothing, and refuses an invalid package.json", async () => {
  expect(await create({}, "races.mjs")).toMatchObject({ exit: 151, file: "mine" });
  expect(await create("{")).toMatchObject({
    exit: 151,
    file: undefined,
    text: expect.stringContaining("not valid JSON"),
  });
});

it("creates a model of that name outside a project", async () => {
  expect((await create(undefined)).files.get("service.spec")).toContain("model Service");
});
