/** Proofs of models that have a `history`, whose monitor only a search can run. */
import { expect, it } from "vitest";
import { closeSolverAfterAll, induceAlone, proofJob, proveModel } from "./support.ts";

closeSolverAfterAll();

const register = (answer: string): string => `model M
param Clients = 2
object Cell {
  state value: 0..1 = 0
  op write(new: 0..1) { value := new }
  op read(): 0..1 { return value }
}
history ops: Cell by Client
state primary: 0..1 = 0
state backup: 0..1 = 0
process Client as c[1..Clients] {
  action write(new in 0..1) { invoke ops.write(new); primary := new; backup := new; respond ops }
  action read { invoke ops.read(); respond ops with ${answer} }
}
invariant Atomic: linearizable(ops)
invariant Copied: backup = primary
`;

it("proves the claims beside a `linearizable` one for all sizes", async () => {
  const all = await proveModel(register("backup"));
  expect([all.statuses, all.exit]).toMatchObject([{ Atomic: "unsupported", Copied: "proved" }, 3]);
  const one = await proveModel(register("backup"), { only: ["Copied"] });
  expect(one).toMatchObject({ exit: 0, scope: { arbitrary: ["Clients"], computed: [], fixed: [] } });
});

it("finds a violation of `linearizable` by a search", async () => {
  const { statuses, exit } = await proveModel(register("0"));
  expect([statuses.Atomic, exit]).toEqual(["violated", 12]);
});

it("gives `linearizable` no value in a claim or a hypothesis", async () => {
  const job = proofJob(`${register("backup")}define isAtomic = linearizable(ops)
invariant Broken: ¬isAtomic
lemma Zero using Atomic: primary = 0`);
  expect(await induceAlone(job)).toMatchObject({ Broken: "unsupported", Zero: "unknown", Copied: "proved" });
});

const client = (body: string, rest = ""): string => `model M
param N = 2
object Cell {
  state value: 0..80 = 0
  op write(new: 0..80) { value := new }
  op read(): 0..80 { return value }
}
history ops: Cell by Client
process Client as client { action work when idle(ops, self) { ${body} } }
${rest}`;

const statusOfErrors = async (model: string): Promise<string | undefined> =>
  (await induceAlone(proofJob(model, { only: ["noModelError"] }))).noModelError;

it.each([
  ["invoke ops.write(N); respond ops", "invariant"],
  ["invoke ops.read(); respond ops with 0 div (81 - N)", "lemma"],
  ["invoke ops.read(); if N > 80 { respond ops }", "step invariant"],
])("does not prove `noModelError` if the monitor can fail in `%s`", async (body, kind) => {
  expect(await statusOfErrors(client(body, `${kind} Atomic: linearizable(ops)`))).toBe("unsupported");
  expect(await statusOfErrors(client(body))).toBe("proved");
});

it.each(["if N > 80 { respond ops }; invoke ops.write(0)", "invoke ops.read(); if N > 80 { invoke ops.read() }"])(
  "needs no monitor to doubt `%s`",
  async (body) => expect(await statusOfErrors(client(body))).toBe("unknown"),
);

it.each([
  "invariant Atomic: linearizable(ops)\nproof default { } proves noModelError",
  "property Atomic: ◇ linearizable(ops)",
])("names the errors of a monitor that no claim needs: %s", async (rest) => {
  const found = await proveModel(client("invoke ops.write(N); respond ops", rest), { only: ["noModelError"] });
  expect([found.exit, found.notRequested.at(-1)]).toEqual([0, "model errors in the history ops"]);
});
