/** Sends one table of inputs through every entry point of `check`, and requires the same verdict from all of them. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { checkTarget } from "../../../src/apps/web/checking/check-target.ts";
import { flagsFor } from "../../../src/base/options/index.ts";
import { settingTexts } from "../../../src/checker/driver/index.ts";
import { dataOfPage } from "../../../src/host/page-files.ts";
import { check } from "../../../src/index.ts";
import { textLibrary } from "../../../src/output/view/index.ts";
import { resultOf } from "../../outcome.ts";
import { observe, packageWithPage } from "../apps/cli/jobs/fake-queue.ts";
import { hostOf } from "../apps/entry-points.ts";
import { withAbsoluteFiles } from "./absolute-files.ts";

/** `alarm` runs only if `Max` is at least 3. */
const counter = (rest: string, alarm = "") => `model Counter
param Max = 2
state n: 0..Max = 0
state rung: Bool = False
action up { require n < Max  n := n + 1 }
action reset { require n = Max  n := 0 }
${alarm}
action alarm { require n > 2  rung := not rung }
${rest}
`;
const used = "check default { Max = 3 } expect holds";
const bounded =
  "model Counter\nparam Max = 2\nstate n: 0..Max = 0\naction up bound n < Max { n += 1 }\ninvariant Low: n < 3\n";

/** `messages` has the kind and the rule of each warning, piece of advice and note. */
const cases = [
  { name: "a pass", text: counter(used), exit: 0 },
  { name: "a violation", text: counter(`${used}\ninvariant Low: n < 2`), exit: 12 },
  { name: "a limit", text: counter(used), options: { maxStates: 2 }, exit: 3 },
  { name: "a wrong count", text: counter("check default { Max = 3 } expect holds, states 99"), exit: 1 },
  { name: "an unused action", text: counter(""), exit: 15, messages: ["warning never-enabled"] },
  { name: "an accepted warning", text: counter("", "// lockstep-ignore never-enabled: for later"), exit: 0 },
  {
    name: "an action that another configuration uses",
    text: counter("check default { } expect holds\ncheck large { Max = 3 } expect holds"),
    exit: 0,
  },
  {
    name: "an action that a family uses",
    text: counter("check sizes for Max in 1..3 { } expect holds\ncheck default { } expect holds"),
    exit: 0,
  },
  {
    name: "an action that a huge configuration uses early",
    text: counter("check default { } expect holds\ncheck huge { Max = 2000000000 } expect holds"),
    exit: 0,
  },
  {
    name: "premises that another configuration uses",
    text: counter(
      "invariant Top: rung => n <= Max\nfair weak up\nproperty Back: rung leadsto n > 0\ncheck default { } expect holds\ncheck large { Max = 3 } expect holds",
    ),
    exit: 0,
  },
  {
    name: "an action that no configuration uses",
    text: counter("check default { } expect holds\ncheck tiny { Max = 1 } expect holds"),
    exit: 15,
    messages: ["warning never-enabled"],
  },
  {
    name: "an action that only `deep` uses",
    text: counter("check default { } expect holds\ncheck deep { Max = 3 } expect holds"),
    exit: 15,
    messages: ["warning never-enabled"],
  },
  {
    name: "an action that only a failing configuration uses",
    text: counter(
      "invariant Quiet: not rung\ncheck default { } expect holds\ncheck loud { Max = 3 } expect violates Quiet",
    ),
    exit: 0,
    messages: [],
  },
  {
    name: "a limit in the search for a use",
    text: counter("check default { } expect holds\ncheck large { Max = 99 } expect holds").replace("n > 2", "n > 90"),
    options: { maxStates: 20 },
    exit: 3,
    messages: ["warning never-enabled"],
  },
  {
    name: "an unused action with `config`",
    text: counter(`${used}\ncheck tiny { Max = 1 } expect holds`),
    options: { config: "tiny" },
    exit: 0,
    messages: ["note never-enabled"],
  },
  {
    name: "an unused action with the default `config`",
    text: counter("check default { } expect holds\ncheck tiny { Max = 1 } expect holds"),
    options: { config: "default" },
    exit: 15,
    messages: ["warning never-enabled"],
  },
  {
    name: "an unused action with `set`",
    text: counter(""),
    options: { set: { Max: 1 } },
    exit: 0,
    messages: ["note never-enabled"],
  },
  {
    name: "an unused action with `only`",
    text: counter(""),
    options: { only: ["deadlock"] },
    exit: 0,
    messages: ["note never-enabled"],
  },
  ...[false, true].map((strict) => ({
    name: `advice with strict = ${strict}`,
    text: counter(used, "// lockstep-ignore never-enabled: for later"),
    options: strict ? { strict } : {},
    exit: strict ? 15 : 0,
    messages: ["advice unused-ignore"],
  })),
  {
    name: "a theory beside the model",
    text: counter(`${used}\ntheory Objects\nobject Bell { state rung: Bool = False  op ring() { rung := True } }`),
    exit: 0,
  },
  { name: "a violation beyond a bound", text: bounded, exit: 12 },
  { name: "no walks beyond a bound", text: bounded, options: { grow: [] }, exit: 0 },
  {
    name: "a violation that needs another rule",
    text: `model Counter
param Wait = 2
state now: 0..2 * Wait = 0
state renewed: Bool = False
action pass when renewed or now < Wait bound now < 2 * Wait { now += 1 }
action renew when now = Wait and not renewed { renewed := True }
invariant InTime: now > 2 => renewed`,
    exit: 15,
    messages: ["warning size-dependent"],
  },
  { name: "larger sizes", text: counter(`${used}\ninvariant Low: n < 4`), options: { grow: ["Max"] }, exit: 12 },
];

