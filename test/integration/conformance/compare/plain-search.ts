/**
 * Compares the search with tables against the plain search, which interprets every step. The bundled protocols and
 * their planted bugs serve as inputs.
 */
import { lockstep } from "lockstep";
import { describe, expect, it } from "vitest";
import { subjects } from "../../../unit/protocols/subjects.ts";
import { protocolChecks } from "../../protocols/protocol-checks.ts";

/** Every search up to this size is compared, and so is the first search of each protocol. */
const maxPlainStates = 20_000;

/**
 * The integration tier compares the first search and the first planted bug of these protocols. Between them they have
 * crashes, two kinds of network, timers, clients and Byzantine nodes.
 */
const representative = ["chain-replication", "lease-lock", "pbft", "raft", "two-phase-commit"];

type Checks = Awaited<ReturnType<typeof protocolChecks>>;
type Comparison = readonly [title: string, compare: () => Promise<void>];

const comparisons = {
  searches: ({ protocol, searches }: Checks): readonly Comparison[] =>
    searches
      .filter(({ pairs }, at) => at === 0 || pairs <= maxPlainStates)
      .map(({ title, applyTo }) => [
        `gives the same results in lock-step with the plain search: ${title}`,
        async () =>
          expect(await lockstep(applyTo(protocol), {}, { engine: "interpreter" })).toEqual(
            await lockstep(applyTo(protocol)),
          ),
      ]),
  bugs: ({ subject, findInLockstep }: Checks): readonly Comparison[] =>
    Object.entries(subject.bugs)
      .filter(([, { by }]) => by !== "simulation")
      .map(([what, bug]) => [
        `has its planted bug reported identically by the plain search: ${what}`,
        async () => expect(await findInLockstep(bug, { engine: "interpreter" })).toBe(await findInLockstep(bug)),
      ]),
};

/** Declares the representative comparisons of one kind, or all the others. */
export async function plainSearchTests(kind: keyof typeof comparisons, which: "representative" | "others") {
  for (const name of which === "others" ? Object.keys(subjects) : representative) {
    const checks = await protocolChecks(name);
    const all = comparisons[kind](checks);
    const count = representative.includes(name) ? 1 : 0;
    describe(checks.title, () => {
      for (const [title, compare] of which === "others" ? all.slice(count) : all.slice(0, count)) it(title, compare);
    });
  }
}
