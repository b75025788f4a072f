/** Code that waits for ever: no model minds, since each of its steps is allowed. It shows when nothing fails any more. */
import { expect, it } from "vitest";
import { lockstep, type Process, type Protocol, type Step } from "../../../../src/index.ts";
import { coordinator, manager } from "./two-phase-commit.ts";

interface Outcome {
  readonly decision?: string;
  readonly vote?: string;
}
const protocol: Protocol = {
  model: "models/two-phase-commit.spec",
  config: "recovers",
  set: { Managers: 2, "crash.total": 1 },
  processes: { Coordinator: coordinator, ResourceManager: manager },
  goal: {
    requests: ["r1", "r2"].map((to) => ({ type: "prepare", to, once: true })),
    missing(states: ReadonlyMap<string, Outcome>) {
      const open = [...states].find(([, { decision, vote }]) => !["Committed", "Aborted"].includes(decision ?? vote!));
      return open && `${open[0]} has no decision`;
    },
  },
};
const failureOf = (processes: Protocol["processes"], goal = protocol.goal): Promise<string> =>
  lockstep({ ...protocol, goal }, processes).then(
    () => "nothing was found",
    ({ message }: Error) => message,
  );
const changed = (process: Process, change: (step: Step | undefined, type: string) => Step | undefined): Process => ({
  ...process,
  step: (state, input, me) => change(process.step(state, input, me) as Step | undefined, input.type),
});

it("is come to from every pair", async () => {
  expect((await lockstep(protocol)).pairs).toBe(261);
});

it("finds code that stands still", async () => {
  const trusting = changed(manager, (step) => step && { ...step, later: undefined });
  const card = await failureOf({ ResourceManager: trusting });
  expect(card).toMatch(/^✗ the code does not come to its goal: r\d has no decision {4}from where \d steps? led/);
  expect(card).toMatch(/ {2}end {4}after \d+ steps? without faults: nothing is on its way, and no timer runs/);
  expect(card.replace(/\s+/g, " ")).toContain("for Managers=2, crash ≤ 1: does not come to its goal");
});

it("finds code that goes round for ever", async () => {
  const deaf = changed(manager, (step, type) => (type === "Commit" || type === "Abort" ? undefined : step));
  const card = await failureOf({ ResourceManager: deaf });
  expect(card).toContain("everything is as it was before, and goes round for ever");
  expect(card).toMatch(/r1 +timer inquiry/);
});

it("finds requests that nobody answers, and code that breaks its contract only then", async () => {
  const goal = { missing: () => undefined, requests: [{ type: "outcome" }] };
  expect(await failureOf({}, goal)).toContain("nobody answers outcome");
  const answering: Process = {
    ...coordinator,
    step: (state, input, me) =>
      input.type === "outcome" ? { send: { type: "outcome", to: input.from } } : coordinator.step(state, input, me),
  };
  expect(await failureOf({ Coordinator: answering }, goal)).toBe("nothing was found");
  const never = { ...goal, isAnswer: ({ type }: { readonly type: string }) => type !== "outcome" };
  expect(await failureOf({ Coordinator: answering }, never)).toContain("nobody answers outcome");
  const contract = {
    "nobody asks": ({ input }: { readonly input?: { readonly type: string } }) =>
      input?.type === "outcome" ? "somebody asks" : undefined,
  };
  const broken = lockstep({ ...protocol, goal, contract });
  await expect(broken).rejects.toThrow(/contract: somebody asks .* is asked: outcome .* rule +nobody asks/s);
});

it("needs the code of everybody", async () => {
  const some = lockstep({ ...protocol, processes: { ResourceManager: manager } });
  await expect(some).rejects.toThrow("only code can come to a `goal`, and Coordinator has none");
});
