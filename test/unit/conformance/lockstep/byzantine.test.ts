/** Byzantine processes are played by the model, which sends for them whatever fits; the code plays those that are honest. */
import { expect, it } from "vitest";
import { type Goal, lockstep } from "../../../../src/index.ts";
import { failureOf } from "./failure.ts";
import { reader, server } from "./rumour.ts";

it("follows honest code among liars", async () => {
  const { never } = await lockstep("rumour.spec", { Server: server, Reader: reader(2) });
  expect(never).toEqual([]);
});

it("finds a reader that believes a single liar", async () => {
  const card = await failureOf("rumour.spec", { Server: server, Reader: reader(1) });
  expect(card).toMatch(/receives forged/);
  expect(card).toMatch(/reader.believed +Some\(0\) +None/);
});

it("finds a reader that waits for liars", async () => {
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
  await expect(lockstep(protocol(3))).rejects.toThrow("does not come to its goal: nothing is believed");
});

it("lets the definition make up what a forged message holds beyond the model's", async () => {
  const heard = new Set<string>();
  await lockstep({
    model: "rumour.spec",
    processes: { Server: server, Reader: reader(2) },
    messages: { Value: ({ value }) => ({ value }) },
    forgery: ({ value }, overheard, liar) => ({
      value,
      seal: [liar.name, ...overheard("Value").map(({ from }) => from)].join(),
    }),
    contract: { listens: ({ input }) => void (input?.seal && heard.add(input.seal)) },
  });
  expect([...heard].filter((seal) => seal.startsWith("s1")).sort()).toEqual(["s1", "s1,s2", "s1,s2,s3", "s1,s3"]);
});
