/** The comparison with the interpreter finds bugs that are planted in the encoding of loops that send. */
import { expect, it } from "vitest";
import { compareSendModel, sendModel } from "../../integration/prover/encoding/send-models.ts";
import { type PlantedBug, plantIn } from "../../plant-bug.ts";

/** `needs` only saves time, by removing the actions that lack the construct. */
const bugs: readonly (PlantedBug & { readonly needs: RegExp })[] = [
  {
    what: "each iteration starts in the state before the loop",
    file: "loops.ts",
    replace: "withNames(frame, loop, rows, step), path: True });",
    by: "withNames(start, loop, rows, step), path: True });",
    needs: /count :=.*n: count/,
  },
  {
    what: "all that may be sent is sent",
    file: "loops.ts",
    replace: "not(weaken(not(one.must(envelope))))",
    by: "weaken(one.must(envelope))",
    needs: /./,
  },
  {
    what: "a condition does not prevent a send",
    file: "statements.ts",
    replace: "and(flow.path, networks.isSent(",
    by: "and(networks.isSent(",
    needs: /\{ if i ≠ x \{ send/,
  },
  {
    what: "an exact inner loop sends nothing",
    file: "loops.ts",
    replace: "of effects.messages.keys()",
    by: "of []",
    needs: /for j in 0..i \{ send Note \{ n: j/,
  },
  {
    what: "an inner loop sends each message once",
    file: "loop-sends.ts",
    replace: "repeats: true",
    by: "repeats: false",
    needs: /for j in log \{ send/,
  },
  {
    what: "a channel gets the items in reverse",
    file: "loop-sends.ts",
    replace: "precedes(a, b),",
    by: "precedes(b, a),",
    needs: /\{ send Note \{ n: i \} to peer \}/,
  },
];

it.each(bugs)("finds that $what", async (bug) => {
  const planted = await plantIn<{ compareSendModel: typeof compareSendModel }>("prover/encoding", bug, [
    "../../../test/integration/prover/encoding/send-models.ts",
  ]);
  for (let run = 0; run < 3000; run++) {
    const text = sendModel(1, run).replace(/^ {2}action a.*\n/gm, (action) => (bug.needs.test(action) ? action : ""));
    if (!text.includes("action a")) continue;
    const difference = await planted.compareSendModel(text, run).then(
      () => undefined,
      ({ message }: Error) => message,
    );
    if (difference === undefined) continue;
    expect(difference).toContain("only the interpreter finds");
    await compareSendModel(text, run);
    return;
  }
  expect.unreachable("no difference was found");
});