let [home, withPage] = ["", ""];
beforeAll(() => {
  [home, withPage] = [mkdtempSync(join(tmpdir(), "lockstep-check-")), packageWithPage()];
  return () => {
    for (const folder of [home, withPage]) rmSync(folder, { recursive: true });
  };
});

function fileWith(text: string): string {
  const path = join(mkdtempSync(join(home, "case-")), "counter.spec");
  writeFileSync(path, text);
  return path;
}

const argsOf = (path: string, { set = {}, ...options }) => [
  path,
  ...flagsFor("check", { ...options, ...settingTexts(set), workers: 1 }).flat(),
];
const kindsOf = (warnings = []) => warnings.map(({ severity, rule }) => `${severity} ${rule}`);

async function askTool(path: string, options: object) {
  const { check: tool } = commandTools;
  const answers = [];
  const call = { ...tool.use(tool.input.parse({ path, ...options })), suggestSeconds: 0 };
  await answerCall(call, main, hostOf(), async ({ answer }) => void answers.push(answer));
  return answers.at(-1);
}

describe.each(cases)("$name", ({ text, options = {}, exit, messages = [] }) => {
  const passes = exit === 0;
  let path = "";
  let json = {};
  let code = -1;
  beforeAll(async () => {
    path = fileWith(text);
    const seen = await observe([...argsOf(path, options), "--json"], hostOf());
    [json, code] = [JSON.parse(seen.output), seen.exit];
  });

  /** The web UI and the editor show the data of a page. */
  function expectPage({ tone, verdict, warnings }) {
    expect({ passes: tone === "good", messages: kindsOf(warnings) }).toEqual({ passes, messages });
    if (exit === 15) expect([tone, verdict]).toEqual(["open", expect.not.stringMatching(/^Counter holds/)]);
  }

  it("in the command", () => {
    expect(code, JSON.stringify(json.diagnostics)).toBe(exit);
    expect(kindsOf(json.results[0].warnings)).toEqual(messages);
  });

  it("in the library", async () => {
    const call = check(path, { ...options, workers: 1 });
    const { checks, notChecked, warnings, report } = await resultOf(call);
    expect([withAbsoluteFiles(checks), notChecked]).toEqual([withAbsoluteFiles(json.checks), json.notChecked]);
    expect(kindsOf(warnings)).toEqual(messages);
    expect(report === "").toBe(passes);
    if (passes) await call;
    else await expect(call).rejects.toThrow(report);
  });

  it("in MCP", async () => {
    const { verdict, next, results, checks, warnings } = await askTool(path, options);
    expect({ passes: verdict === "holds", messages: kindsOf(warnings) }).toEqual({ passes, messages });
    expect(json.checks).toEqual(expect.arrayContaining(checks));
    expect(checks.length === 0).toBe(passes);
    if (exit !== 15) return;
    expect([verdict, results[0].verdict]).toEqual(["warning", "warning"]);
    expect(next).toContain("`accept`");
  });

  it("in the page that the editor reads", async () => {
    const { saved } = await observe([...argsOf(path, options), "--html", "out.html"], hostOf(withPage));
    expectPage(dataOfPage(saved["out.html"]).results[0]);
  });

  const { config = "default", set = {}, maxStates, ...unsupported } = options;
  it.runIf(Object.keys(unsupported).length === 0)("in the web UI", async () => {
    const order = { path: "counter.spec", overrides: settingTexts(set), limits: { maxStates, workers: 1 } };
    const target = { kind: "check", model: "Counter", name: config };
    const { value } = await checkTarget(
      order,
      target,
      textLibrary(() => text),
      hostOf(),
    );
    expectPage(value.live.data);
  });
});

describe.each([
  { name: "conflicting options", options: { mutate: true, grow: ["Max"] }, message: "cannot be combined" },
  { name: "an unknown size", options: { grow: ["Mix"] }, message: "Mix" },
  { name: "an unknown configuration", options: { config: "none" }, message: "has no configuration `none`" },
])("$name", ({ options, message }) => {
  it("are refused everywhere", async () => {
    const path = fileWith(counter(used));
    expect(await observe(argsOf(path, options), hostOf())).toMatchObject({
      exit: 151,
      errors: expect.stringContaining(message),
    });
    await expect(resultOf(check(path, options))).rejects.toThrow(message);
    expect(await askTool(path, options)).toMatchObject({ verdict: "rejected" });
  });
});
