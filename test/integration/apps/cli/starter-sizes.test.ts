/** Tests that the starters still pass when a user raises their parameters. */
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";
import { withSlashes } from "../../../paths.ts";

it.each([
  ["new first", "first.spec --set Clients=6"],
  ["new protocol second", "second/second.spec --set Clients=6"],
  ["new system third", "third/third.spec --set Limit=20"],
])("%s", { tags: "slow" }, async (create, check) => {
  const session = createSession();
  // `new` reads the examples by absolute path, which a session does not look up.
  for (const folder of ["examples/lock", "examples/account"])
    for (const path of readdirSync(folder).map((name) => resolve(folder, name)))
      session.files.set(withSlashes(path), readFileSync(path, "utf8"));
  expect(await session.run(create.split(" "))).toMatchObject({ code: 0 });
  expect(await session.run([...check.split(" ")])).toMatchObject({ code: 0 });
});
