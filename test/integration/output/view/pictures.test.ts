/**
 * Adds `--html` and `--mermaid` to the commands of the golden transcripts. The rest of the output must not change, and
 * the results must be drawable.
 */
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { expect, test } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { mermaid, type PageData } from "../../../../src/output/view/index.ts";
import { words } from "../../../e2e/cli/story.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { brief, expectDrawable, resultOf } from "../../../unit/output/view/runs.ts";

const specs = ["spec", "spec/objects", "models"]
  .flatMap((folder) => readdirSync(folder).map((name) => `${folder}/${name}`))
  .filter((path) => path.endsWith(".spec"))
  .flatMap((path) => [path, resolve(path)].map((name) => [name, readFileSync(path, "utf8")] as const));

const parts = (story: string) => [
  ...readFileSync(story, "utf8").matchAll(/^-- (.+) --\n([\s\S]*?)^--$|^\$ (?:\w+=\w+ )*check (.*)/gm),
];
const filesOf = (story: string) =>
  new Map([...specs, ...parts(story).map(([, path = "", text = ""]) => [path, text] as const)]);

async function call(args: readonly string[], files: Map<string, string>) {
  const host = { ...createFakeHost(files), packageFolder: "." };
  const code = await main(args, host);
  const text = (name: string) => host.written.flatMap(({ stream, text }) => (stream === name ? text : [])).join("");
  return { code, output: text("output"), errors: text("errors") };
}

async function drawn(command: string, files: Map<string, string>) {
  files.delete("page.html");
  const called = await call([...words(command), "--html", "page.html", "--mermaid"], files);
  const json = /id="data">(.*?)<\/script>/s.exec(files.get("page.html") ?? "")?.[1];
  const results = json ? (JSON.parse(json) as PageData).results : [];
  for (const { runs } of results) runs.forEach(expectDrawable);
  return { ...called, results };
}

const golden = [
  "branching",
  "conformance",
  "deadlock",
  "expectations",
  "families",
  "histories",
  "liveness",
  "model-errors",
  "objects",
  "scenarios",
];
const stories = [
  ...golden.map((name) => `test/fixtures/golden/${name}.story`),
  "src/protocols/two-phase-commit/two-phase-commit.story",
];

test.each(stories)("%s", { tags: "slow" }, async (story) => {
  expect.hasAssertions();
  const files = new Map(specs);
  for (const [, path, text, command] of parts(story)) {
    if (path) files.set(path, text!);
    if (!command || /^(?:types|show|fmt|explain|new) |--json|--as-run/.test(command)) continue;
    const plain = await call(words(command), files);
    const { code, output, errors, results } = await drawn(command, files);
    expect(code, `${command}\n${errors}`).toBe(plain.code);
    expect(
      plain.output.split("\n").filter((line) => !errors.includes(line)),
      command,
    ).toEqual([]);
    expect(output, command).toMatch(results.length > 0 ? /^sequenceDiagram\n(?: {2}.*\n)+$/ : /^$/);
    if (code !== 0 && results.length > 0 && !/^history/.test(command))
      expect(results[0]!.tone, command).not.toBe("good");
  }
});

test("a rejected log ends with the event that the model cannot explain", async () => {
  const { output } = await drawn("conform lock.spec wrong.jsonl", filesOf("test/fixtures/golden/conformance.story"));
  expect(output).toMatchInlineSnapshot(`
    "sequenceDiagram
      participant p1 as server
      participant p2 as c1
      participant p3 as c2
      Note over p1,p3: ✗ no step of the model explains line 2<br>wrong.jsonl does not conform to Lock
      Note over p2: ✗ 2 ask<br>phase := #34;Holding#34;
      Note over p1,p3: fails: line 2: event 1 of c1, #96;ask#96;
      Note over p1,p3: differ: phase: Holding in the log, Waiting in the model
      Note over p1,p3: explained: 0 of 1 events, up to server 0, c1 0, c2 0
      Note over p1,p3: hint: If phase in event 1 of c1 is not compared, the<br>whole log is accepted.<br>If event 1 of c1 is ignored, the whole log is accepted.
    "
  `);
});

