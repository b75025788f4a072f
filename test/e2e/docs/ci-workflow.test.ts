/** Runs the commands of the workflow and the other steps in `docs/tools/ci.md`, in a project that has the files they name. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readSarif } from "../../unit/output/report/sarif-essentials.ts";
import { readXml } from "../../unit/output/report/xml.ts";
import { readPage } from "./page.ts";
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

/** The first version of a file on a page of the manual. */
function shown(page: string, file: string): string {
  const blocks = readPage(read(`docs/code/${page}.md`)).blocks;
  return blocks.flatMap((block) => ("file" in block && block.file === file ? block.text : []))[0]!;
}

/** The Python server, corrected to store the holder before it sends the grant. */
const server = shown("compare", "server.py").replace(/(.*"Grant".*\n)(.*\n)/, "$2$1");
/** The store, corrected to replace its file atomically. */
const store = shown("system", "store.mjs")
  .replace("readFileSync,", "readFileSync, renameSync,")
  .replace(
    "writeFileSync(file, url.slice(1));",
    '{ writeFileSync(file + "~", url.slice(1)); renameSync(file + "~", file); }',
  );
const orders = [
  `{"time":1000,"order":"A-17","cents":4999,"msg":"order created"}`,
  `{"time":2000,"order":"A-17","cents":4999,"msg":"payment captured"}`,
  `{"time":3000,"order":"A-17","msg":"order shipped"}`,
];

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
    "account.spec": shown("system", "account.spec"),
    "account.mjs": shown("system", "account.mjs"),
    "store.spec": shown("system", "store.spec"),
    "store.mjs": store,
    "crashes.mjs": shown("system", "crashes.mjs"),
    "models/order.spec": shown("conform", "order.spec"),
    "order.map.ts": shown("conform", "order.map.ts"),
    "logs/orders.log": text(orders),
    "logs/history.jsonl": text(history),
    "bad.spec": bad,
  };
  for (const [name, content] of Object.entries(files)) session.write(name, content);
  expect((await session.run(wordsOf("check bad.spec --trace-out counterexamples/bug.itf.json"))).code).toBe(12);
  session.write("bad.spec", bad.replace("when leaders < 2", "when leaders < 1"));
});
afterAll(() => reader.end());

it("has a step for every checking command", () => {
  const names = new Set(commands.map((command) => wordsOf(command)[1]));
  expect([...names].join(" ")).toBe("models compare simulate code explore conform history prove --replay");
});

it.each(commands)("%s passes, and can write reports", { tags: "slow" }, async (command) => {
  const name = `reports/${commands.indexOf(command)}`;
  const words = [...wordsOf(command)];
  if (!words.includes("--junit")) words.push("--junit", `${name}.xml`);
  if (!words.includes("--sarif")) words.push("--sarif", `${name}.sarif`);
  const called = await session.run(words);
  expect(called.code, called.text).toBe(0);
  const written = (option: string): string => session.read(words[words.indexOf(option) + 1]!);
  expect(Number(readXml(written("--junit")).attributes.tests)).toBeGreaterThan(0);
  const { document, schemaErrors } = readSarif(written("--sarif"));
  expect(schemaErrors).toEqual([]);
  expect(document.runs[0]?.results).toEqual([]);
});
