/** Tests the `output` checks of a definition, in simulation and in lock-step. */
import { expect, it } from "vitest";
import { type FinishedRun, lockstep, type Process, type Protocol, simulate } from "../../../../src/index.ts";

/** The nodes share a counter. Each also keeps the counter's square, which the model does not know. */
const nodeWith = (recoverSquare: (count: number) => number): Process => ({
  recover: ({ count = 0 }) => ({ count, square: recoverSquare(count) }),
  inputs: () => [{ type: "up", from: "client" }],
  step(state, input, { peers }) {
    const raise = { state: { count: 1, square: 1 }, store: { count: 1 } };
    if (input.type === "read") return { send: { type: "square", to: input.from, square: state.square } };
    if (input.type === "tell") return { send: { type: "Count", to: peers, count: state.count } };
    return state.count === 0 && (input.type === "up" || input.count === 1) ? raise : undefined;
  },
});
const forgetful = { Node: nodeWith(() => 0) };

const squares = ({ states }: FinishedRun) => {
  const wrong = [...states].find(([, { square }]) => square !== 1);
  return wrong && `${wrong[0]} has ${wrong[1].square}`;
};
const protocol: Protocol = {
  model: "count.spec",
  processes: { Node: nodeWith((count) => count * count) },
  sizes: [],
  goal: {
    requests: [
      { type: "up", once: true },
      { type: "read", to: "n2" },
    ],
    missing: (states) => [...states].find(([, { count }]) => count === 0)?.[0],
  },
  output: { "has no problem": () => undefined, "is the square": squares },
};

type Checks = readonly { readonly name: string; readonly verdict: string; readonly reason?: string }[];
type Result = { readonly checks: Checks; readonly message?: string };
const settled = (run: Promise<unknown>) => run.catch((error) => error) as Promise<Result>;
const outputVerdicts = ({ checks }: Result) =>
  checks.filter(({ name }) => name.startsWith("final output: ")).map(({ verdict }) => verdict);
const simulated = (changes: Partial<Protocol>, options = {}) =>
  settled(simulate({ ...protocol, ...changes }, { seeds: 30, validate: "none", ...options }));
const compared = (changes: Partial<Protocol>, options = {}) =>
  settled(lockstep({ ...protocol, ...changes }, undefined, options));

it.each([simulated, compared])("gives each check its own verdict (%#)", async (run) => {
  expect(outputVerdicts(await run({}))).toEqual(["holds", "holds"]);
  const failure = await run({ processes: forgetful });
  expect(outputVerdicts(failure)).toEqual(["undecided", "violated"]);
  expect(failure.message).toMatch(/the final output is wrong: n\d has 0.*rule +is the square/s);
});

it("shrinks a failing run, and repeats it with its seed", async () => {
  const { message } = await simulated({ processes: forgetful });
  expect(message).toMatch(/needs +1 crash\b/);
  const seed = Number(/seed: (\d+)/.exec(message!)![1]);
  expect(outputVerdicts(await simulated({ processes: forgetful }, { seed, seeds: 1 }))[1]).toBe("violated");
});

it.each(["tables", "interpreter"])("passes the answers to the goal's requests in lock-step (%s)", async (engine) => {
  const runs = new Set<string>();
  const record = ({ requests, responses, hasAllMessages, parameters }: FinishedRun) =>
    void runs.add(
      JSON.stringify([requests.map(({ type, to }) => `${type} ${to}`), responses, hasAllMessages, parameters.Nodes]),
    );
  await compared({ processes: forgetful, output: { record } }, { engine });
  const exchange = (square: number) => [
    ["up n1", "up n2", "read n2"],
    [{ type: "square", from: "n2", to: "client", square }],
    false,
    2,
  ];
  const found = [...runs].map((run) => JSON.parse(run));
  expect(found).toHaveLength(2);
  expect(found).toEqual(expect.arrayContaining([exchange(0), exchange(1)]));
});

it("distinguishes runs that end in the same states with different answers", async () => {
  // The repair after the read erases the evidence from the states.
  const repairing: Process = {
    ...forgetful.Node,
    step: (state, input, me) =>
      input.type === "repair"
        ? { state: { ...state, square: 1 }, later: { type: "idle", after: 10 } }
        : forgetful.Node.step(state, input, me),
  };
  const goal = {
    requests: [...protocol.goal!.requests!, { type: "repair", once: true }],
    missing: protocol.goal!.missing,
  };
  const output = { answer: ({ responses }: FinishedRun) => (responses[0].square === 1 ? undefined : "stale") };
  expect(outputVerdicts(await compared({ processes: { Node: repairing }, goal, output }))).toEqual(["violated"]);
});

it("passes all client messages in simulation, which needs no goal", async () => {
  const runs: FinishedRun[] = [];
  const changes: Partial<Protocol> = {
    goal: undefined,
    *workload() {
      yield { to: "n1", request: { type: "up" }, within: 50 };
      return (yield { to: "n1", request: { type: "read" }, within: 60_000 })?.square;
    },
    output: { record: (run) => void runs.push(run) },
  };
  expect(outputVerdicts(await simulated(changes, { seeds: 1, set: { "crash.total": 0 } }))).toEqual(["holds"]);
  const { requests, responses, hasAllMessages } = runs.at(-1)!;
  expect(hasAllMessages).toBe(true);
  expect(requests).toContainEqual({ type: "read", from: "client-1", to: "n1" });
  expect(responses).toContainEqual({ type: "square", from: "n1", to: "client-1", square: 1 });
  expect(requests).toHaveLength(2 * responses.length);
  expect(await compared(changes)).toHaveProperty("notChecked", [
    expect.objectContaining({ name: "final output: record" }),
  ]);
});

it("does not pass a run that never finishes", async () => {
  const waiting = await simulated(
    {
      *workload() {
        yield { to: "n1", request: { type: "read" }, within: 1000 };
        for (;;) yield { within: 1000 };
      },
    },
    { seeds: 2 },
  );
  expect(outputVerdicts(waiting)).toEqual(["undecided", "undecided"]);
  expect(waiting.message).toContain("did not finish");
  const goal = { missing: () => "never" };
  for (const run of [simulated, compared])
    expect(outputVerdicts(await run({ goal }))).toEqual(["undecided", "undecided"]);
});

it.each([simulated, compared])("reports a check that throws, and a definition without an end (%#)", async (run) => {
  const broken = () => {
    throw new Error("no such field");
  };
  expect((await run({ output: { broken } })).message).toMatch(/output check.*no such field/s);
  expect((await run({ goal: undefined })).message).toContain("`output` needs a `goal` or a `workload`");
});
