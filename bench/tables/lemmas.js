/** The tables about the search for lemmas, and about designs whose lemmas are written. */
import { basename } from "node:path";
import { count, lockstep, rounded } from "../measure.js";

const design = (name) => `test/extended/lemmas/${name}.spec`;

/** Each model, with the claim to prove unless that is all of them. */
const untuned = "backfill checkpoint deadletter lease nearcache producer rebalance scheduler".split(" ");
const searches = [...untuned.map((name) => [design(`untuned/${name}`)]), ["models/paxos.spec", "Agreement"]];

export const lemmas = {
  columns: ["model", "claims", "lemmas", "CPU seconds"],
  names: searches.map(([path]) => basename(path)),
  rows: searches.map(([path, claim]) => (build) => {
    const { cpu, status, stdout } = lockstep(build, ["prove", path, ...(claim ? ["--only", claim] : []), "--json"], {
      exits: [0, 3],
      env: { ...process.env, NODE_DISABLE_COMPILE_CACHE: "1" },
    });
    const found = status === 0 ? count(JSON.parse(stdout).results[0].lemmaSearch?.lemmas.length ?? 0) : "not proved";
    return { cpu, cells: [`\`${basename(path)}\``, claim ? `\`${claim}\`` : "all", found, rounded(cpu)] };
  }),
};

const written = "backfill hints isr lease readindex slot window".split(" ").map((name) => `${name}-proof.spec`);

export const writtenLemmas = {
  columns: ["proof", "obligations", "CPU seconds"],
  names: written,
  rows: written.map((file) => (build) => {
    const { cpu, stdout } = lockstep(build, ["prove", `bench/proofs/${file}`, "--no-search", "--json"], {
      env: { ...process.env, NODE_DISABLE_COMPILE_CACHE: "1" },
    });
    const { obligations } = JSON.parse(stdout).results[0];
    return { cpu, cells: [`\`${file}\``, count(obligations), rounded(cpu)] };
  }),
};
