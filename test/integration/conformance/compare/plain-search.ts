/**
 * Compares the search with tables against the plain search, which interprets every step. The bundled protocols and
 * their planted bugs serve as inputs.
 */

import { expect, it } from "vitest";
import { bucketOf, runSeed } from "../../../sample.ts";
import { runAsOneSearch } from "../../../unit/protocols/searches.ts";
import { subjects } from "../../../unit/protocols/subjects.ts";
import { protocolChecks } from "../../protocols/protocol-checks.ts";

/** The size of the largest search that can be compared, apart from the first search of each protocol. */
const maxPlainStates = 20_000;

/**
 * The integration tier compares the first search and the first planted bug of these protocols. Between them they have
 * crashes, two kinds of network, timers, clients and Byzantine nodes.
 */
const representative = ["chain-replication", "lease-lock", "pbft", "raft", "two-phase-commit"];

type Checks = Awaited<ReturnType<typeof protocolChecks>>;
type Comparison = readonly [title: string, compare: () => Promise<void>];

const comparisons = {
  search: ({ protocol, searches }: Checks): readonly Comparison[] =>
    searches
      .filter(({ pairs }, at) => at === 0 || pairs <= maxPlainStates)
      .map(({ title, applyTo }) => [
        title,
        async () =>
          expect(await runAsOneSearch(applyTo(protocol), { engine: "interpreter" }), title).toEqual(
            await runAsOneSearch(applyTo(protocol)),
          ),
      ]),
  "planted bug": ({ subject, findInLockstep }: Checks): readonly Comparison[] =>
    Object.entries(subject.bugs)
      .filter(([, { by }]) => by !== "simulation")
      .map(([what, bug]) => [
        what,
        async () => expect(await findInLockstep(bug, { engine: "interpreter" }), what).toBe(await findInLockstep(bug)),
      ]),
};

/**
 * Every comparison tests the same tables, on a search that the protocol's own tests have already run. So a run takes one
 * for each protocol, unless `LOCKSTEP_PLAIN=all` asks for all of them.
 */
function chosenFrom(all: readonly Comparison[], protocol: string): readonly Comparison[] {
  if (process.env.LOCKSTEP_PLAIN === "all" || all.length === 0) return all;
  const [, compare] = all[bucketOf(`${protocol} ${runSeed}`, all.length)]!;
  return [["the one that the seed selects", compare]];
}

/** Declares the representative comparisons of one kind, or some of the others. */
export async function plainSearchTests(kind: keyof typeof comparisons, which: "representative" | "others") {
  for (const name of which === "others" ? Object.keys(subjects) : representative) {
    const checks = await protocolChecks(name);
    const all = comparisons[kind](checks);
    const count = representative.includes(name) ? 1 : 0;
    for (const [title, compare] of which === "others" ? chosenFrom(all.slice(count), name) : all.slice(0, count))
      it(`${checks.title}: the plain search agrees on a ${kind}: ${title}`, compare);
  }
}
