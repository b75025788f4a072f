/**
 * Tests trace validation on logs of the simulated runtime. A real run is accepted however much or little is logged, and
 * an impossible run is rejected with a reason.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { EventLine, HeaderLine, TraceLine } from "../../../../src/base/log/index.ts";
import { createPaint } from "../../../../src/output/report/index.ts";
import { logSummary, logText } from "../../../../src/output/report/traces/index.ts";
import { standardSample } from "../../../sample.ts";
import { byNode, checkLog, isEvent, isHeader, textOf, verdictOf, withDetail } from "../../../unit/traces/logs/logs.ts";
import { conformanceOf, folder, generatedLogTests, logged, raft, transaction, twoPhase } from "./traces.suite.ts";

describe("a run of Raft is accepted", { tags: "slow" }, () => {
  it("with names and arguments only, ordered by clocks", () => {
    const lines = withDetail(logged("raft-calm.jsonl"), { namesOnly: true });
    expect(verdictOf(checkLog(raft, textOf(lines), { limits: { places: 20_000 } }))).toBe("accepted");
  });

  it("written by separate processes, with the files concatenated", () => {
    expect(verdictOf(checkLog(raft, textOf(byNode(logged("raft-calm.jsonl")))))).toBe("accepted");
  });

  it("but unlogged faults are not assumed for a type of fault that is always logged", () => {
    const lines = logged("raft.jsonl");
    const [applied] = events(lines).filter(({ action }) => action === "apply");
    const wrong = (faults: HeaderLine["logged"]["faults"]) =>
      lines.map((line): TraceLine => {
        if (isHeader(line)) return { ...line, logged: { ...line.logged, faults } };
        return line === applied ? { ...applied, set: { lastApplied: 7 } } : line;
      });
    const asked = { settings: "restart.total = 1, duplication.total = 1", limits: { places: 3000 } };
    expect(verdictOf(checkLog(raft, textOf(wrong(false)), asked))).toBe("unknown");
    expect(verdictOf(checkLog(raft, textOf(wrong(["crash", "restart", "duplication"])), asked))).toBe("rejected");
  });

  it("or is undecided, with advice on what else to log", () => {
    const lines = withDetail(logged("raft-calm.jsonl"), { order: [], namesOnly: true });
    const conformance = conformanceOf(raft, lines, { limits: { places: 100 } });
    const text = logText(logSummary({ kind: "log", path: "run.jsonl", conformance, mapping: {} }), {
      paint: createPaint(false),
      width: 200,
    });
    expect(conformance.result.verdict).toBe("unknown");
    expect(text.replace(/\s+/g, " ")).toContain(
      "the search would be smaller if the log included the order of events across nodes (vector clocks or timestamps); or the messages that each event receives and sends; or a variable (--advise suggests the best one)",
    );
  });
});

const bundled = ["examples/raft-names-only.jsonl", ...readdirSync(folder).map((name) => join(folder, name))];
it.each(bundled)("the bundled log %s is accepted", { tags: "slow" }, (name) => {
  const model = name.includes("/raft") ? raft : twoPhase;
  expect(verdictOf(checkLog(model, readFileSync(name)))).toBe("accepted");
});

const events = (lines: readonly TraceLine[]): readonly EventLine[] => lines.filter(isEvent);

describe("gaps", () => {
  const lines = withDetail(transaction(2), {});
  const [first] = events(lines).filter(({ action }) => action === "prepare");

  it("match any steps of the node", () => {
    if (!first) throw new Error("the run has no `prepare` event");
    const { node, i } = first;
    const gap: TraceLine = { gap: node, from: i, to: i };
    const holed = lines.map((line): TraceLine => {
      if (line === first) return gap;
      return "end" in line ? { end: { ...line.end, [node]: (line.end[node] ?? 1) - 1 } } : line;
    });
    expect(verdictOf(checkLog(twoPhase, textOf(holed)))).toBe("accepted");
    const open = holed.map((line): TraceLine => (line === gap ? { gap: node, from: i } : line));
    expect(verdictOf(checkLog(twoPhase, textOf(open)))).toBe("accepted");
    expect(verdictOf(checkLog(twoPhase, textOf(open), { limits: { gap: 0 } }))).toBe("unknown");
  });

  it("do not excuse an event that no steps explain", () => {
    if (!first) throw new Error("the run has no `prepare` event");
    const wrong = lines.map((line): TraceLine => (line === first ? { ...first, set: { vote: "Committed" } } : line));
    expect(verdictOf(checkLog(twoPhase, textOf(wrong)))).toBe("rejected");
  });
});

describe("a rejection", () => {
  const lines = logged("raft-calm.jsonl");
  const requests = events(lines).filter(({ action }) => action === "clientRequest");
  const [, request] = requests;

  it("names the event, the variable that differs, and what would help", { tags: "slow" }, () => {
    if (!request) throw new Error("the log has no client request");
    const entry = { "#keep": 1, "#append": [{ term: 7, value: { client: "c9", sequence: 1, operation: {} } }] };
    const wrong = lines.map((line): TraceLine => (line === request ? { ...request, set: { log: entry } } : line));
    const conformance = conformanceOf(raft, wrong, { seekRemedies: true });
    const [prefix] = conformance.rejection?.prefixes ?? [];
    const [blocked] = prefix?.blocked ?? [];
    expect(conformance.result.verdict).toBe("rejected");
    expect(blocked?.item).toMatchObject({ kind: "event", line: lines.indexOf(request) + 1 });
    expect(blocked?.mismatches[0]?.differences.map(({ name }) => name)).toEqual(["log"]);
    expect(conformance.remedies).toContainEqual({
      words: `log in event ${request.i} of ${request.node} is not compared`,
      accepted: true,
      explained: conformance.survey.events,
    });
  });

  it("names the guard that is false, with its values", () => {
    const [leader] = requests;
    if (!leader) throw new Error("the log has no client request");
    const other = ["s1", "s2", "s3"].find((node) => node !== leader.node) ?? "";
    const impostor = events(lines).find(({ node, action }) => node === other && action === "on AppendEntries");
    if (!impostor) throw new Error("the log has no follower event");
    const { set, msg, ...rest } = impostor;
    const wrong = lines.map(
      (line): TraceLine =>
        line === impostor ? { ...rest, ...(leader.args ? { args: leader.args } : {}), action: "clientRequest" } : line,
    );
    const [prefix] = conformanceOf(raft, wrong).rejection?.prefixes ?? [];
    const blocked = prefix?.blocked.find(({ node }) => node === other);
    expect(blocked?.refusals[0]?.reason).toContain("role = Leader");
    expect(blocked?.refusals[0]?.values.map(({ text }) => text)).toContain("role");
  });

  it("says that one duplication would explain it", { tags: "slow" }, () => {
    const duplicated = logged("raft-duplication.jsonl");
    const conformance = conformanceOf(raft, duplicated, { settings: "duplication.total = 0", seekRemedies: true });
    expect(conformance.result.verdict).toBe("rejected");
    expect(conformance.remedies).toContainEqual({
      words: "one duplication is allowed",
      accepted: true,
      explained: conformance.survey.events,
    });
  });

  it("keeps its verdict and explanation if there is no time to look for what would help", { tags: "slow" }, () => {
    let seconds = 0;
    const options = { settings: "duplication.total = 0", seekRemedies: true, clock: () => (seconds += 60) };
    const { result, rejection, remedies, stop } = conformanceOf(raft, logged("raft-duplication.jsonl"), options);
    expect([result.verdict, remedies, stop]).toEqual(["rejected", [], undefined]);
    expect(rejection?.prefixes[0]?.blocked).not.toHaveLength(0);
  });

  it("reports events whose action is not in the model", () => {
    const renamed = lines.map(
      (line): TraceLine => (isEvent(line) && line.action === "timeout" ? { ...line, action: "tiemout" } : line),
    );
    const [prefix] = conformanceOf(raft, renamed).rejection?.prefixes ?? [];
    expect(prefix?.blocked.map(({ problem }) => problem)).toContain(
      "`tiemout` is not an action of Server in the model",
    );
  });
});

describe("mappings", () => {
  const lines = withDetail(transaction(2), {});
  const renamed = lines.map((line): TraceLine => {
    if ("trace" in line) return { ...line, logged: { ...line.logged, variables: ["ballot", "prepared", "decision"] } };
    if (!isEvent(line)) return line;
    const { vote, ...set } = line.set ?? {};
    return {
      ...line,
      action: line.action === "prepare" ? "ready!" : line.action,
      set: vote === undefined ? set : { ...set, ballot: vote },
    };
  });

  it("translate the log's names to the model's", () => {
    expect(verdictOf(checkLog(twoPhase, textOf(renamed)))).toBe("rejected");
    const mapping = { events: { "ready!": "prepare" }, variables: { ballot: "vote" } };
    expect(verdictOf(checkLog(twoPhase, textOf(renamed), { mapping }))).toBe("accepted");
  });

  it("can map an event to several actions, ignore events and declare silent actions", () => {
    const model = `model Counter
param Most = 4
process Counter as c { durable value: 0..Most = 0  durable even: Bool = True
  action add { value += 1; even := False }
  action settle when ¬even { even := True } }
`;
    const header = `{"trace":"lockstep/1","model":"Counter","constants":{},"nodes":["c"],"logged":{"variables":["value","even"],"args":true,"msg":true,"pre":false,"faults":true},"order":[]}\n`;
    const log = (...texts: readonly string[]) =>
      `${header}${texts.map((text, at) => `{"node":"c","i":${at + 1},${text}}\n`).join("")}{"end":{"c":${texts.length}}}\n`;
    const both = log(
      '"action":"addAndSettle","set":{"value":1}',
      '"action":"hello"',
      '"action":"add","set":{"value":2,"even":false}',
    );
    const mapping = { events: { addAndSettle: ["add", "settle"], hello: { ignore: "a greeting" } } };
    expect(verdictOf(checkLog(model, both, { mapping }))).toBe("accepted");
    const hidden = log(
      '"action":"add","set":{"value":1,"even":false}',
      '"action":"add","set":{"value":2,"even":false}',
      '"action":"settle","set":{"even":true}',
    );
    expect(verdictOf(checkLog(model, hidden))).toBe("accepted");
    const alone = log('"action":"add","set":{"value":1,"even":false}', '"action":"add","set":{"value":2}');
    expect(verdictOf(checkLog(model, alone))).toBe("accepted");
    const skipped = log(
      '"action":"add","set":{"value":1,"even":false}',
      '"action":"add","set":{"value":2,"even":false}',
      '"action":"add","pre":{"even":true},"set":{"value":3,"even":false}',
    );
    expect(verdictOf(checkLog(model, skipped))).toBe("rejected");
    expect(verdictOf(checkLog(model, skipped, { mapping: { silent: { settle: "not logged" } } }))).toBe("accepted");
  });

  it("need not give the bounds, which grow to fit the log", () => {
    const header = `{"trace":"lockstep/1","model":"Counter","constants":{},"nodes":["c"],"logged":{"variables":[],"args":true,"msg":true,"pre":false,"faults":true},"order":[]}\n`;
    const model =
      "model Counter\nparam Most = 2\nprocess Counter as c { durable value: 0..Most = 0\n  action add bound value < Most { value += 1 } }\n";
    const events = Array.from({ length: 100 }, (_none, at) => `{"node":"c","i":${at + 1},"action":"add"}\n`).join("");
    const outcome = checkLog(model, `${header}${events}{"end":{"c":100}}\n`);
    expect(verdictOf(outcome)).toBe("accepted");
    expect(outcome.kind === "held" && outcome.conformance.fitted.lifted).toEqual([{ name: "Most", from: 2, to: 128 }]);
  });

  it("raise a bound of a long log at once to what its growth so far predicts", () => {
    const header = `{"trace":"lockstep/1","model":"Counter","constants":{},"nodes":["c"],"logged":{"variables":[],"args":true,"msg":true,"pre":false,"faults":true},"order":[]}\n`;
    const model =
      "model Counter\nparam Most = 600\nprocess Counter as c { durable value: 0..Most = 0\n  action add bound value < Most { value += 1 } }\n";
    const events = Array.from({ length: 4100 }, (_none, at) => `{"node":"c","i":${at + 1},"action":"add"}\n`).join("");
    const outcome = checkLog(model, `${header}${events}{"end":{"c":4100}}\n`);
    expect(verdictOf(outcome)).toBe("accepted");
    // Doubling would end at 4,800, after three restarts.
    expect(outcome.kind === "held" && outcome.conformance.fitted.lifted).toEqual([
      { name: "Most", from: 600, to: 6600 },
    ]);
  });
});

it("checks the model's invariants along the path", () => {
  const model = `model Two
process Node as n[1..2] { durable on: Bool = False
  action turn { on := ¬on } }
invariant OneOn: ∀ p, q ∈ Node: p.on ∧ q.on → p = q
`;
  const log = `{"trace":"lockstep/1","model":"Two","constants":{},"nodes":["n1","n2"],"logged":{"variables":["on"],"args":true,"msg":true,"pre":false,"faults":true},"order":["lines"]}
{"node":"n1","i":1,"action":"turn","set":{"on":true}}
{"node":"n2","i":1,"action":"turn","set":{"on":true}}
{"end":{"n1":1,"n2":1}}
`;
  const outcome = checkLog(model, log);
  expect(verdictOf(outcome)).toBe("accepted, OneOn broken");
  expect(outcome.kind === "held" && outcome.conformance.path.broken?.place?.via?.item?.line).toBe(3);
});

describe("the advisor", { tags: "slow" }, () => {
  it("gives no advice for a complete log, and suggests a variable for an incomplete one", () => {
    const lines = logged("raft-calm.jsonl");
    expect(conformanceOf(raft, withDetail(lines, {}), { advise: true }).advice).toMatchObject({ ambiguous: 0 });
    const { advice } = conformanceOf(raft, withDetail(lines, { namesOnly: true }), { advise: true });
    expect(advice?.ambiguous).toBeGreaterThan(10);
    expect(["commitIndex", "lastApplied", "log", "matchIndex", "nextIndex"]).toContain(advice?.variables[0]?.name);
  });
});

generatedLogTests(standardSample);
