/** A check of code must fail if any one of its handlers does nothing, even where the model lets the code be idle. */
import { lockstep, type Protocol } from "lockstep";
import { describe, expect, it } from "vitest";
import { ruleNamesOf, withSearch } from "../../../src/conformance/protocol/definition/index.ts";
import type { Sample } from "../../sample.ts";
import { subjects } from "../../unit/protocols/subjects.ts";

export function withIdleHandler(protocol, kind: string, type: string) {
  const code = protocol.processes[kind];
  const { step } = code;
  const idle = (state, input, me) => (input.type === type ? undefined : step(state, input, me));
  return { ...protocol, processes: { ...protocol.processes, [kind]: { ...code, step: idle } } };
}

/** Tries each handler in the first search that takes its action, and accepts what the correct code leaves out there. */
async function survivorsOf(protocol: Protocol): Promise<{ tried: number; survivors: string[] }> {
  const open = Object.entries(protocol.processes).flatMap(([kind, { step }]) =>
    ruleNamesOf(step).map((type) => ({ kind, type, isTried: false })),
  );
  const survivors: string[] = [];
  for (const [search, settings] of Object.entries(protocol.searches!)) {
    const { never, reachable, actions } = await lockstep(protocol, {}, { search });
    // Code without `rules` has a handler for each message.
    for (const [, kind, type] of actions.map(({ name }) => /^(.+)\.on (\w+)$/.exec(name) ?? []))
      if (kind in protocol.processes && !open.some((one) => one.kind === kind && one.type === type))
        open.push({ kind, type, isTried: false });
    const leftOut = [...never, ...reachable!.unreached, ...reachable!.undecided];
    const accept = [...(protocol.accept ?? []), ...leftOut.map((name) => `never-exercised ${name}`)];
    const alone = { ...withSearch(protocol, settings), searches: undefined, accept };
    for (const handler of open.filter(({ isTried }) => !isTried)) {
      const { kind, type } = handler;
      const own = actions.filter(({ name }) => name === `${kind}.${type}` || name === `${kind}.on ${type}`);
      if (own.length === 0) handler.isTried = true;
      if (!own.some(({ taken }) => taken > 0)) continue;
      handler.isTried = true;
      survivors.push(`${kind}.${type}`);
      await lockstep(withIdleHandler(alone, kind, type)).catch(({ result }) => result && survivors.pop());
    }
    if (open.every(({ isTried }) => isTried)) break;
  }
  return { tried: open.length, survivors };
}

export function idleHandlerTests(sample: Sample): void {
  describe("a bundled protocol fails if one handler does nothing", { tags: "slow" }, () => {
    for (const name of sample.cases(Object.keys(subjects), 6))
      it(name, async () => {
        const { tried, survivors } = await survivorsOf(
          (await import(`../../../src/protocols/${name}/index.ts`)).default,
        );
        expect(tried).toBeGreaterThan(0);
        expect(survivors).toEqual([]);
      });
  });
}
