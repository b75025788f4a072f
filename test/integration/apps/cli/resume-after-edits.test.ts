/** A search resumes after any edit of comments or layout, with the result of a new search, and after no edit of its code. */
// @module-tag essential
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { lexemesOf } from "../../../../src/language/syntax/index.ts";
import { newFolder } from "../../../compat/fixtures.ts";
import { asOfEarlierVersion } from "../../../compat/upgraded.ts";
import { createSession, type Session } from "../../../e2e/docs/session.ts";

const files = {
  "rules.spec": "theory Rules\nparam Most = 1 + 2\ntype Small = 0..Most\n",
  "m.spec": `use "rules"
model Dials
param N = 2
param Limit = 100
param Starts = { 0, 1 }
process Dial as d[1..N] {
  durable x: Small in Starts
  action turn bound x < Rules.Most { x += 1 }
  action jump when x > 5 { x := 0 }
}
invariant Below: sum(p.x for p in Dial) < Limit
check default { } expect holds
check low { Limit = 5, Starts = { 0, 1, 2 } } expect violates Below
check sizes for N in 1..2 { } expect holds
`,
};
type Files = typeof files;

const sessionWith = (texts: Readonly<Record<string, string>>): Session => {
  const session = createSession(400);
  for (const [path, text] of Object.entries(texts)) session.files.set(path, text);
  return session;
};

async function check(texts: Files, folder: string, ...args: readonly string[]) {
  const line = ["m.spec", "--all", "-w", "1", "--json", "--disk", folder, ...args];
  const { code, output } = await sessionWith(texts).run(line);
  const disks: { resumedFrom?: number }[] = JSON.parse(output).results.map(({ disk }) => disk);
  const varying = /^(?:disk|figures|seconds|audit|audited|bytesPerState)$/;
  return { code, disks, report: JSON.parse(output, (key, value) => (varying.test(key) ? undefined : value)) };
}

/** Applies `edit` to the tokens that `places` select in each file. */
const edited = (places: readonly number[], edit: (token: string, at: number) => string): Files =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => {
      const tokens = lexemesOf(text);
      const chosen = places.map((place) => place % tokens.length);
      const change = (all: string, { start, end, text: token }: (typeof tokens)[number], at: number) =>
        chosen.includes(at) ? all.slice(0, start) + edit(token, chosen.indexOf(at)) + all.slice(end) : all;
      return [path, tokens.reduceRight(change, text)];
    }),
  ) as Files;

describe("an edited model", { tags: "slow" }, () => {
  it("resumes after edits of comments and layout, and reports what a new search does", async () => {
    const gaps = fc.constantFrom(
      " ",
      "   ",
      "\n    ",
      "\r\n    ",
      " // for who, when fresh\n    ",
      "\n\n    // {\n    ",
    );
    const edits = fc.array(fc.tuple(fc.nat(999), gaps), { minLength: 1, maxLength: 8 });
    const property = fc.asyncProperty(edits, fc.constantFrom("1", "6", "1000"), async (list, maxStates) => {
      const texts = edited(
        list.map(([place]) => place),
        (token, at) => token + list[at]![1],
      );
      const fresh = await check(texts, newFolder());
      // Some line breaks are errors.
      fc.pre(fresh.code !== 150);
      const folder = newFolder();
      await check(files, folder, "--max-states", maxStates);
      const { code, report, disks } = await check(texts, folder, "--resume");
      expect({ code, report }).toEqual({ code: fresh.code, report: fresh.report });
      expect(disks.map(({ resumedFrom = 0 }) => resumedFrom > 0)).toEqual([true, true, true, true]);
    });
    await fc.assert(property, { numRuns: 8 });
  });

  it("is refused after any edit of a number, an operator or a name", async () => {
    const folder = newFolder();
    await check(files, folder, "--max-states", "6");
    const others: Readonly<Record<string, string>> = { "<": "<=", ">": ">=", "+": "*", "+=": "-=", jump: "leap" };
    for (const [path, text] of Object.entries(files))
      for (const { kind, text: token, start, end } of lexemesOf(text)) {
        const other = kind === "number" ? String(Number(token) + 1) : others[token];
        if (other === undefined) continue;
        const texts = { ...files, [path]: `// Edited\n${text.slice(0, start)}${other}${text.slice(end)}` };
        const { disks, report } = await check(texts, folder, "--resume");
        expect(disks, `${path}: ${token} at ${start}`).toEqual([]);
        expect(report.diagnostics).not.toEqual([]);
      }
  });

  it("resumes after `fmt`", async () => {
    const [folder, session] = [newFolder(), sessionWith(files)];
    await check(files, folder, "--max-states", "6");
    await session.run(["fmt", "--write", "m.spec"]);
    const texts = { ...files, "m.spec": session.files.get("m.spec")! };
    expect(texts).not.toEqual(files);
    expect((await check(texts, folder, "--resume")).disks).toMatchObject(
      Array(4).fill({ resumedFrom: expect.any(Number) }),
    );
  });

  it("is refused if a setting has changed together with a comment", async () => {
    const folder = newFolder();
    await check(files, folder, "--max-states", "6", "--set", "Starts={0, 2}");
    const texts = { ...files, "m.spec": `// Edited\n${files["m.spec"]}` };
    expect((await check(texts, folder, "--resume")).code).toBe(151);
    expect((await check(texts, folder, "--resume", "--set", "Starts={0, 1}")).code).toBe(151);
    expect((await check(texts, folder, "--resume", "--set", "Starts={0,2}")).disks[0]).toHaveProperty("resumedFrom");
  });

  it("is refused if a comment separates a parameter from that of a theory", async () => {
    const folder = newFolder();
    const withOwn = (value: string) => ({
      ...files,
      "m.spec": files["m.spec"].replace("param N", `param Most = ${value}\n$&`),
    });
    await check(withOwn("1 + 2"), folder, "--max-states", "6");
    const { code, report } = await check(withOwn("1 + // one more\n  2"), folder, "--resume");
    expect([code, report.diagnostics[0].message]).toEqual([151, expect.stringContaining("Rules.Most")]);
  });
});

