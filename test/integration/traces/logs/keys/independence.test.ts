/** Tests on random logs that reordering or removing other keys never changes the verdict of a key. */
import { expect, it } from "vitest";
import { conformResult } from "../../../../conform-result.ts";
import { type Dice, rolled } from "../../../../fuzz/soundness/dice.ts";
import { slowIf } from "../../../../tiers.ts";

type Event = { readonly action: string; readonly args?: object };

/** In each of these models, a larger size also removes behaviours. */
const systems: Record<string, { readonly text: string; event(dice: Dice): Event }> = {
  quorum: {
    text: `param N = 3
      type Voter = symmetric v[1..N]
      state votes: Set<Voter> = {}
      action vote(v in Voter) { insert v into votes }
      action win when 2 * len(votes) > len(Voter) { }
      action lose when 2 * len(votes) <= len(Voter) { }`,
    event: (dice) =>
      dice.chance(70) ? { action: "vote", args: { v: dice.between(1, 7) } } : { action: dice.one(["win", "lose"]) },
  },
  "literal keys": {
    text: `type Page = 1..2
      state page: Page = 1
      state seen: Map<Page, Bool> = { p: False for p in Page }
      action turn bound page < 2 { page += 1 }
      action see { seen[page] := True }
      action pause when exists p in Page: p > page and not seen[p] { }`,
    event: (dice) => ({ action: dice.one(["turn", "see", "pause"]) }),
  },
  "omitted amounts": {
    text: `param N = 2
      type Small = 0..N
      type Amount = 0..2 * N
      state due: Amount in Amount
      action bill(c in Amount) { due := c }
      action pay(c in Amount) when c = due { }
      action waive when due in Small { }`,
    event: (dice) =>
      dice.chance(60)
        ? { action: dice.one(["bill", "pay"]), args: { c: dice.one([1, 4, 4, 30, 900]) } }
        : { action: dice.one(["bill", "waive"]) },
  },
};

for (const [name, { text, event }] of Object.entries(systems))
  for (const seed of [1, 2, 3])
    for (const grow of text.includes("param N") ? [["N"], undefined] : [undefined])
      it(`${name}, seed ${seed}, grow ${grow}`, slowIf(seed > 1), async () => {
        const keys = Array.from({ length: 16 }, (_, key) =>
          rolled((dice) => Array.from({ length: dice.between(2, 7) }, () => ({ key, ...event(dice) })), key, seed),
        );
        const verdictsOf = async (some: typeof keys) => {
          const model = { file: "m.spec", text: `model M\n${text}` };
          const mapping = { read: (line) => line, repeats: false };
          const { failures, undecided } = await conformResult(model, { lines: some.flat() }, { mapping, grow });
          const groups = [...failures.map(({ cause, keys }) => ({ reason: cause, keys })), ...undecided];
          return some.map(([first]) => groups.find(({ keys }) => keys.includes(`${first!.key}`))?.reason ?? "conforms");
        };
        const alone: string[] = [];
        for (const key of keys) alone.push(...(await verdictsOf([key])));
        expect(new Set(alone).size).toBeGreaterThan(1);
        expect(await verdictsOf(keys)).toEqual(alone);
        expect(await verdictsOf(keys.toReversed())).toEqual(alone.toReversed());
      });
