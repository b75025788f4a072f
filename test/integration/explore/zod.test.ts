/** zod is shared although it adds its methods on first use, unless a node changes its settings. */
// @module-tag slow
import { symlinkSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
// The test's own copy has created the same global variables.
import "zod";
import { explore } from "../../../src/index.ts";
import { project } from "./project.ts";

function moduleWith(code: string, specifier = "zod"): string {
  const file = project({ "main.mjs": `import { z } from "${specifier}"; ${code}` });
  symlinkSync(path.resolve("node_modules"), path.join(path.dirname(file), "node_modules"));
  return file;
}

it.each(["zod", "zod/v3"])("merges the idle states of a service that validates with %s", async (specifier) => {
  const code = `const Order = z.object({ mail: z.string().email(), size: z.number().int().optional(), tags: z.array(z.enum(["a"])).default([]) });
    export const start = (db) => void setInterval(() => db.add(Order.safeParse({ mail: "" }).error.message), 100);`;
  const file = moduleWith(code, specifier);
  const { assumptions } = await explore({
    stores: { db: new Set() },
    nodes: { service: ({ load, db }) => load(file).start(db) },
    mergeIdle: true,
    maxDepth: 15,
    always: ({ db }) => db.size <= 1,
  });
  expect(assumptions).toContainEqual(expect.stringContaining("share one copy of zod"));
});

it.each([
  ["its locale", "z.config(z.locales.fr())", "z.string().safeParse(1).error.message"],
  ["a method that it adds", "z.ZodString.prototype.label = () => 1", "typeof z.string().label"],
])("lets a node keep %s to itself", async (_, change, read) => {
  const file = moduleWith(
    `export async function run(db, name) { if (name === "a") ${change}; await db.has(1); return ${read}; }`,
  );
  const node = ({ load, db }, name) => load(file).run(db, name);
  const options = { stores: { db: new Set() }, nodes: { a: node, b: node }, reduce: true };
  expect((await explore({ ...options, atEnd: ({ a, b }) => a !== b })).assumptions).toEqual([]);
});
