/** Checks that a trace through a client or an ORM names the user's lines, and draws the race. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, it } from "vitest";
import { cached } from "../../../../src/base/support/index.ts";
import { explorationData } from "../../../../src/output/view/conform/index.ts";
import type { Sample } from "../../../sample.ts";
import { outcomeOf } from "../../../unit/explore/outcomes.ts";
import { expectDrawable } from "../../../unit/output/view/runs.ts";
import { clientFile, startPostgres } from "./servers.ts";

export const db = await startPostgres(
  "create table account (id int primary key, balance int); insert into account values (1, 100); create sequence starts",
);

const server = clientFile("repositories/server.js");
export const bank = async ({ load }) => void (await load(server));
export const withdraw = async () => (await fetch("http://bank/withdraw", { method: "POST" })).json();

export const bankSystem = (REPOSITORY: string, env = {}) => ({
  stores: { db },
  env: { DATABASE_URL: db.url, REPOSITORY, ...env },
  nodes: { bank, ann: withdraw, bob: withdraw },
  atEnd: ({ db }) => db.account[0].balance === 80,
  delays: 1,
});

/** Explores a system that fails, and returns what the reports get. */
export async function failureOf(system: object) {
  const outcome = await outcomeOf(system);
  expect(outcome.verdict, outcome.message).toBe("violated");
  const exploration = { name: "bank", outcome, showPath: basename };
  const run = explorationData(exploration, () => undefined).data.runs[0]!;
  expectDrawable(run);
  const verbAt = (step: number | undefined) => step && verbOf(run.steps[step]!.action);
  return {
    exploration,
    run,
    /** The first words of the statements on a lane. */
    statementsOn: (name: string) =>
      run.steps.flatMap(({ lane, statement, action }) => (statement && lane === name ? verbOf(action) : [])),
    /** For example, `ann begin–commit`. */
    spans: (wanted: string) =>
      run.operations
        .filter(({ kind }) => kind === wanted)
        .map(({ client, begin, end }) => `${client} ${verbAt(begin)}–${verbAt(end) ?? ""}`),
  };
}

const verbOf = (action: string) => /\w+/.exec(action.toLowerCase().replace("start transaction", "begin"))![0];

const races = new Map<string, ReturnType<typeof failureOf>>();
export const raceOf = (repository: string) => cached(races, repository, () => failureOf(bankSystem(repository)));

export function traceTests(sample: Sample): void {
  const repositories = sample.isExtended
    ? ["drizzle", "knex", "kysely", "pg", "postgres", "prisma", "sequelize"]
    : ["typeorm"];
  it.each(repositories)(
    "a trace through %s has the user's lines, and a lane for each request",
    { tags: "slow" },
    async (name) => {
      const { run, statementsOn, spans } = await raceOf(name);
      const lines = readFileSync(clientFile(`repositories/${name}.js`), "utf8").split("\n");
      const functionAt = (line: number) =>
        lines
          .slice(0, line)
          .flatMap((text) => /^export (?:const|async function) (\w+)/.exec(text)?.[1] ?? [])
          .at(-1);
      const issuers = run.steps
        .filter(({ statement }) => statement)
        .map(({ statement, places: [{ path, first }] }) => `${verbOf(statement!)} ${path} ${functionAt(first)}`);
      expect([...new Set(issuers)]).toEqual([
        `select ${name}.js read`,
        `begin ${name}.js inTransaction`,
        `update ${name}.js write`,
        `commit ${name}.js inTransaction`,
      ]);
      expect(run.lanes).toEqual([{ kind: "nodes", members: ["ann", "bob"] }]);
      for (const lane of ["ann", "bob"])
        expect(statementsOn(lane).join(" ")).toMatch(/^select begin select update (resumes )?commit$/);
      expect(spans("request").sort()).toEqual(["ann runs–commit", "bob runs–commit"]);
      expect(spans("transaction").sort()).toEqual(["ann begin–commit", "bob begin–commit"]);
    },
  );
}
