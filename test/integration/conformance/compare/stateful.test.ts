/** Tests programs that keep their own state: replay, the merging of states, and failures. */
import { describe, expect, it } from "vitest";
import { programProcess } from "../../../../src/conformance/compare/index.ts";
import { LiveNode, LostStateError } from "../../../../src/conformance/protocol/runtime/index.ts";
import { Coprocess } from "../../../../src/host/coprocess.ts";
import { type Call, lockstep, type Process, simulate } from "../../../../src/index.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { simulatorOf } from "../../../unit/conformance/simulation/simulators.ts";
import { inlineModels } from "./inline-model.ts";
import { type Behaviour, type Input, type MemoryNode, statefulProgram } from "./stateful-program.ts";

const lockModel = "test/unit/conformance/compare/lock.spec";

class Server implements MemoryNode {
  holder: string | null;

  constructor(disk: { holder?: string | null }) {
    this.holder = disk.holder ?? null;
  }

  step({ type, from }: Input): ReturnType<MemoryNode["step"]> {
    if (type === "Request" && this.holder !== null) return { send: { type: "Refuse", to: from } };
    if (type !== "Request" && type !== "Release") return "unchanged";
    this.holder = type === "Request" ? from : null;
    return { store: { holder: this.holder }, send: this.holder && { type: "Grant", to: from } };
  }

  show() {
    return { holder: this.holder };
  }
}

/** Refuses its third request, which nothing that it shows foretells. */
class Tiring extends Server {
  requests = 0;

  override step(input: Input) {
    if (input.type === "Request" && this.holder === null && ++this.requests === 3)
      return { send: { type: "Refuse", to: input.from } };
    return super.step(input);
  }
}

const serverOf = (Class: typeof Server, behaviour?: Behaviour) => statefulProgram((disk) => new Class(disk), behaviour);
const failure = (Class: typeof Server, behaviour?: Behaviour) =>
  failureOf(lockModel, { Server: serverOf(Class, behaviour).process });

/** The same code as pure functions. */
const pureOf = (Class: typeof Server): Process => ({
  recover: (disk) => ({ ...new Class(disk) }),
  step(state, input) {
    const node = Object.assign(new Class({}), state);
    const result = node.step(input);
    return result === "unchanged" ? undefined : { state: { ...node }, store: result.store, send: result.send ?? [] };
  },
});

describe("lock-step", () => {
  it.each(["id", "shows"])("explores what it does for pure functions, with states merged by %s", async (identity) => {
    const { merged, pairs, steps, cut, unsent, never, actions } = await lockstep(lockModel, {
      Server: serverOf(Server, { identity }).process,
    });
    const counts = { pairs, steps, cut, unsent, never, actions };
    expect(await lockstep(lockModel, { Server: pureOf(Server) })).toMatchObject(counts);
    expect(merged).toEqual([
      { process: "Server", by: identity, merges: merged![0]!.tested, tested: expect.any(Number) },
    ]);
    expect(merged![0]!.tested).toBeGreaterThan(5);
  });

  it("finds a bug that only the id reveals, with the trace of pure functions, and replays it in a new program", async () => {
    const run = (Server: Process, replay?: string[]) =>
      lockstep(lockModel, { Server }, { replay }).catch((error) => error);
    const { message, replay } = await run(serverOf(Tiring).process);
    expect(message).toContain("the code takes a step that the model does not allow");
    expect(replay).toEqual((await run(pureOf(Tiring))).replay);
    expect((await run(serverOf(Tiring).process, replay)).message).toContain("does not conform");
    expect(await run(serverOf(Server).process, replay)).toHaveProperty("pairs");
  });

  it("finds it by history too, and bounds the live nodes of a search that cannot end", { tags: "slow" }, async () => {
    expect(await failure(Tiring, { identity: "history" })).toContain("does not conform");
    const { process, usage } = serverOf(Server, { identity: "history" });
    expect(await failureOf(lockModel, { Server: process }, { maxStates: 3000 })).toContain("is inconclusive");
    expect(usage.boots).toBeGreaterThan(300);
    expect(usage.maxHandles).toBeLessThanOrEqual(66);
  });

  it("does not pass if states that show the same behave differently", async () => {
    const message = await failure(Tiring, { identity: "shows" });
    expect(message).toMatch(/server behaves differently in two states that were merged because they show the same/);
    expect(message).toMatch(/gives .*"Grant".*\n(.*\n)+ +gives .*"Refuse"/);
  });

  it("does not report a counterexample that exists only because of a merge", async () => {
    // The search merges the states before and after `start`, and so gives requests to a server that has not started.
    class Young extends Server {
      #isOld = false;

      override step(input: Input) {
        if (input.type === "start") this.#isOld = true;
        return input.type === "Request" && !this.#isOld
          ? { send: { type: "Refuse", to: input.from } }
          : super.step(input);
      }
    }
    const message = await failure(Young, { identity: "shows" });
    expect(message).toContain("were merged because they show the same");
    expect(message).not.toContain("does not conform");
  });

  it("reports a step that changes the node although it claims to be `unchanged`", async () => {
    class Lying extends Server {
      isStarted = false;

      override step(input: Input) {
        this.isStarted ||= input.type === "start";
        return this.isStarted && input.type === "Release" ? undefined : super.step(input);
      }
    }
    const { process } = serverOf(Lying, { identity: "history" });
    expect(await failureOf(lockModel, { Server: process }, { maxStates: 100, partial: true })).toContain(
      "merged because an input was reported as",
    );
  });
});

