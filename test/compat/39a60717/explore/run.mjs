// `node run.mjs FILE` replays the saved failures of each system in FILE, repeats its seeded runs, and prints the outcomes as JSON.
import { explore } from "lockstep";

const outcomeOf = (options) =>
  explore(options).then(
    ({ verdict }) => verdict,
    ({ verdict, checks, message, outcome }) =>
      verdict === "violated"
        ? { violates: checks.find((check) => check.verdict === "violated").name, seed: options.seeds && outcome.counterexample.seed }
        : message,
  );

const outcomes = {};
for (const [name, system] of Object.entries(await import(`./${process.argv[2]}`)))
  outcomes[name] = {
    saved: await outcomeOf({ ...system, replay: `failures/${name}.json` }),
    savedFromSeed: await outcomeOf({ ...system, replay: `failures/${name}.seeded.json` }),
    seedsFrom1: await outcomeOf({ ...system, seeds: Array.from({ length: 300 }, (_, index) => 1 + index) }),
    seedsFrom500: await outcomeOf({ ...system, seeds: Array.from({ length: 300 }, (_, index) => 500 + index) }),
  };
console.log(JSON.stringify(outcomes));
