/**
 * Tests Byzantine faults. The model stands in for the Byzantine processes and forges any well-typed message; the code
 * implements the honest ones.
 */
import { expect, it } from "vitest";
import { type Goal, lockstep } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";
import { reader, server } from "./rumour.ts";

it("accepts honest code among Byzantine nodes", async () => {
  const { never } = await lockstep("rumour.spec", { Server: server, Reader: reader(2) });
  expect(never).toEqual([]);
});

it("finds a reader that trusts a single Byzantine server", async () => {
  const report = await failureOf("rumour.spec", { Server: server, Reader: reader(1) });
  expect(report).toMatch(/receives forged/);
  expect(report).toMatch(/reader.believed +Some\(0\) +None/);
});

it("finds a reader that waits for Byzantine servers", async () => {
  const goal: Goal = {
    requests: [{ type: "ask", to: "reader", once: true }],
    missing: (states) => (states.get("reader").believed === null ? "nothing is believed" : undefined),
  };
  const protocol = (enough: number) => ({
    model: "rumour.spec",
    processes: { Server: server, Reader: reader(enough) },
    goal,
  });
  expect((await lockstep(protocol(2))).never).toEqual([]);
  await expect(lockstep(protocol(3))).rejects.toThrow("does not reach its goal: nothing is believed");
});

it("lets `forgery` supply the fields of a forged message that the model does not have", async () => {
  const heard = new Set<string>();
  await lockstep({
    model: "rumour.spec",
    processes: { Server: server, Reader: reader(2) },
    messages: { Value: ({ value }) => ({ value }) },
    forgery: ({ value }, overheard, forger) => ({
      value,
      seal: [forger.name, ...overheard("Value").map(({ from }) => from)].join(),
    }),
    contract: { listens: ({ input }) => void (input?.seal && heard.add(input.seal)) },
  });
  expect([...heard].filter((seal) => seal.startsWith("s1")).sort()).toEqual(["s1", "s1,s2", "s1,s2,s3", "s1,s3"]);
});
