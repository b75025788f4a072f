/** Generates `fault disconnect`, and gives its reference semantics following docs/language. */
import type { Label, Step } from "./actions.ts";
import { hasConnections, send } from "./networks.ts";
import { type Env, envIn, includes, type Notes, type State } from "./state.ts";
import { allMembers, type Fault, type GenContext, type Kind, type World } from "./world.ts";

function areConnected({ messages, networks }: World, one: Kind, other: Kind): boolean {
  if (one === other && one.sort.members.length === 1) return false;
  return messages.some(
    ({ from, to, network }) =>
      hasConnections(networks[network]!) &&
      ((from.includes(one) && to.includes(other)) || (from.includes(other) && to.includes(one))),
  );
}

export const isAnyConnected = (world: World, kinds: readonly Kind[]): boolean =>
  kinds.some((one) => kinds.some((other) => areConnected(world, one, other)));

/** Chooses the process types that have `on disconnect`. */
export function declareNotice({ dice, world }: GenContext): void {
  const peersOf = (kinds: readonly Kind[]) =>
    world.kinds.filter((one) => kinds.some((other) => areConnected(world, one, other)));
  const to = dice.some(peersOf(world.kinds), 75);
  if (to.length === 0) return;
  const fifo = world.networks.findIndex((network) => hasConnections(network) && network.discipline === "fifo");
  const network = fifo >= 0 ? fifo : world.networks.findIndex(hasConnections);
  world.notice = { name: "disconnect", fields: {}, from: peersOf(to), to, network };
}

/** The steps that reset a connection. `state` has already used the fault's budget. */
export function resetSteps(world: World, { of }: Fault, state: State, notes: Notes): readonly Step[] {
  const kindOf = (member: string) => of.find(({ sort }) => sort.members.includes(member))!;
  const honest = allMembers(of).filter((member) => !includes(state.at["!byzantine"] ?? [], member));
  return honest.flatMap((one, at) =>
    honest
      .slice(at + 1)
      .filter((other) => areConnected(world, kindOf(one), kindOf(other)))
      .flatMap((other) => reset(world, state, notes, [one, other])),
  );
}

function reset(world: World, { at, networks }: State, notes: Notes, ends: readonly string[]): readonly Step[] {
  const label: Label = { name: "disconnect", kind: "disconnect", values: {} };
  const emptied = networks.map((inFlight, number) =>
    hasConnections(world.networks[number]!)
      ? inFlight.filter(({ from, to }) => from === to || !ends.includes(from) || !ends.includes(to))
      : inFlight,
  );
  const { notice } = world;
  let outcome: Env = envIn({ at, networks: emptied }, notes, undefined, { at, networks });
  for (const [position, to] of ends.entries()) {
    if (!notice || !allMembers(notice.to).includes(to)) continue;
    const count = ({ state }: Env) => state.networks[notice.network]!.length;
    const [sent] = send(world, { ...outcome, self: ends[1 - position] }, notice, [to], {});
    if (sent?.flow === "cut" || sent?.flow === "failed") return [{ label, kind: sent.flow }];
    // A notice is never dropped.
    if (!sent || count(sent) === count(outcome)) return [];
    outcome = sent;
  }
  return [{ label, kind: "to", to: outcome.state }];
}
