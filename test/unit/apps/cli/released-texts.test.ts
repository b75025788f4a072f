/** Only stored searches and traces use the earlier texts of a bundled model. The package here has one small model. */
import { describe, expect, it } from "vitest";
import { selectJobs } from "../../../../src/checker/driver/index.ts";
import { textLibrary } from "../../../../src/output/view/index.ts";
import { newFolder } from "../../../compat/fixtures.ts";
import { createSession, type Session } from "../../../e2e/docs/session.ts";

const bundled = "package/models/counter.spec";
const kept = (release = "a2a68938"): string => `package/released/${release}/models/counter.spec`;

const counter = (step: string, more = ""): string => `model Counter
param Max = 8
state n: 0..20 = 0
define limit = Max
action up when ${step}
invariant Small: n < 4
terminal when True
${more}`;
const byOne = counter("n < limit { n += 1 }");
const byTwo = counter("n < limit { n += 2 }");
const variant = (body = "", use = bundled): string => `use "${use}"\nmodel Mine from Counter\n${body}\n`;

function sessionWith(files: Readonly<Record<string, string>>): Session {
  const session = createSession(400);
  for (const [path, text] of Object.entries(files)) session.files.set(path, text);
  return session;
}

/** Installs a release in which the model has this text, or none. */
function upgrade({ files }: Session, text: string | undefined): void {
  files.set(kept(), files.get(bundled)!);
  if (text === undefined) files.delete(bundled);
  else files.set(bundled, text);
}

const earlierText = expect.stringContaining("using the text of `counter.spec` from release 0.7.0");
const noEarlierText = expect.not.stringContaining("earlier-text");

describe("a new check", () => {
  const check = (mine: string) =>
    sessionWith({
      [kept()]: counter("n < 3 { n += 1 }", "define half = n div 2"),
      [bundled]: byOne,
      "mine.spec": mine,
    }).run(["mine.spec", "--engine", "interpreter"]);

  it.each([
    ["expects to hold, as it does with an earlier text", variant("check default { } expect holds"), 12, "Small"],
    ["uses a name of an earlier text", variant("invariant Half: half < 9"), 150, "unknown-name"],
    ["names a release", variant("", "package/released/0.7.0/models/counter.spec"), 150, "missing-file"],
  ])("fails for a variant that %s", async (_title, mine, code, text) => {
    expect(await check(mine)).toMatchObject({ code, text: expect.stringContaining(text) });
  });
});

