/** Runs the commands of each workflow in `docs/tools/ci.md`, in a project that has the files they name. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readSarif } from "../../unit/output/report/sarif-essentials.ts";
import { readXml } from "../../unit/output/report/xml.ts";
import { createReader, type Reader, type Session, wordsOf } from "./reader.ts";

const read = (path: string): string => readFileSync(path, "utf8");
const commands = [...new Set(read("docs/tools/ci.md").match(/(?<=- run: )npx --no-install .+/g))];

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

const proof = `model Flag

state taken: 0..2 = 0

action toggle { taken := 1 - taken }

invariant Once: taken < 2

proof default { }
`;

/** The tutorial's server, corrected to store the holder before it sends the grant. */
const server = /^```python file=server.py\n(.*?)^```/ms
  .exec(read("docs/code/compare.md"))![1]!
  .replace(/(.*"Grant".*\n)(.*\n)/, "$2$1");

let reader: Reader;
let session: Session;
beforeAll(async () => {
  reader = await createReader();
  // The example project has its own models.
  session = reader.open("ci", ["adapters"]);
  const files = {
    "models/vote.spec": model,
    "models/lock.spec": read("examples/lock/lock.spec"),
    "models/lock-proof.spec": proof,
    "src/protocol.mjs": read("examples/lock/index.mjs").replace("lock.spec", "models/lock.spec"),
    "server.py": server,
    "mutex.mjs": read("examples/async/mutex.mjs"),
    "races.mjs": 'export { mutex } from "./mutex.mjs";',
    "src/voter/vote.ts": code,
    "logs/run.jsonl": text(run),
    "logs/history.jsonl": text(history),
    "bad.spec": bad,
  };
  for (const [name, content] of Object.entries(files)) session.write(name, content);
  expect((await session.run(wordsOf("check bad.spec --trace-out counterexamples/bug.itf.json"))).code).toBe(12);
});
afterAll(() => reader.end());

it("has a workflow for every checking command", () => {
  const names = new Set(commands.map((command) => wordsOf(command)[1]));
  expect([...names].join(" ")).toBe("models prove compare simulate explore conform history code --replay");
});

it.each(commands)("%s passes, and can write reports", { tags: "slow" }, async (command) => {
  const name = `reports/${commands.indexOf(command)}`;
  const words = wordsOf(
    !command.includes("--junit") ? `${command} --junit ${name}.xml --sarif ${name}.sarif` : command,
  );
  const called = await session.run(words);
  expect(called.code, called.text).toBe(0);
  const written = (option: string): string => session.read(words[words.indexOf(option) + 1]!);
  expect(Number(readXml(written("--junit")).attributes.tests)).toBeGreaterThan(0);
  const { document, schemaErrors } = readSarif(written("--sarif"));
  expect(schemaErrors).toEqual([]);
  expect(document.runs[0]?.results).toEqual([]);
});
