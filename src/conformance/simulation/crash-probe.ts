/**
 * Standalone runs never crash where a message would be lost that the model cannot lose. Only the model can tell whether
 * the code has such a place, since it may send in a step of its own. So a few model-driven runs look for one.
 */
import type { Pausable } from "../../base/row-search/index.ts";
import { abandonPrograms, isLosable, nodesOf, type ProtocolWarning, processesOf } from "../compare/index.ts";
import type { Protocol } from "../protocol/definition/index.ts";
import { codeOf, type Models } from "./config.ts";
import { enabledFaultsOf } from "./enabled-faults.ts";
import { SeededWalks } from "./seeded-walks.ts";

const probeSeeds: readonly number[] = [1, 2, 3];

/** Returns undefined if no node that may crash sends such a message. */
export function unsentMessageProbe(
  protocol: Protocol,
  models: Models,
): (() => Pausable<readonly ProtocolWarning[]>) | undefined {
  const { model } = models;
  const { crash } = enabledFaultsOf(model);
  const crashing = nodesOf(model, protocol.processes)
    .flatMap(({ me }) => processesOf(me))
    .filter((name) => crash.has(name));
  const isAtRisk = model.messages.some(
    (message) =>
      !message.isNotice &&
      message.from.kinds
        .flatMap(({ members }) => members.filter((name) => crashing.includes(name)))
        .some((from) =>
          message.to.kinds.some(({ members }) => members.some((to) => !isLosable(model, { message, from, to }))),
        ),
  );
  if (!isAtRisk) return undefined;
  return function* () {
    const design = {
      ...models.design,
      ignored: [...models.design.ignored, ...models.design.evaluated],
      hasAssertions: false,
    };
    const bare = { ...protocol, contract: undefined, properties: undefined, timing: undefined };
    const walks = new SeededWalks(bare, { ...models, design });

    for (const seed of probeSeeds) yield* walks.walk(seed);
    // A stateful program holds nodes for these runs. The next call restarts it.
    abandonPrograms(codeOf(protocol));
    return walks.warnings().filter(({ rule }) => rule === "unsent-message");
  };
}
