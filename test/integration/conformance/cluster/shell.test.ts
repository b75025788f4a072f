/** Tests the shell of `check cluster` with real processes: a protocol's commands, `status`, links, disks and members. */
// @module-tag slow
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, it } from "vitest";
import { describeLatencies } from "../../../../src/conformance/cluster/clients/load.ts";
import { acceptsCount } from "../../../../src/conformance/cluster/clients/protocol-commands.ts";
import { type Command, validateDefinition } from "../../../../src/conformance/protocol/definition/index.ts";
import { bundleProgram } from "../../../unit/conformance/cluster/program.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-shell-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const notes = path.resolve("test/fixtures/cluster/notes");
const notesModel = path.join(notes, "notes.spec");
const patient = ["--answer-timeout", "50"];
const cluster = (protocol: string, script: string, ...more: readonly string[]) =>
  runProgram(["cluster", protocol, "--do", script, ...patient, ...more], { cwd });
const verdictIn = (folder: string, model: string) =>
  verdictOf(checkLog(model, readFileSync(path.join(cwd, folder, "trace.jsonl"), "utf8"), {}));
/** The lines that `status` printed, with single spaces. */
const statusLines = (output: string) =>
  output.match(/^\w+ {2,}(?:up|down|paused|spare)\b.*$/gm)?.map((line) => line.replace(/ +/g, " "));

describe("a protocol's commands", () => {
  it("run under any name, in the background and on large files, and leave a valid trace", async () => {
    writeFileSync(path.join(cwd, "large"), "a".repeat(2_000_000));
    const script = "watch; add a b; c3: add c; stop; upload large; hold & free; wait; add d";
    const { exit, answers, errors } = await cluster(notes, script, "--trace-dir", "commands");
    expect([exit, errors]).toEqual([0, ""]);
    expect(answers.slice(0, -1).join()).toBe("changed by c1,c1 #1: 3,changed by c3,c3 #1: 4,freed,c1 #4: 2000005");
    expect(readFileSync(path.join(cwd, "large.length"), "utf8")).toBe("2000004");
    expect(verdictIn("commands", notesModel)).toBe("accepted");
  });

  it("report usage errors", async () => {
    const script = "add; ann: add x; server: add x; end reject; upload missing; join server; cut server; wipe server";
    const { exit, errors } = await cluster(notes, script);
    expect(exit).toBe(1);
    expect(errors.match(/(?<=^error\[usage\] ).*/gm)).toEqual([
      "invalid arguments in `add`",
      "`ann` cannot send Add: its senders are c1, c2, c3",
      "`server` is the name of a node, so a client cannot use it",
      "a bad argument",
      "cannot read `missing`: there is no such file or folder",
      "this protocol has a fixed set of nodes, so none can join",
      "invalid arguments in `cut server`",
      "cannot wipe server: it is running",
    ]);
  });

  it("are undecided if they fail, also in the background", async () => {
    writeFileSync(path.join(cwd, "piece"), "a".repeat(300_000));
    const { exit, answers } = await cluster(
      notes,
      "end fail & wait; end throw & wait; end silently & wait; upload piece 300000 &",
    );
    expect(exit).toBe(3);
    expect(answers).toEqual([
      "not allowed",
      "the command throws Error: boom",
      "no answer: the command may or may not have taken effect",
      expect.stringMatching(/^the command sent server an invalid request: .* send the data in pieces$/),
    ]);
  });

  it.each([
    ["where KEY", [1]],
    ["submit JOB FILE [OUTPUT]", [2, 3]],
    ["heal [A B]", [0, 1, 2]],
    ["send TO TEXT...", [2, 3, 4]],
    ["list [NAME...]", [0, 1, 2, 3, 4]],
  ])("take as many words as `%s` says", (usage, counts) => {
    expect([0, 1, 2, 3, 4].filter((count) => acceptsCount({ usage } as Command, count))).toEqual(counts);
  });

  it("are validated with the definition", () => {
    const problemOf = (commands: object) => validateDefinition({ model: "m.spec", processes: {}, commands });
    const where = { usage: "where KEY", help: "", *run() {} };
    expect(problemOf({ where })).toBeUndefined();
    expect(problemOf({ kill: where })).toContain("built-in command");
    expect(problemOf({ find: where })).toContain("must start with the command's name");
    expect(problemOf({ where: { ...where, run: undefined } })).toContain("`run` is missing");
  });
});

