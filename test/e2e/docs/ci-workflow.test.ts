/**
 * Runs the commands of the example workflow in `docs/tools/ci.md` verbatim, in a project that has the files they name,
 * and checks that they write the reports that the last steps upload.
 */
import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { readSarif } from "../../unit/output/report/sarif-essentials.ts";
import { readXml } from "../../unit/output/report/xml.ts";
import { createReader } from "./reader.ts";

const root = path.resolve(import.meta.dirname, "../../..");
const page = readFileSync(path.join(root, "docs/tools/ci.md"), "utf8");
const workflow = /^```yaml\n([\s\S]*?)^```$/m.exec(page)?.[1] ?? "";
const commands = [...workflow.matchAll(/^ +run: npx lockstep (.+)$/gm)].map((match) => (match[1] ?? "").split(" "));

const model = `/// A register that one process writes.
model Vote

process Voter as v[1..1] {
  durable vote: 0..1 = 0

  action give when vote = 0 { vote := 1 }
}

invariant Few: vote < 2
terminal when True
check default { } expect holds
check few { } checks Few expect holds
`.replace("invariant Few: vote < 2", "invariant Few: ∀ v ∈ Voter: v.vote < 2");
const code = `export function give(voter: { vote: number }, log: Log): void {
  voter.vote = 1;
  log.persist({ vote: 1 });
  log.trace("give");
  log.send("done");
}
interface Log {
  persist(record: object): void;
  trace(action: string): void;
  send(message: string): void;
}
`;
const protocol = `export default {
  model: "models/vote.spec",
  processes: {
    Voter: {
      recover: (disk) => ({ vote: disk.vote ?? 0 }),
      step: (state, input) =>
        input.type === "give" && state.vote === 0 ? { state: { vote: 1 }, store: { vote: 1 } } : undefined,
    },
  },
};
`;
const bad = `model TwoLeaders
state leaders: 0..2 = 0
action elect when leaders < 2 { leaders += 1 }
invariant One: leaders < 2
terminal when True
`;
const run = [
  `{"trace":"lockstep/1","model":"Vote","constants":{},"nodes":["v1"],"logged":{"variables":["vote"],"args":true,"msg":true,"pre":false,"faults":true},"order":["vc"]}`,
  `{"node":"v1","i":1,"action":"give","set":{"vote":1},"vc":{"v1":1}}`,
  `{"end":{"v1":1}}`,
];
const history = [
  `{"operation":"invoke","client":"c1","id":1,"call":{"kind":"put","key":"x","value":1}}`,
  `{"operation":"ok","client":"c1","id":1,"result":{"kind":"written"}}`,
];

const text = (lines: readonly string[]) => `${lines.join("\n")}\n`;

it("runs every step and writes the reports that it uploads", async () => {
  const reader = await createReader();
  try {
    // The example project has its own models.
    const session = reader.open("ci", []);
    session.write("models/vote.spec", model);
    session.write("src/vote.ts", code);
    session.write("src/vote-protocol.ts", protocol);
    session.write("logs/run.jsonl", text(run));
    session.write("logs/history.jsonl", text(history));
    session.write("bad.spec", bad);
    const saved = await session.run(["check", "bad.spec", "-q", "--trace-out", "counterexamples/two-leaders.itf.json"]);
    expect(saved.code).toBe(12);

    expect(commands.map(([name]) => name)).toEqual([
      "fmt",
      "models",
      "code",
      "compare",
      "conform",
      "history",
      "--replay",
    ]);
    for (const command of commands) {
      const called = await session.run(["lockstep", ...command]);
      expect(called.code, `${command.join(" ")}\n${called.text}`).toBe(0);
      const written = (name: string) => session.read(command[command.indexOf(name) + 1] ?? "");
      if (!command.includes("--junit")) continue;
      expect(Number(readXml(written("--junit")).attributes.tests), command.join(" ")).toBeGreaterThan(0);
      const { document, schemaErrors } = readSarif(written("--sarif"));
      expect(schemaErrors).toEqual([]);
      expect(document.runs[0]?.results).toEqual([]);
    }
  } finally {
    reader.end();
  }
});

it("writes a separate report for each step", () => {
  const reports = commands.flatMap((command) =>
    ["--junit", "--sarif"].flatMap((option) =>
      command.includes(option) ? [command[command.indexOf(option) + 1]] : [],
    ),
  );
  expect(new Set(reports).size).toBe(reports.length);
  expect(reports.every((name) => name?.startsWith("reports/"))).toBe(true);
});
