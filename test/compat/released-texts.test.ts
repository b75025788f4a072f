/** The earlier texts of the bundled models remain usable. `test/unit/released-files.test.ts` checks that they are intact. */
// @module-tag slow
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { releaseName } from "../../src/language/ir/index.ts";
import { createSession } from "../e2e/docs/session.ts";
import { releases } from "./releases.ts";

it("every released text compiles with the files of its release", async () => {
  const files = readdirSync("released", { recursive: true, encoding: "utf8" }).filter((name) =>
    /models.*\.spec$/.test(name),
  );
  expect(files).not.toEqual([]);
  for (const file of files)
    expect(await createSession().run(["types", `released/${file}`]), file).toMatchObject({ code: 0 });
});

it.each(releases.slice(1).map(releaseName))("a `use` selects release %s, with or without a folder", async (name) => {
  const session = createSession();
  session.files.set("mine.spec", `use "released/${name}/models/raft.spec"\nmodel Mine from Raft\n`);
  expect(await session.run(["types", "mine.spec"])).toMatchObject({ code: 0 });
});