describe("wipe", () => {
  it("erases a node's data, which a model without disk loss cannot explain", async () => {
    const script =
      "add abc; status; kill server; status; wipe server; start server; status; add d; kill server; start server; add e";
    const { exit, output, answers } = await cluster(notes, script, "--trace-dir", "wiped");
    expect(exit).toBe(0);
    expect(statusLines(output)).toEqual(["server up used=true", "server down", "server up used=false"]);
    expect(answers.slice(0, 3)).toEqual(["c1 #1: 3", "c1 #2: 1", "c1 #3: 2"]);
    expect(verdictIn("wiped", notesModel)).toMatch(/^rejected/);
    const forgetful = path.join(cwd, "forgetful.spec");
    const action = "  action format { used := False }\n  on Add {";
    writeFileSync(forgetful, readFileSync(notesModel, "utf8").replace("  on Add {", action));
    expect(verdictIn("wiped", forgetful)).toBe("accepted");
  });

  it("leaves a valid trace if nothing was lost", async () => {
    const { exit } = await cluster(notes, "kill server; wipe server; start server; add a", "--trace-dir", "blank");
    expect([exit, verdictIn("blank", notesModel)]).toEqual([0, "accepted"]);
  });
});

it("a command of the shell takes precedence over a request, which a colon sends", async () => {
  writeFileSync(
    path.join(cwd, "asked.spec"),
    "model Asked\nprocess Server as server { volatile asked: Bool = False  action status { asked := True } }",
  );
  writeFileSync(
    path.join(cwd, "asked.mjs"),
    `const step = (state, { type }) => ({ state: type === "status" ? { asked: true } : state });
    export default { model: "asked.spec", processes: { Server: { recover: () => ({ asked: false }), step } } };`,
  );
  const { exit, output, errors } = await cluster("./asked.mjs", "status server; : status server; status server; help");
  expect([exit, output.match(/asked=\w+/g)], errors).toEqual([0, ["asked=false", "asked=true"]]);
  expect(errors).toContain("`status server` runs the shell's command; to send the request, write `: status server`");
  expect(output).toMatch(/^: status server /m);
});

describe("with several nodes", () => {
  /** Raft without elections, except those that a script starts. */
  const noElections = ["--wait", "election=600000"];

  it("a cut outlasts restarts and pauses of both ends, until it is healed", async () => {
    const script = `pause s3; cut s1 s2; cut s3 s1; status; resume s3; kill s1; kill s2; start s1; start s2;
      timeout s2; put x 1; status; heal s1 s2; status s3; heal; kill s3; put x 2; status; delete x; get x`;
    const { exit, output, answers } = await cluster("raft", script, ...noElections, "--trace-dir", "cut");
    expect(exit).toBe(0);
    const brief = statusLines(output)?.map((line) => line.replace(/ (?:term|entries|committed|applied)=\d+/g, ""));
    expect(brief).toEqual([
      ...["s1 up role=follower leader=- (cut from s2, s3)", "s2 up role=follower leader=- (cut from s1)"],
      "s3 paused (cut from s1)",
      ...["s1 up role=follower leader=- (cut from s2, s3)", "s2 up role=leader leader=s2 (cut from s1)"],
      "s3 up role=follower leader=s2 (cut from s1)",
      "s3 up (cut from s1)",
      ...["s1 up role=follower leader=s2", "s2 up role=leader leader=s2", "s3 down"],
    ]);
    expect(answers.filter((line) => /^(written|-)$/.test(line))).toEqual(["written", "written", "written", "-"]);
    expect(verdictIn("cut", "models/raft.spec")).toBe("accepted");
    expect((await runProgram(["history", "cut/clients.jsonl", "--object", "kv"], { cwd })).exit).toBe(0);
  });

  it("a spare node joins and a member leaves under load", async () => {
    mkdirSync(path.join(cwd, "spare"));
    const base = path.join(path.dirname((await bundleProgram()).file), "protocols/raft-membership/index.js");
    writeFileSync(
      path.join(cwd, "spare/index.mjs"),
      `import raft from ${JSON.stringify(pathToFileURL(base))};
      const membership = { ...raft.membership, initial: (nodes) => nodes.Server.slice(0, 2) };
      export default { ...raft, model: ${JSON.stringify(path.resolve("models/raft-membership.spec"))}, membership };`,
    );
    const script = "status s3; timeout s1; load 30 2 & join s3; leave s2; wait; status";
    const sizes = ["--nodes", "4", "--set", "Founders=2"];
    const { exit, output, answers } = await cluster(
      "./spare",
      script,
      ...noElections,
      ...sizes,
      "--trace-dir",
      "members",
    );
    expect(exit, output).toBe(0);
    expect(output).toMatch(/s3 has joined\n[\s\S]*s2 has left\n/);
    expect(answers).toContainEqual(expect.stringMatching(/^30 done, 0 unknown/));
    const brief = statusLines(output)?.map((line) => line.replace(/ term=.* members=/, " "));
    const members = '["s1","s3"]';
    expect(brief).toEqual([
      "s3 spare",
      `s1 up role=leader ${members}`,
      "s2 down",
      `s3 up role=follower ${members}`,
      "s4 spare",
    ]);
    expect(verdictIn("members", "models/raft-membership.spec")).toBe("accepted");
  });
});

it("`load` reports latencies by nearest rank", () => {
  const latencies = Array.from({ length: 200 }, (_, at) => 200 - at);
  expect(describeLatencies(latencies)).toBe("latency: median 100.0 ms, 99th percentile 198.0 ms, maximum 200.0 ms");
});
