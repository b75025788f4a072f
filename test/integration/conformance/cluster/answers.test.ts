/**
 * Checks that `check cluster` exits with 0 only if every command succeeded and every request that needs an answer got
 * one.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { isAnsweredInModel } from "../../../../src/apps/cli/cluster/answered-messages.ts";
import { type RequestProgress, RequestTracker } from "../../../../src/conformance/cluster/node/request-tracker.ts";
import { disk } from "../../../../src/host/host.ts";
import { jobsOf } from "../../../../src/runs/jobs.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-answers-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

// In this model the grant is a separate action, and a release triggers the grant to another client.
writeFileSync(
  path.join(cwd, "queue.spec"),
  `model Queue
message Request from Client to Server
message Release from Client to Server
message Grant from Server to Client
network unordered capacity 4
process Server as server {
  volatile busy: Bool = False
  volatile waiting: Set<Client> = {}
  on Request from client { insert client into waiting }
  on Release { busy := False }
  action grant(next in Client) when ¬busy ∧ next ∈ waiting { busy := True; waiting := waiting ∖ {next}; send Grant to next }
}
process Client as c[1..2] {
  volatile phase: Idle | Waiting | Holding = Idle
  action ask when phase = Idle { phase := Waiting; send Request to server }
  on Grant { phase := Holding }
  action release when phase = Holding { phase := Idle; send Release to server }
}
`,
);
writeFileSync(
  path.join(cwd, "index.mjs"),
  `const server = {
  recover: () => ({ busy: false, waiting: [] }),
  step(state, { type, from, client }) {
    const grantSoon = { type: "grant", after: [1, 20] };
    if (type === "Request") return { state: { ...state, waiting: [...state.waiting, from] }, later: grantSoon };
    if (type === "Release") return { state: { ...state, busy: false }, later: grantSoon };
    const [next, ...waiting] = state.waiting;
    if (type === "grant" && !state.busy && next) return { state: { busy: true, waiting }, send: { type: "Grant", to: next } };
    if (type === "status") return { later: { type: "report", client: from, after: 300 } };
    if (type === "report") return { send: { type: "healthy", to: client } };
    if (type === "nap") return { later: { type: "wake", after: 3600000 } };
    if (type === "explode") throw new Error("boom");
    if (type === "fuse") return { later: { type: "explode", after: 200 } };
    if (type === "restart" && process.env.EXPLODES) return { later: { type: "explode", after: 0 } };
    if (type === "stall") return { later: { type: "hang", after: 200 } };
    if (type === "hang") Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
    if (type === "poison") return { later: { type: "storeSet", after: 5 } };
    if (type === "storeSet") return { store: { members: new Set() } };
  },
};
export default { model: "queue.spec", processes: { Server: server } };
`,
);

const cluster = (script: string, ...more: readonly string[]) =>
  runProgram(["cluster", ".", "--do", script, ...more], { cwd });
const patient = ["--answer-timeout", "50"];

describe("a script", () => {
  it("waits for answers sent from timers, even one that depends on a later command", { tags: "slow" }, async () => {
    const script = "c1: Request server; c2: Request server; c1: Release server; c2: Release server; c1: status server";
    const { exit, answers } = await cluster(script, ...patient);
    expect([exit, answers]).toEqual([0, ["server: Grant c1", "server: Grant c2", "server: healthy c1"]]);
  });

  it("waits for an answer before killing the node, when read from a pipe", { tags: "slow" }, async () => {
    const input = "c1: Request server\nkill server\n";
    const { exit, answers } = await runProgram(["cluster", ".", ...patient], { cwd, input });
    expect([exit, answers]).toEqual([0, ["server: Grant c1"]]);
  });

  it("exits with 3 if an answer never comes", async () => {
    const { exit, answers } = await cluster("c1: Request server; c2: Request server", "--answer-timeout", "0.2");
    expect([exit, answers.at(-1)]).toEqual([3, "`c2: Request server`: c2 got no answer within 0.2 s"]);
  });

  it.each([
    ["c1: explode server", /^server failed to handle it: .*boom/m],
    ["c1: fuse server", /^`c1: fuse server`: server failed to handle it: .*boom/m],
    ["c1: unheardOf server", /^server ignored it: it had no effect and no answer$/m],
  ])("exits with 3 if the code throws for a request, or ignores it: %s", async (script, reason) => {
    const { exit, output } = await cluster(script, ...patient);
    expect([exit, output]).toEqual([3, expect.stringMatching(reason)]);
  });

  it("exits with 3 if the code throws for an input that no client has caused", async () => {
    const args = ["cluster", ".", "--do", "kill server; start server; status"];
    const { exit, output } = await runProgram(args, { cwd, variables: { EXPLODES: "1" } });
    expect([exit, output]).toEqual([3, expect.stringMatching(/boom.*\nserver has lost an input/)]);
  });

  it("exits with 3 if a node exits unexpectedly", async () => {
    const { exit, output } = await cluster("c1: poison server", ...patient);
    expect([exit, output]).toEqual([3, expect.stringContaining("server has ended: store.members cannot store")]);
  });

  it("exits with 3 if a step never returns", { timeout: 90_000 }, async () => {
    const { exit, output } = await cluster("c1: stall server; wait 1", "--answer-timeout", "0.2");
    expect([exit, output]).toEqual([3, expect.stringContaining("server does not stop")]);
  });

  it("does not wait for a timer of a killed node", { tags: "slow" }, async () => {
    const { exit, answers } = await cluster("c1: nap server; kill server; start server", "--answer-timeout", "7200");
    expect([exit, answers]).toEqual([0, []]);
  });

  it("exits with 1 for an invalid pause or wait", { tags: "slow" }, async () => {
    const { exit, errors } = await cluster("kill server; pause server; resume server; wait Infinity");
    expect([exit, errors.match(/^error.*/gm)]).toEqual([
      1,
      [
        "error[usage] cannot pause server: it is down",
        "error[usage] cannot resume server: it is down",
        "error[usage] invalid arguments in `wait Infinity`",
      ],
    ]);
  });
});

