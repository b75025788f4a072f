/** A verdict names what the search has left out, if the code touches it. */
import { expect, test } from "vitest";
import { explore } from "../../../src/index.ts";

const listeningFor = (...events: string[]) => {
  const worker = async ({ db }) => {
    for (const event of events) process.once(event, () => db.clear());
    await db.set("job", 1);
  };
  return explore({ stores: { db: new Map() }, nodes: { a: worker, b: worker } });
};

test("all signal listeners take one line, which names the first", async () => {
  const { omissions, assumptions } = await listeningFor("SIGTERM", "SIGINT");
  expect(omissions).toMatchObject([{ kind: "signal", subject: "SIGTERM", message: assumptions[0] }]);
  expect(assumptions).toEqual([
    expect.stringMatching(/node a listens for `SIGTERM` at \S+omissions.test.ts:7; to test/),
  ]);
});

test("other listeners are not named", async () => {
  const { omissions, assumptions } = await listeningFor("warning");
  expect([omissions, assumptions]).toEqual([undefined, []]);
});

test("with `stalls`, a step that reads the clock twice is named", async () => {
  const omissionsOf = async (readings: number, stalls: number[]) => {
    async function app({ db }) {
      await db.set(
        "times",
        Array.from({ length: readings }, () => Date.now()),
      );
      await db.set("end", Date.now());
    }
    return (await explore({ stores: { db: new Map() }, nodes: { app }, faults: { late: 1 }, stalls })).omissions;
  };
  expect(await omissionsOf(2, [5])).toMatchObject([
    { kind: "clockInStep", subject: "app", source: { file: expect.stringContaining("omissions.test.ts") } },
  ]);
  expect(await omissionsOf(1, [5])).toBeUndefined();
  expect(await omissionsOf(2, [])).toBeUndefined();
});
