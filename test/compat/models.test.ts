/**
 * Models, theories and counterexamples of earlier releases, checked by today's program. Each `models/verdicts.json` is what that
 * release's build gave for `models --all --max-states 2500 --symmetry off --json`, without the inconclusive results and with two
 * members of each family. The fixtures are never edited or regenerated.
 */
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { describe, expect, it } from "vitest";
import { createSession, type Session } from "../e2e/docs/session.ts";
import { slowIf } from "../tiers.ts";
import { newestRelease, releases } from "./releases.ts";

interface Outcome {
  readonly verdict: string;
  readonly property?: string;
  readonly error?: string;
  readonly states?: number;
  readonly transitions?: number;
}

interface Recorded extends Outcome {
  readonly file: string;
  readonly model: string;
  readonly config: string;
  readonly member?: readonly string[];
}

interface Report {
  readonly diagnostics: readonly unknown[];
  readonly results: readonly (Omit<Outcome, "error"> & {
    readonly error?: { readonly rule: string };
    readonly warnings?: readonly { readonly rule: string }[];
  })[];
}

const filesIn = (folder: string, ending: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(ending))
    .map((name) => posix.join(folder, name.replaceAll("\\", "/")))
    .sort();

const recordedIn = (root: string): readonly Recorded[] =>
  JSON.parse(readFileSync(`${root}/models/verdicts.json`, "utf8")) as readonly Recorded[];

async function reportOf(session: Session, args: readonly string[]): Promise<Report> {
  const report = JSON.parse((await session.run([...args, "--symmetry", "off", "--json"])).output) as Report;
  expect(report.diagnostics).toEqual([]);
  return report;
}

const isDeprecated = ({ results }: Report): boolean =>
  results.some(({ warnings = [] }) => warnings.some(({ rule }) => rule === "deprecated"));

/**
 * Counts are compared only if the verdict is `holds`: how many states a search visits before a violation may change.
 */
function comparable({ verdict, property, error, states, transitions }: Outcome, model: string): Outcome {
  if (verdict !== "holds") return { verdict, property, error };
  // Its `at most` becomes a `constraint`, which counts the steps that it cuts: see docs/migration/upgrading.md.
  return model === "Sometimes" ? { verdict, states } : { verdict, states, transitions };
}

async function expectRecorded(session: Session, root: string, recorded: Recorded): Promise<Report> {
  const { file, model, config, member = [] } = recorded;
  const settings = member.flatMap((setting) => ["--set", setting]);
  // 0f38c42 left `linearizable` unchecked. Deciding it adds a monitor to the states.
  const hadNoMonitor = root.endsWith("0f38c42") && file === "models/language/register.spec";
  const property = hadNoMonitor ? "deadlock" : member.length > 0 ? recorded.property : undefined;
  const only = property ? ["--only", property] : [];
  const report = await reportOf(session, [
    `${root}/${file}`,
    "--model",
    model,
    "--config",
    config,
    ...settings,
    ...only,
  ]);
  const found = report.results.map((one) => comparable({ ...one, error: one.error?.rule }, model));
  expect(found, `${file} ${model} ${config}`).toEqual([comparable(recorded, model)]);
  return report;
}

describe.each(releases)("release %s", (release) => {
  const root = `test/compat/fixtures/${release}`;
  const recorded = recordedIn(root);

  it.each([...new Set(recorded.map(({ file }) => file))])(
    "%s has its verdicts and counts",
    slowIf(release !== newestRelease),
    async (file) => {
      for (const one of recorded.filter((other) => other.file === file)) {
        const report = await expectRecorded(createSession(), root, one);
        if (release !== "0f38c42") expect(isDeprecated(report)).toBe(false);
      }
    },
  );

  it("all its models and theories load", { tags: "slow" }, async () => {
    const others = filesIn(root, ".spec").filter(
      (path) => /\/(?:models|spec)\//.test(path) && !recorded.some(({ file }) => path === `${root}/${file}`),
    );
    const { results } = await reportOf(createSession(), [...others, "--max-states", "1", "--engine", "interpreter"]);
    expect(results.length).toBeGreaterThan(0);
  });

  it.each(filesIn(`${root}/counterexamples`, ".itf.json"))("%s replays", async (path) => {
    const { code, text } = await createSession().run(["--replay", path, "--json"]);
    expect(text).toContain('"verdict": "confirmed"');
    expect(code).toBe(0);
  });
});

describe("the deprecated forms of 0f38c42", () => {
  const root = "test/compat/fixtures/0f38c42";
  const recorded = recordedIn(root);

  it.each(filesIn(`${root}/models/forms`, ".spec"))(
    "%s keeps its verdicts and counts after `fmt`",
    { tags: "slow" },
    async (path) => {
      const session = createSession();
      const own = recorded.filter(({ file }) => path === `${root}/${file}`);
      expect(isDeprecated(await expectRecorded(session, root, own[0]!))).toBe(!path.endsWith("/var.spec"));
      expect((await session.run(["fmt", "--write", path])).code).toBe(0);
      expect(await session.run(["fmt", "--check", path])).toMatchObject({ code: 0, text: "" });
      for (const one of own) expect(isDeprecated(await expectRecorded(session, root, one))).toBe(false);
    },
  );

  it("its models load with today's theories", { tags: "slow" }, async () => {
    const session = createSession();
    for (const path of filesIn(`${root}/spec`, ".spec"))
      session.files.set(path, readFileSync(posix.relative(root, path), "utf8"));
    const users = filesIn(`${root}/models`, ".spec").filter((path) => readFileSync(path, "utf8").includes("../spec/"));
    const { results } = await reportOf(session, [...users, "--max-states", "1", "--engine", "interpreter"]);
    expect(results.length).toBeGreaterThanOrEqual(users.length);
  });
});
