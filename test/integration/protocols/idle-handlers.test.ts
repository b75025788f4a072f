import { lockstep } from "lockstep";
import { expect, it } from "vitest";
import account from "../../../examples/account/index.mjs";
import lock from "../../../examples/lock/index.mjs";
import { standardSample } from "../../sample.ts";
import { idleHandlerTests, withIdleHandler } from "./idle-handlers.suite.ts";

idleHandlerTests(standardSample);

const failure = { result: { verdict: expect.stringMatching(/^(violated|inconclusive)$/) } };

it.each(["Request", "Release", "Check"])("the example `lock` fails if its handler of %s does nothing", async (type) => {
  const located = { ...lock, model: "examples/lock/lock.spec" };
  await expect(lockstep(withIdleHandler(located, "Server", type))).rejects.toMatchObject(failure);
});

it.each(Object.keys(account.system.actions))("the example `account` fails if %s does nothing", async (name) => {
  const system = { ...account.system, actions: { ...account.system.actions, [name]: () => {} } };
  await expect(lockstep({ ...account, model: "examples/account/account.spec", system })).rejects.toMatchObject(failure);
});
