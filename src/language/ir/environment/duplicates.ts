/**
 * Prepares the networks for `fault duplication`. A duplicate takes no room, so it never blocks, drops or cuts a send.
 *
 * The messages that a duplicate causes obey an `overflow` clause like any others. A network without that clause gets its
 * capacity once more for each duplicate that can wait, since more room changes no behaviour there.
 *
 * Without a `total`, duplicates and the replies to them would pile up without end. So only two can wait in a network,
 * and a further one is made only while no network uses its extra room. The first two are exempt, or a model that exceeds
 * its capacity by itself could pass without any duplicate. Replies that are never received thus end the duplication,
 * which is why a verdict names the capacity that refused a duplicate.
 *
 * A duplicate that took room could displace the very send that shows its effect. A refused duplicate does not count as
 * a cut step, because no search without a `total` could then be complete.
 */
import type { Span } from "../../../base/source/index.ts";
import { type ActionDraft, assignment, comparison, literalOf, negation, plus, readOf } from "../model/builders.ts";
import { isResettable } from "../model/connections.ts";
import type { Message, Network, Variable } from "../model/model.ts";
import { hasExtraRoom } from "../model/network-room.ts";

/** Without a `total`: the number of duplicates that can wait in a network, and that are made however full it is. */
const fewDuplicates = 2;

export function withRoomForDuplicates(
  networks: readonly Network[],
  { messages, total }: { readonly messages: readonly Message[]; readonly total?: number },
): readonly Network[] {
  const duplicated = networks.filter((one) => isResettable(one) && messages.some(({ network }) => network === one.id));
  if (total === 0 || duplicated.length === 0) return networks;
  // Without a `total`, the replies to earlier duplicates may already fill the declared capacity.
  const extraCapacities = total ?? 1 + fewDuplicates * duplicated.length;
  return networks.map((network): Network => {
    const grows = isResettable(network) && network.overflow === "error";
    const roomy = grows ? { ...network, extraCapacities } : network;
    if (!duplicated.includes(network)) return roomy;
    // A network that grows can simply get a further slot for each of `total` duplicates. Marks would only add states.
    if (grows && total !== undefined) return { ...roomy, maxDuplicates: total };
    return { ...roomy, maxDuplicates: total ?? fewDuplicates, needsMarks: true };
  });
}

/** For duplication without a `total`: up to how many duplicates a counter has to count, if the networks need one. */
export const countedDuplicates = (networks: readonly Network[]): number | undefined =>
  networks.some(hasExtraRoom) ? fewDuplicates : undefined;

/** The parts of the duplication action that use that counter. */
export function countingFirstDuplicates(counter: Variable, span: Span): Pick<ActionDraft, "body" | "waitsForRoom"> {
  const count = readOf(counter, undefined, span);
  const condition = comparison("<", count, literalOf(fewDuplicates, span), span);
  const then = [assignment(counter, undefined, plus(count, literalOf(1, span), span), span)];
  return { body: [{ kind: "if", condition, then, otherwise: [], span }], waitsForRoom: negation(condition, span) };
}
