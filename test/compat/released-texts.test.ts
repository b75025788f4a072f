/** The earlier texts of the bundled models remain usable. `test/unit/released-files.test.ts` checks that they are intact. */
// @module-tag slow
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

it("every released text compiles with the files of its release", async () => {
  const files = readdirSync("released", { recursive: true, encoding: "utf8" }).filter((name) =>
    /models.*\.spec$/.test(name),
  );
  expect(files).not.toEqual([]);
  for (const file of files)
    expect(await createSession().run(["types", `released/${file}`]), file).toMatchObject({ code: 0 });
});
