/** Tests variables that the code does not expose, and whose values the model has to infer. */

import { describe, expect, it } from "vitest";
import { lockstep, type Process, simulate } from "../../../../src/index.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { repeatCommand } from "../../../verdict-text.ts";

const guessModel = "test/unit/conformance/compare/guess.spec";
const optionalSecretModel = "test/unit/conformance/compare/optional-secret.spec";

/** Announces these values in turn, and shows no secret. */
const keeper = (...values: number[]): Process => ({
  uncompared: ["secret"],
  inputs: () => [{ type: "tell", from: "client" }],
  recover: ({ announced = 0 }) => ({ announced }),
  step({ announced }, { type }) {
    if (type !== "tell" || announced === 2) return undefined;
    const state = { announced: announced + 1 };
    return { state, store: state, send: { type: "Secret", to: "listener", value: values[announced] } };
  },
});

describe("lock-step", () => {
  it("accepts any value that explains all steps, with both engines, and names the variable", async () => {
    const result = await lockstep(guessModel, { Keeper: keeper(3, 3) });
    expect(result).toEqual(await lockstep(guessModel, { Keeper: keeper(3, 3) }, { engine: "interpreter" }));
    expect(result.uncompared).toEqual(["Keeper.secret"]);
    expect(result.checks.at(-1)).toMatchObject({ name: "comparison of Keeper.secret", verdict: "not requested" });
  });

  it("rejects steps that no single value explains", async () => {
    expect(await failureOf(guessModel, { Keeper: keeper(3, 2) })).toContain("does not conform");
  });

  it("compares the variable unless it is listed", async () => {
    expect(await failureOf(guessModel, { Keeper: { ...keeper(3, 3), uncompared: [] } })).toContain("keeper.secret");
  });

  it("compares an `optional` field only if `shows` maps it", async () => {
    const Keeper = { ...keeper(3, 3), uncompared: [] };
    expect((await lockstep(optionalSecretModel, { Keeper })).uncompared).toEqual(["Keeper.secret"]);
    const wrong = { ...Keeper, shows: { secret: () => 0 } };
    expect(await failureOf(optionalSecretModel, { Keeper: wrong })).toContain("does not conform");
  });

  it.each([
    [["secrt"], "Keeper has no variable secrt to leave uncompared; did you mean secret?"],
    [["Listener.secret"], "Keeper has no variable Listener.secret"],
    ["secret", "`uncompared` of Keeper must be a list of variable names"],
  ])("rejects the list %j", async (uncompared, message) => {
    expect(await failureOf(guessModel, { Keeper: { ...keeper(1, 1), uncompared } as Process })).toContain(message);
  });
});

describe("simulation", () => {
  const listener: Process = { recover: () => ({}), step: () => undefined, inputs: () => [] };
  it.each([
    ["alongside the model", {}, {}],
    ["on its own, with validation", { Listener: listener }, { contract: {} }],
  ])("infers the variable when the code runs %s", async (_how, others, rules) => {
    const run = (Keeper: Process) =>
      simulate({ model: guessModel, processes: { Keeper, ...others }, ...rules }, { seeds: 5, validate: "all" });
    expect((await run(keeper(3, 3))).uncompared).toEqual(["Keeper.secret"]);
    await expect(run(keeper(3, 2))).rejects.toThrow("fails with seed");
  });

  it("takes the steps in which an action sends a message", async () => {
    const calls = new Set<number>();
    const contract = { seen: ({ after }: { after: { announced: number } }) => void calls.add(after.announced) };
    const Keeper = keeper(3, 3);
    const result = await simulate(
      { model: guessModel, processes: { Keeper }, contract, set: { "crash.total": 0 } },
      { seeds: 1 },
    );
    expect([result.steps, [...calls]]).toEqual([2, [0, 1, 2]]);
  });
});

describe("`--uncompared`", () => {
  const model = guessModel;
  const program = `Keeper=sh -c 'while read line; do echo "{\\"announced\\": 1}"; done'`;
  const compare = (session: ReturnType<typeof createSession>, ...args: string[]) =>
    session.run(["compare", model, "--run", program, ...args]);

  it("is kept in the JSON document, the command to run again, and a saved test", async () => {
    const session = createSession(300);
    const { text } = await compare(session, "--uncompared", "Keeper.secret", "--test-out", "again.test.mjs");
    expect(repeatCommand(text)).toContain(" --uncompared Keeper.secret");
    expect(session.files.get("again.test.mjs")).toMatch(
      /Keeper: \{ \.\.\.program\(.*\), uncompared: \["Keeper\.secret"\] \}/,
    );
    const { output } = await compare(session, "--uncompared", "secret", "--json");
    expect(JSON.parse(output).lockstep.uncompared).toEqual(["Keeper.secret"]);
  });

  it.each([
    ["secret,", "invalid value `` for `--uncompared`"],
    ["Listener.secret", "`--uncompared Listener.secret` names no process that has code"],
    ["hidden", "Keeper has no variable hidden to leave uncompared; it has secret, announced"],
  ])("rejects %s", async (value, message) => {
    const { code, text } = await compare(createSession(300), "--uncompared", value);
    expect([code, text]).toEqual([151, expect.stringContaining(message)]);
  });
});
