/** `prove` must find a short proof of each of these models without a hint, and save it as a file that needs no search. */
import { expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { specsIn, textOf } from "../prover/support.ts";

const maxLemmas = 25;
const small = specsIn("test/extended/lemmas/models");

/** Returns a function that runs commands on one copy of the models. */
function commandLine() {
  const files = new Map([...small, ...specsIn("models"), ...specsIn("spec")].map((path) => [path, textOf(path)]));
  return async (...args: readonly string[]) => {
    const host = createFakeHost(files, { environment: { NODE_DISABLE_COMPILE_CACHE: "1" } });
    const exit = await main(args, host);
    const output = host.written.flatMap(({ stream, text }) => (stream === "output" ? text : [])).join("");
    expect(exit, `${args.join(" ")}\n${host.written.map(({ text }) => text).join("")}`).toBe(0);
    return output;
  };
}

/** Returns the names of the lemmas that were found. */
async function proveAndSave(...args: readonly string[]): Promise<readonly string[]> {
  const run = commandLine();
  const [{ verdict, lemmaSearch, saved }] = JSON.parse(await run("prove", ...args, "--save", "--json")).results;
  expect([verdict, lemmaSearch?.end]).toEqual(["proved", "found"]);
  await run(saved);
  await run("fmt", "--check", saved);
  expect(await run("prove", saved, "--no-search")).toContain("is proved for all sizes");
  return lemmaSearch.lemmas;
}

const cases = [...small, "models/two-phase-commit.spec"].flatMap((path) => [0, 1].map((seed) => [path, seed] as const));

it.each(cases)("%s is proved with seed %i", async (path, seed) => {
  expect((await proveAndSave(path, "--seed", `${seed}`)).length).toBeLessThanOrEqual(maxLemmas);
});

it.each([
  ["models/paxos.spec", "Agreement"],
  ["models/raft.spec", "ElectionSafety"],
])("%s: %s is proved", async (path, claim) => {
  expect(await proveAndSave(path, "--only", claim)).not.toEqual([]);
});