// The clients of this model never send, so the search has no delivery to start from.
writeFileSync(
  path.join(cwd, "passive.spec"),
  `model Passive
message Ping from Client to Server
message Note from Client to Server
message Pong from Server to Client
network unordered capacity 2
process Server as server {
  volatile muted: Bool = False
  on Ping { if ¬muted { reply Pong } }
  on Note { muted := True }
}
process Client as c[1..2] { on Pong { } }
`,
);

it.each([
  [path.join(cwd, "passive.spec"), "Ping", true],
  [path.join(cwd, "passive.spec"), "Note", false],
  ["examples/lock/lock.spec", "Request", true],
  ["examples/lock/lock.spec", "Release", false],
  [path.join(cwd, "queue.spec"), "Request", true],
  [path.join(cwd, "queue.spec"), "Release", false],
])("the model determines whether a message gets an answer (%#)", (file, type, isAnswered) => {
  const found = jobsOf(file, {}, { ...files, ...disk });
  if ("diagnostics" in found) throw new Error(found.diagnostics[0]?.message);
  expect(isAnsweredInModel(found.jobs[0].model, ["c1", "c2"], type)).toBe(isAnswered);
});

it("a node tracks a request through its timers, and through a periodic timer only once", () => {
  const tracker = new RequestTracker();
  const reports: RequestProgress[] = [];
  const start = (key: string, duration: number) => () => void tracker.noteTimer(key, duration);
  tracker.runRequest((progress) => reports.push(progress), start("first", 5));
  tracker.runTimer("unrelated", start("other", 1));
  tracker.runTimer("first", start("tick", 7));
  tracker.runTimer("tick", start("tick", 7));
  tracker.runTimer("tick", start("tick", 7));
  expect(reports.map(({ timer }) => timer)).toEqual([5, 7, undefined]);
});