test("a history shows its operations as intervals", async () => {
  const { results } = await drawn("history stale.jsonl", filesOf("test/fixtures/golden/histories.story"));
  expect(results[0]!.runs[0]!.operations.map((one) => Object.entries(one).flat().join(" "))).toMatchInlineSnapshot(`
    [
      "client c1 text write 1 begin 1 end 2 order 1",
      "client c1 text write 2 begin 3 end 5 order 2",
      "client c2 text read → 1 begin 6 end 7 fails true",
      "client c3 text cas 5 6 begin 4",
    ]
  `);
});

test("the last step shows the divergence between code and model, with the code's values", async () => {
  const { results } = await drawn(
    "compare two-phase-commit --model patient.spec --config default --set Managers=2",
    filesOf(stories.at(-1)!),
  );
  const { steps, messages, remarks } = results[0]!.runs[0]!;
  expect([
    steps.at(-1)!.fails,
    messages.map(brief),
    remarks.find(({ label }) => label === "differ")?.lines,
    steps.at(-1)!.state.groups[0]!.values[1]!.value,
  ]).toMatchInlineSnapshot(`
    [
      true,
      [
        "Ready 2–3 sent received",
        "Abort 4– sent in flight",
        "Abort 4– sent in flight",
      ],
      [
        "coordinator.decision: Aborted in the code, Open in the model",
        "messages in flight: coordinator→r1 Abort, coordinator→r2 Abort in the code, no others in the model",
      ],
      "Aborted",
    ]
  `);
});

test("a model's history marks the response that cannot be linearized", async () => {
  const { results } = await drawn("locks.spec --only OneLock", filesOf("test/fixtures/golden/objects.story"));
  expect(results[0]!.runs[0]!.operations.map((one) => Object.entries(one).flat().join(" "))).toMatchInlineSnapshot(`
    [
      "client c1 text acquire(c1) → True begin 1 end 3 order 1",
      "client c2 text acquire(c2) → True begin 2 end 4 fails true",
    ]
  `);
});

test("--mermaid and --json cannot be combined", async () => {
  expect((await call(["m.spec", "--json", "--mermaid"], new Map())).errors).toContain("cannot be combined with");
});

test("Mermaid output escapes special characters and stays within Mermaid's size limit", async () => {
  const { data } = await resultOf("model M\nprocess P as end { durable n: 0..1 = 0\naction go when n = 0 { n := 1 } }");
  const run = data.runs[0]!;
  const step = { ...run.steps[1]!, action: "a;\n%%{init}%% <b>#1 $$x$$ ```" };
  const text = mermaid({ ...run, steps: [run.steps[0]!, ...Array(2000).fill(step)] }, data);
  expect(text.replace(/#\d+;|<br>/g, "")).not.toMatch(/[;%<#$`]/);
  expect(text.length).toBeLessThan(50_000);
  expect(text).toMatch(/steps not shown.*Note over p1: 2000 /s);
});

test("a log shows the alternative steps, and the values of a property that it violates", async () => {
  const files = filesOf("test/fixtures/golden/conformance.story");
  const lastOf = async (log: string) =>
    (await drawn(`conform lock.spec ${log} --grow MostRounds`, files)).results[0]!.runs[0]!.steps.at(-1)!;
  expect((await lastOf("wrong.jsonl")).alternatives?.instead).toEqual(["c1 ask", "c2 ask"]);
  const model = files.get("lock.spec")!;
  files.set("lock.spec", `${model}invariant Free: server.holder = None`);
  expect((await lastOf("good.jsonl")).formula).toEqual({
    holds: false,
    values: [{ name: "server.holder", value: "Some(c2)" }],
  });
  // No step depends on `spare`, so the states along the log do not include it.
  files.set("lock.spec", `${model}state spare: Bool = False\ninvariant Free: spare or server.holder = None`);
  expect((await lastOf("good.jsonl")).formula).toBeUndefined();
});
