/** Runs the examples on npm libraries, and checks each verdict and finding that examples/async/README.md describes. */
import { readFileSync } from "node:fs";
import { explore } from "lockstep";
import { describe, expect, it } from "vitest";

/** For each export, `true` if it holds, or else patterns that its report must contain. */
const expectations = {
  payment: { randomKey: [/charged twice/, /crashes/, /checkout\.mjs:17/], orderAsKey: true },
  "circuit-breaker": {
    atLeastOnce: true,
    atMostOnce: [/a mail is sent twice/, /100 ms timer fires/, /cockatiel\/RetryPolicy\.js:/],
    oneTrial: true,
    oneTrialWithSlowCalls: [/`atEnd` fails/, /app = 2/],
  },
  mutex: { noMutex: [/3 requests succeeded, but the count is [12]/], mutex: true, mutexWithTimeout: true },
  queue: { noTimeout: true, timeout: [/job b succeeded, but its item is lost/, /50 ms timer fires/] },
  redlock: {
    oneHolder: true,
    tie: [/waits forever/],
    expired: [/the lock has already expired/],
    leftoverTimer: [/a timer of `using` fired after it had returned/, /extend\(/],
  },
};
const readme = readFileSync("examples/async/README.md", "utf8");

describe.each(Object.entries(expectations))("%s", (file, expected) => {
  const load = () => import(`../../../examples/async/${file}.mjs`);

  it("has no other exports", async () => {
    expect(Object.keys(await load()).sort()).toEqual(Object.keys(expected).sort());
  });

  it.each(Object.entries(expected))("%s", { tags: "slow" }, async (name, patterns) => {
    const outcome = await explore((await load())[name]).catch((error) => error);
    expect(outcome.verdict, outcome.message).toBe(patterns === true ? "holds" : "violated");
    if (patterns !== true) for (const pattern of patterns) expect(outcome.message).toMatch(pattern);
    if (file !== "payment")
      expect(readme).toMatch(new RegExp(`\`${name}\` \\| ${patterns === true ? "(holds|finds no failure)" : "fails"}`));
  });
});

it.each(["cockatiel", "async-mutex", "p-queue", "redlock"])("the README names the installed version of %s", (name) => {
  const version = JSON.parse(readFileSync(`node_modules/${name}/package.json`, "utf8")).version.replace(/^v/, "");
  expect(readme).toContain(`## ${name} ${version}\n`);
  expect(readme).toContain(`${name}@${version}`);
});