it("judges the warnings of a finished search by the current comments", async () => {
  const model = "model M\nstate a: 0..3 = 0\naction up when a < 3 { a += 1 }\naction reset when a > 3 { a := 0 }\n";
  const text = `${model}invariant Small: a * a < 10\nterminal when a = 3\n`;
  const folder = newFolder();
  const run = (spec: string, ...args: readonly string[]) =>
    sessionWith({ "m.spec": spec }).run(["m.spec", "-w", "1", "--disk", folder, ...args]);
  expect(await run(text)).toMatchObject({ code: 15, text: expect.stringContaining("m.spec:4:1") });
  const accepted = text.replace("action reset", "// lockstep-ignore never-enabled: a safety net\n$&");
  expect(await run(accepted, "--resume")).toMatchObject({ code: 0, text: expect.stringContaining("resumed at 4") });
  expect(await run(`\n\n${text}`, "--resume")).toMatchObject({ code: 15, text: expect.stringContaining("m.spec:6:1") });
});

it("resumes a variant whose action a comment moves past those of its base", { tags: "slow" }, async () => {
  const base =
    "model Base\nstate a: 0..5 = 0\nstate b: 0..5 = 0\nterminal when True\naction up when a < 5 { a += 1 }\n";
  const mine = 'use "base"\nmodel Mine from Base\naction right when b < 5 { b += 1 }\ninvariant Near: a + b < 9\n';
  const folder = newFolder();
  const search = async (text: string, ...args: readonly string[]) => {
    const line = ["mine.spec", "-w", "1", "--json", "--disk", folder, ...args];
    return JSON.parse((await sessionWith({ "base.spec": base, "mine.spec": text }).run(line)).output).results[0];
  };
  const { states } = await search(mine, "--max-states", "9");
  const edited = `// ${"word ".repeat(20)}\n${mine}`;
  const violated = { verdict: "violated", trace: { states: { length: 10 } } };
  expect(await search(edited, "--resume")).toMatchObject({ ...violated, disk: { resumedFrom: states } });
  // A new search has the new order, and keeps that too.
  await search(edited, "--max-states", "9");
  expect(await search(mine, "--resume")).toMatchObject({ ...violated, disk: { resumedFrom: states } });
});

describe("the same texts, linked differently", () => {
  const three = "theory Three\ndefine abs(n: Int) = 3\n";
  const part = 'use "one"\nmodel Part\nstate x: 0..3 = abs(2)\ninvariant I: x = 3\nterminal when True\n';
  const main = 'use "two"\nuse "part"\nmodel M\ninclude Part as P\nterminal when True\n';

  // A swap with a model leaves the order of the sources as it is.
  it.each(["theory", "model"])("do not share a search after a swap with a %s", async (kind) => {
    const [folder, other] = [newFolder(), `${kind} Other\ndefine unused = 1\n`];
    const [before, after] = [
      [three, other],
      [other, three],
    ] as const;
    const run = async ([one, two]: readonly [string, string], ...args: readonly string[]) => {
      const session = sessionWith({ "m.spec": main, "part.spec": part, "one.spec": one, "two.spec": two });
      return (await session.run(["m.spec", "-w", "1", "--disk", folder, ...args])).code;
    };
    const codes = [await run(before), await run(after, "--resume"), await run(after), await run(before, "--resume")];
    expect(codes).toEqual([0, 151, 12, 0]);
    expect(await run(after, "--resume")).toBe(12);
  });
});

describe("a bundled model that is not in `released`", { tags: "slow" }, () => {
  const bundled = "models/dial.spec";
  const dial =
    "model Dial\nstate n: 0..8 = 0\naction up when n < 8 { n += 1 }\naction idle when n > 8 { }\nterminal when n = 8\n";
  const mine = 'use "lockstep/models/dial.spec"\nmodel Mine from Dial\ninvariant Small: n * n < 70\n';
  const changed = dial.replace("n += 1", "n += 2");

  async function resumed(path: string, text: string | undefined, isUpgraded = true) {
    const session = sessionWith({ [bundled]: dial, "mine.spec": mine });
    const folder = newFolder();
    const line = [path, "--disk", folder, "-w", "1"];
    expect((await session.run([...line, "--max-states", "3"])).code).toBe(3);
    if (isUpgraded) asOfEarlierVersion(folder);
    if (text === undefined) session.files.delete(bundled);
    else session.files.set(bundled, text);
    session.files.set("mine.spec", `// Edited\n${mine}`);
    return session.run([...line, "--resume"]);
  }

  it.each([
    ["mine.spec", "an edit", changed],
    ["mine.spec", "the removal", undefined],
    [bundled, "the removal", undefined],
  ])("lets the search of %s survive %s, and its warnings become notes", async (path, _change, text) => {
    const { code, text: shown } = await resumed(path, text);
    expect(shown).toMatch(/9 states.*resumed at/s);
    expect(shown).toContain("using the text of `dial.spec` with which the stored search was started");
    expect(code, shown).toBe(0);
  });

  it.each([bundled, "mine.spec"])(
    "refuses to resume %s after an edit in the same version of Lockstep",
    async (path) => {
      expect(await resumed(path, changed, false)).toMatchObject({ code: 151 });
    },
  );
});
