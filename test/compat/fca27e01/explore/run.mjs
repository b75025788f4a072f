// `node run.mjs FILE` replays the saved failures of each system in FILE, and prints the outcomes as JSON.
import { explore } from "lockstep";

const outcomeOf = (options) =>
  explore(options).then(
    ({ verdict }) => verdict,
    ({ verdict, checks, message }) => (verdict === "violated" ? { violates: checks.find((check) => check.verdict === "violated").name } : message),
  );

const outcomes = {};
for (const [name, system] of Object.entries(await import(`./${process.argv[2]}`)))
  outcomes[name] = {
    saved: await outcomeOf({ ...system, replay: `failures/${name}.json` }),
    savedFromSeed: await outcomeOf({ ...system, replay: `failures/${name}.seeded.json` }),
  };
console.log(JSON.stringify(outcomes));
