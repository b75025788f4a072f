/**
 * Searches and traces that need an earlier text of a bundled model still open. `test/unit/released-files.test.ts` checks
 * that those texts are intact.
 */
// @module-tag slow
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { digestOfSources } from "../../src/checker/driver/index.ts";
import { createLibrary } from "../../src/host/files.ts";
import { disk } from "../../src/host/host.ts";
import { configurations, lower, releasedPrograms } from "../../src/language/ir/index.ts";
import { checkResult as check } from "../check-result.ts";
import { createSession } from "../e2e/docs/session.ts";
import { copyOfFixture, fixtures } from "./fixtures.ts";

const kept = readdirSync("released", { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".spec"));

it.each(kept)("released/%s compiles with the files of its release", (name) => {
  const library = createLibrary({ ...disk, packageFolder: "." });
  const [first] = releasedPrograms(`released/${name}`, library);
  expect(name.startsWith(first!.release)).toBe(true);
  const { program } = first!;
  // A scenario may name a process that only the default configuration has.
  const settingsOf = (unit) => configurations(unit).find(({ name }) => name === "default")?.settings ?? [];
  expect([
    ...library.diagnostics,
    ...program.units.flatMap((unit) => lower(program, unit, settingsOf(unit)).diagnostics),
  ]).toEqual([]);
});

const root = "a2a68938/released-texts";
const folder = `${fixtures}/${root}`;
const run = (...args: readonly string[]) => createSession(400).run(args);
const resume = (model: string, search: string, ...args: readonly string[]) =>
  run(model, "--disk", copyOfFixture(`${root}/${search}`), "--resume", "-w", "1", ...args);

describe("a variant whose `use` names a release", () => {
  it("cannot be checked", async () => {
    expect(await run(`${folder}/pinned.spec`)).toMatchObject({
      code: 150,
      text: expect.stringContaining("missing-file"),
    });
  });

  it("finishes its search", async () => {
    const { output } = await resume(`${folder}/pinned.spec`, "pinned", "--json");
    expect(JSON.parse(output).results).toMatchObject([{ verdict: "holds", states: 9118, disk: { resumedFrom: 84 } }]);
  });

  it("replays its trace", async () => {
    const text = expect.stringMatching(/`pn-counter.spec` from release 0.3.0.*is still a counterexample/s);
    expect(await run("--replay", `${folder}/pinned.itf.json`)).toMatchObject({ code: 0, text });
  });
});

describe("a bundled model that was removed", () => {
  const model = "models/corner-cases/three-phase-commit.spec";
  const continued = { disk: { resumedFrom: 82 }, warnings: [{ rule: "earlier-text" }] };

  it("continues its search", async () => {
    const { output } = await resume(model, "removed", "--max-states", "200", "--json");
    expect(JSON.parse(output).results).toMatchObject([continued]);
  });

  it("continues its search among those of its folder, and starts that of a model that was added", async () => {
    const { output } = await resume("models/guarded", "folder", "--max-states", "300", "--json");
    const resumed = JSON.parse(output).results.map(({ model, disk }) => [model, disk.resumedFrom > 0]);
    const names = ["Gateway", "Jobs", "Recovery", "Registry", "Failover"];
    expect(resumed).toEqual(names.map((name) => [`Guarded${name}`, name !== "Recovery"]));
  });

  it("continues its search in the library", async () => {
    const options = { disk: copyOfFixture(`${root}/removed`), resume: true, maxStates: 200, workers: 1 };
    expect(await check(model, options)).toMatchObject(continued);
  });

  it("replays its trace", async () => {
    const text = expect.stringMatching(
      /from release 0.7.0.*is still a witness.*deadlock: not in .*properties: 7 not in `checks`/s,
    );
    expect(await run("--replay", `${folder}/removed.itf.json`)).toMatchObject({ code: 0, text });
  });
});

it("advises to finish a search before editing a model that the language refuses", async () => {
  const { code, text } = await resume(`${folder}/old-syntax.spec`, "old-syntax");
  expect([code, text]).toEqual([151, expect.stringContaining("first finish the search with the previous version")]);
});

it("replays a trace of version 3, and computes the digest that it has", async () => {
  const [trace, path] = [
    `${fixtures}/e171ace1c/counterexamples/counter.itf.json`,
    `${fixtures}/e171ace1c/counterexamples/counter.spec`,
  ];
  expect(await run("--replay", trace)).toMatchObject({
    code: 12,
    text: expect.stringContaining("still a counterexample"),
  });
  const { digest } = JSON.parse(readFileSync(trace, "utf8"))["#meta"];
  expect(digestOfSources([{ path, text: readFileSync(path, "utf8") }])).toBe(digest);
});