describe("a faulty program", () => {
  let calls = 0;
  class Stamped extends Server {
    createdAt = calls++;
  }
  class Sharing extends Server {
    override step(input: Input) {
      return input.type === "Release" && calls++ % 7 === 6 ? undefined : super.step(input);
    }
  }
  class Throwing extends Server {
    override step(input: Input) {
      if (input.type === "Release") throw new RangeError("no such lock");
      return super.step(input);
    }
  }
  const onRelease = (reply: object): Behaviour => ({
    intercept: ({ input }) => (input?.type === "Release" ? reply : undefined),
  });
  const answering = (answer: object) => onRelease({ answer: JSON.stringify(answer) });

  it.each([
    ["has an unstable id", Stamped, {}, /not deterministic.*leave such fields out of the fingerprint/s],
    ["shares data between nodes", Sharing, {}, /not deterministic.*shares data between nodes/s],
    ["throws", Throwing, {}, /failed: RangeError: no such lock +5 steps.*"Release".*stack +step \(node\.js:1\)/s],
    ["dies", Server, onRelease({ problem: "exited with code 2" }), /exited with code 2.*asked +\{"op":"step"/s],
    ["is newer", Server, { protocol: "lockstep-stateful/2" }, /speaks lockstep-stateful\/2/],
    ["has no known identity", Server, { identity: "hash" }, /must greet with an `identity`/],
    ["shows nothing", Server, answering({}), /must answer with `shows`/],
    ["omits its id", Server, answering({ shows: {} }), /must answer with an `id`/],
    ["misplaces an effect", Server, answering({ shows: {}, id: 1, send: [] }), /unknown field `send`/],
    ["returns a state", Server, answering({ shows: {}, id: 1, effects: { state: {} } }), /`state` among its effects/],
  ] as const)("is reported if it %s", async (what, Class, behaviour, expected) => {
    const message = await failure(Class, behaviour);
    expect(message).toMatch(expected);
    const isWrong = what === "throws" || what === "dies";
    expect(message).toContain(`${isWrong ? "fails when" : "cannot be"} checked against Lock`);
  });

  it("is not asked again once it is silent", async () => {
    const { process, usage } = serverOf(Server, onRelease({ problem: "did not answer within 20 s", isSilent: true }));
    expect(await failureOf(lockModel, { Server: process })).toContain("did not answer within 20 s");
    expect(usage.starts).toBe(1);
  });

  it("cannot continue from its last state after it has thrown, so a cluster must stop the node", () => {
    const me = { name: "server", names: {}, peers: [], nodes: {}, parameters: {} };
    const node = new LiveNode(serverOf(Throwing).process, me, {} as never);
    node.recover({});
    expect(() => node.computeStep({ type: "Release", from: "c1" })).toThrow(LostStateError);
    expect(() => node.computeStep({ type: "Request", from: "c1" })).toThrow("no longer has this one");
  });

  it("cannot put terminal escapes into the report", async () => {
    const message = await failure(Server, answering({ error: "\x1b[31mred", stack: "\x1b[2J" }));
    expect(message).toContain("red");
    expect(message).not.toContain("\x1b");
  });

  it("is reported if a wrapper hides it from the search", async () => {
    const { recover, step } = serverOf(Server).process;
    expect(await failureOf(lockModel, { Server: { recover, step } })).toContain("must spread it");
  });

  it("is reported with the request at which it stops, among several that were sent at once", () => {
    const connection = new Coprocess(["sh", "-c", 'read a; echo "[]"; read b; echo "{}"; read c; exit 2'], ".", 20);
    expect(connection.askAll(["1", "2", "3", "4"])).toEqual({ answer: "[]\n{}", problem: "exited with code 2" });
  });
});

it("sends a stateless program only the requests that it knows", async () => {
  const fields = new Set<string>();
  const pure = pureOf(Server);
  const ask = (line: string) => {
    const { disk, state, input, me, ...others } = JSON.parse(line);
    for (const field of Object.keys(others)) fields.add(field);
    return { answer: JSON.stringify((disk ? pure.recover(disk, me) : pure.step(state, input, me)) ?? null) };
  };
  const process = programProcess("./old", () => ({ ask, end: () => ({}), kill() {} }));
  expect(await lockstep(lockModel, { Server: process })).not.toHaveProperty("merged");
  expect([...fields]).toEqual([]);
});

describe("a walk that chooses its events first", () => {
  const modelOf = inlineModels();

  /** Counts `add`, and says that `look` changes nothing. */
  class Counter implements MemoryNode {
    n = 0;
    looks = 0;

    step({ type }: Input): ReturnType<MemoryNode["step"]> {
      if (type === "look") this.looks++;
      if (type !== "add") return "unchanged";
      this.n += this.increment();
      return undefined;
    }

    increment(): number {
      return 1;
    }

    show() {
      return { n: this.n };
    }
  }

  const inputs = () => ["add", "look"].map((type) => ({ type, from: "client" }));
  const protocolOf = (Clerk: Process) => ({
    model: modelOf(`model Counter
process Clerk as clerk {
  volatile n: 0..500 = 0
  action add { n += 1 }
}`),
    processes: { Clerk: { ...Clerk, matching: "inferred", inputs } },
  });
  const programOf = (Class: typeof Counter) => statefulProgram(() => new Class(), { identity: "history" });
  const walk = (Clerk: Process, seed: number) => simulatorOf(protocolOf(Clerk)).run(seed);
  const reportOf = (Class: typeof Counter) =>
    simulate(protocolOf(programOf(Class).process), { seeds: 3, sizes: [] }).catch(({ message }) => message);

  it.each([1, 2, 3])("takes the run of pure functions with seed %i, and replays it only once", (seed) => {
    const asked: string[] = [];
    class Recording extends Counter {
      override step(input: Input) {
        asked.push(`${this.n} ${input.type}`);
        return super.step(input);
      }
    }
    const step: Process["step"] = ({ n }, input) => {
      const node = Object.assign(new Recording(), { n });
      return node.step(input) === "unchanged" ? undefined : { state: node.show() };
    };
    const plain = walk({ recover: () => ({ n: 0 }), step }, seed);
    const expected = new Set(asked.splice(0));
    const { process, usage } = programOf(Recording);
    expect(walk(process, seed)).toEqual(plain);
    // Only pure functions also get a sample of the requests that the walk does not take.
    expect(asked.filter((one) => !expected.has(one))).toEqual([]);
    // Each input is given once, and those that had an effect once more. The last state needs a replay too.
    expect(usage.steps).toBeLessThan(4 * expected.size);
  });

  it("blames the merge if an input that is said to change nothing has a late effect", async () => {
    class Distracted extends Counter {
      override increment(): number {
        return this.n > 50 && this.looks > 0 ? 2 : 1;
      }
    }
    expect(await reportOf(Distracted)).toMatch(/two states that were merged.*report that only if/s);
  });

  it("notices nondeterminism after the first steps, even if no states are merged", async () => {
    let boots = 0;
    class Drifting extends Counter {
      id = boots++;

      // Its start has an effect too, which makes that the first step of the trace.
      override step(input: Input) {
        return input.type === "add" ? super.step(input) : undefined;
      }

      override show() {
        return { n: this.n, note: this.n === 50 ? this.id : 0 };
      }
    }
    const { process } = programOf(Drifting);
    const protocol = {
      ...protocolOf(process),
      processes: { Clerk: { ...process, inputs: () => inputs().slice(0, 1) } },
    };
    await expect(simulate(protocol, { seeds: 1 })).rejects.toThrow("not deterministic");
  });
});

describe("simulation", () => {
  it("confirms each model-driven run without merging", { tags: "slow" }, async () => {
    const run = (Class: typeof Server) =>
      simulate(
        { model: lockModel, processes: { Server: serverOf(Class, { identity: "shows" }).process } },
        { seeds: 3, sizes: [] },
      );
    expect((await run(Server)).merged).toMatchObject([{ process: "Server", by: "shows" }]);
    await expect(run(Tiring)).rejects.toThrow("were merged because they show the same");
  });

  it("keeps one node for each process and replays nothing when the code runs on its own", async () => {
    const { process, usage } = serverOf(Server);
    let calls = 0;
    const contract = { counted: ({ input }: Call) => void (input && calls++) };
    function* workload({ kind }: { kind: string }) {
      const answer: Input | undefined = yield {
        request: { type: kind === "acquire" ? "Request" : "Release" },
        within: 100,
      };
      return answer && answer.type === "Grant";
    }
    const result = await simulate(
      { model: lockModel, processes: { Server: process }, contract, workload, object: "lock" },
      { seeds: 3, sizes: [], validate: "none" },
    );
    expect(result.merged).toBeUndefined();
    expect(usage).toMatchObject({ starts: 1, steps: calls, replayed: 0, ids: 0, maxHandles: 1 });
  });
});
