/** Tests that the starters still pass when a user raises their parameters. */
import { expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

it.each([
  ["new first", "first.spec --set Clients=6"],
  ["new protocol second", "second/second.spec --set Clients=6"],
  ["new system third", "third/third.spec --set Limit=20"],
])("%s", { tags: "slow" }, async (create, check) => {
  const session = createSession();
  await session.run(create.split(" "));
  expect(await session.run([...check.split(" "), "--strict"])).toMatchObject({ code: 0 });
});
