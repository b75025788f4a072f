/**
 * Resumes the `--disk` folders that releases wrote with a low `--max-states`. Each `searches.json` has the arguments of the
 * searches, and the counts with which that release finished them. Those in `bundled-checkpoints` check bundled models and
 * their variants, and small models for which the release generated new code.
 */
import { cpSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { check } from "../../src/index.ts";
import { createSession, type Session } from "../e2e/docs/session.ts";
import { slowIf } from "../tiers.ts";
import { copyOfFixture, fixtures, newFolder, releasesWith } from "./fixtures.ts";
import { newestRelease } from "./releases.ts";

interface Search {
  readonly name: string;
  readonly line: string;
  readonly counts: object;
}

const searchesIn = (root: string): Search[] => JSON.parse(readFileSync(`${fixtures}/${root}/searches.json`, "utf8"));

/**
 * Folders of models below `fixtures`, by the path below `test/compat` at which their searches were recorded. Both
 * `searches.json` and the models' `use` depend on that path, and a checkpoint has the digest of each model.
 */
const recordedAt: Readonly<Record<string, string>> = {
  "checkpoint-1": "e7064343/checkpoint-format",
  "var-e7064343": "e7064343/local-variables",
  "colours-39a60717": "39a60717/checkpoint-colours",
  "fifo-39a60717": "39a60717/checkpoint-fifo",
  "sets-39a60717": "39a60717/checkpoint-sets",
  "587ab68e/models": "587ab68e/models",
  "e7064343/bundled-checkpoints": "e7064343/bundled-checkpoints",
  "587ab68e/bundled-checkpoints": "587ab68e/bundled-checkpoints",
  "39a60717/bundled-checkpoints": "39a60717/bundled-checkpoints",
  "fca27e01/bundled-checkpoints": "fca27e01/bundled-checkpoints",
};

/** A session that has those models at their recorded paths. */
function sessionAsRecorded(): Session {
  const session = createSession();
  for (const [recorded, folder] of Object.entries(recordedAt))
    for (const name of readdirSync(join(fixtures, folder)).filter((one) => one.endsWith(".spec")))
      session.files.set(`test/compat/${recorded}/${name}`, readFileSync(join(fixtures, folder, name), "utf8"));
  return session;
}

const resume = (stored: string, line: string, session = sessionAsRecorded()): ReturnType<Session["run"]> =>
  session.run([...line.split(" "), "--disk", copyOfFixture(stored), "--resume", "--json"]);

const own = "587ab68e/checkpoints";

it.each(searchesIn(own))(
  "continues the search of $name from its checkpoint",
  { tags: "slow" },
  async ({ name, line, counts }) => {
    const [result] = JSON.parse((await resume(`${own}/${name}`, line)).output).results;
    expect(result).toMatchObject({ verdict: "holds", ...counts });
    expect(result.disk.resumedFrom).toBeGreaterThanOrEqual(300);
  },
);

/** In these searches a duplicate could take the room of another message. The counts are those of a new search. */
const withMarkedDuplicates: Readonly<Record<string, object>> = {
  "raft-duplicates": { states: 1783, transitions: 3391, depth: 27, disk: { restarted: true } },
  "saga-duplicates": { states: 19260, transitions: 104325, depth: 23, disk: { restarted: true } },
};

/**
 * These searches counted a redelivery that changes nothing against a deadlock, so they start again. The earlier texts of
 * two-phase commit lack the `terminal` condition that they need without it.
 */
const withIdleRedeliveries: Readonly<Record<string, object>> = {
  "39a60717/reduced": { verdict: "deadlock", exit: 11 },
  "fca27e01/lemmas": { verdict: "deadlock", exit: 11 },
};

describe.each(releasesWith("bundled-checkpoints"))("the searches of bundled models by %s", (release) => {
  const root = `${release}/bundled-checkpoints`;

  for (const { name, line, counts } of searchesIn(root))
    it(
      `continues ${name} with the text that it started with`,
      slowIf(release !== newestRelease || name !== "raft"),
      async () => {
        const { code, output } = await resume(`${root}/${name}`, line);
        const [result] = JSON.parse(output).results;
        const afresh = withIdleRedeliveries[`${release}/${name}`];
        expect({ ...result, exit: code }).toMatchObject(afresh ?? { ...counts, ...withMarkedDuplicates[name] });
        // The code that is generated for these models has changed, so their searches have to start again.
        if (afresh || name === "quorum" || name in withMarkedDuplicates) expect(result.disk.restarted).toBe(true);
        else expect(result.disk.resumedFrom).toBeGreaterThanOrEqual(50);
        // The models of the older releases were chosen because their text has changed.
        if (["e7064343", "587ab68e"].includes(release)) expect(result.warnings[0].rule).toBe("earlier-text");
      },
    );
});

it("continues a search of engine version 6, with the full network that it had found", async () => {
  const root = "a2a68938/checkpoint-networks";
  const [result] = JSON.parse((await resume(`${root}/burst`, `${fixtures}/${root}/burst.spec`)).output).results;
  const fullNetworks = [{ bound: "InFlight = 1" }];
  expect(result).toMatchObject({ verdict: "holds", states: 83, disk: { resumedFrom: 30 }, fullNetworks });
});

describe("a search of an earlier text", () => {
  const root = "587ab68e/bundled-checkpoints";
  const recorded = `test/compat/${root}`;
  const raft = "models/raft.spec --config two -s MaxLog=2";

  it("continues in the library", { tags: "slow" }, async () => {
    const project = newFolder();
    for (const name of ["models", "spec", "released"]) cpSync(name, join(project, name), { recursive: true });
    const folder = join(project, recorded);
    cpSync(join(fixtures, root), folder, { recursive: true });
    const result = await check(join(folder, "stricter.spec"), { disk: join(folder, "stricter"), resume: true });
    expect(result).toMatchObject({ verdict: "holds", states: 1110, disk: { resumedFrom: 64 } });
    expect(result.warnings?.[0]?.message).toContain("from release 0.2.0");
  });

  it.each([
    ["other settings", "raft", raft.replace("MaxLog=2", "MaxLog=3"), /: MaxLog was 2 and is now 3"/],
    ["the text of another release", "raft", `released/e7064343/${raft}`, /`raft.spec` has changed/],
    ["another variant", "keep", `${recorded}/stricter.spec`, /it checks Keep, not Stricter/],
  ])("is refused with %s", async (_title, name, line, message) => {
    expect(await resume(`${root}/${name}`, line)).toMatchObject({ code: 151, output: expect.stringMatching(message) });
  });

  it.each([`${recorded}/keep.spec`, "released/587ab68e/models/raft.spec"])("is refused if %s differs", async (path) => {
    const session = sessionAsRecorded();
    session.files.set(path, `${session.files.get(path) ?? readFileSync(path, "utf8")}invariant Added: True\n`);
    const { code, output } = await resume(`${root}/stricter`, `${recorded}/stricter.spec`, session);
    expect([code, output]).toEqual([151, expect.stringContaining("has changed")]);
  });
});