describe.each([
  ["with a digest", true],
  ["of an earlier release", false],
])("a trace %s", (_title, hasDigest) => {
  async function saved(path: string, files: Readonly<Record<string, string>> = {}): Promise<Session> {
    const session = sessionWith({ [bundled]: byOne, "mine.spec": variant(), ...files });
    expect((await session.run([path, "--engine", "interpreter", "--trace-out", "t.json"])).code).toBe(12);
    const text = session.files.get("t.json")!;
    if (!hasDigest) session.files.set("t.json", text.replace(/ *"digest".*\n/, "").replace("itf/3", "itf/2"));
    return session;
  }
  const replay = (session: Session, ...args: readonly string[]) => session.run(["--replay", "t.json", ...args]);

  it.each([
    [bundled, "an edit", byTwo],
    [bundled, "the removal", undefined],
    ["mine.spec", "an edit", byTwo],
    ["mine.spec", "the removal", undefined],
    ["mine.spec", "the renaming", byOne.replace("Counter", "Dial")],
  ])("of %s survives %s of the bundled model", async (path, _change, text) => {
    const session = await saved(path);
    upgrade(session, text);
    expect(await replay(session, "--quiet")).toMatchObject({ code: 12, text: earlierText });
    expect(await replay(session, "--json", "--strict")).toMatchObject({ code: 12, output: earlierText });
    expect(await session.run(["eval", path, "n", "--trace", "t.json"])).toMatchObject({
      output: "4\n",
      text: earlierText,
    });
  });

  it("says why the current text does not serve", async () => {
    const session = await saved("mine.spec");
    upgrade(session, byTwo);
    expect((await replay(session)).text).toContain("with the current text, step 1 (up) leads to");
  });

  it("uses the current text if it replays with both", async () => {
    const session = await saved("mine.spec");
    upgrade(session, `${byOne}state other: Bool = True\n`);
    expect(await replay(session, "--strict")).toMatchObject({ code: 12, text: noEarlierText });
  });

  it("passes once the user has fixed the variant", async () => {
    const session = await saved("mine.spec");
    upgrade(session, `${byOne}// A comment\n`);
    session.files.set("mine.spec", variant("replace define limit = 3"));
    expect(await replay(session)).toMatchObject({ code: 0, text: noEarlierText });
  });

  it.each([
    ["a parameter", counter("n < 9 { n += 1 }").replace("param Max = 8", "define Max = 8")],
    ...(hasDigest ? [["nothing", counter("n < 9 { n += 1 }")]] : []),
  ])("passes if only an older text, which lacks %s, ignores the fix", async (_lacks, older) => {
    const session = await saved("mine.spec", { [kept()]: older! });
    session.files.set("mine.spec", variant("replace define limit = 3"));
    expect(await replay(session)).toMatchObject({ code: 0, text: noEarlierText });
  });

  it("passes if other settings stop it with the current text", async () => {
    const session = await saved("mine.spec", { [bundled]: counter("n < 9 { n += 1 }") });
    upgrade(session, byOne);
    expect(await replay(session, "--set", "Max=3")).toMatchObject({ code: 0, text: noEarlierText });
  });

  it("takes other settings if its model was removed", async () => {
    const session = await saved(bundled);
    upgrade(session, undefined);
    expect(await replay(session, "--set", "Max=3")).toMatchObject({ code: 0, text: earlierText });
  });

  it("reports an error in the user's file with the current text", async () => {
    const session = await saved("mine.spec");
    upgrade(session, byTwo);
    session.files.set("mine.spec", variant("invariant Typo: m = 0"));
    expect(await replay(session)).toMatchObject({ code: 150, text: noEarlierText });
  });
});

describe("a stored search", { tags: "slow" }, () => {
  const long = byOne.replace("n < 4", "n < 20");
  async function started(path: string) {
    const session = sessionWith({ [bundled]: long, "mine.spec": variant() });
    const line = [path, "--disk", newFolder(), "-w", "1"];
    expect((await session.run([...line, "--max-states", "3"])).code).toBe(3);
    return { session, resume: () => session.run([...line, "--resume"]) };
  }

  it.each([
    [bundled, "an edit", byTwo],
    [bundled, "the removal", undefined],
    ["mine.spec", "an edit", byTwo],
    ["mine.spec", "the removal", undefined],
  ])("of %s survives %s of the bundled model", async (path, _change, text) => {
    const { session, resume } = await started(path);
    upgrade(session, text);
    const result = await resume();
    expect(result).toMatchObject({ code: 0, text: earlierText });
    expect(result.text).toMatch(/9 states.*resumed at/s);
  });

  it("is refused after an edit of the user's file, and resumes once that is undone", async () => {
    const { session, resume } = await started("mine.spec");
    session.files.set("mine.spec", variant("replace state n: 0..20 = 1"));
    expect(await resume()).toMatchObject({ code: 151, text: expect.stringContaining("restore your files") });
    session.files.set("mine.spec", variant());
    expect(await resume()).toMatchObject({ code: 0, text: expect.stringContaining("resumed at") });
  });

  it("gives each configuration the text that it was started with", () => {
    const files: Record<string, string> = {
      [kept()]: byOne,
      [bundled]: `${byOne}assume Max > 0\n`,
      "mine.spec": variant("check default { } expect holds\ncheck zero { Max = 0 } expect holds"),
    };
    const startedWith: Record<string, string> = { default: bundled, zero: kept() };
    const { value } = selectJobs(
      "mine.spec",
      textLibrary((path) => files[path]),
      {
        all: true,
        only: [],
        settings: [],
        stored: {
          engineVersion: 6,
          hasText: () => true,
          storedTextOf: () => undefined,
          bundled: [],
          hasSources: (sources, check) => !check || sources.some(({ path }) => path === startedWith[check.config]),
        },
      },
    );
    expect(value!.jobs.map(({ sources }) => sources[1]!.path)).toEqual([bundled, kept()]);
  });
});
