/** The four balancing policies. Each chooses among the backends that may take a request. */
import { type GatewayTurn, type Request, requestsAt, type Upstream } from "./state.ts";

type Policy = (turn: GatewayTurn, candidates: readonly Upstream[], request: Request) => Upstream;

/** Returns the first of the items with the highest score. */
const best = <Item>(items: readonly Item[], score: (item: Item) => number): Item =>
  items.reduce((leader, item) => (score(item) > score(leader) ? item : leader));

/** Chooses the first candidate at or after the cursor. */
const roundRobin: Policy = ({ state: { upstreams, cursor }, update }, candidates) => {
  const chosen = best(candidates, (one) => (cursor - 1 - upstreams.indexOf(one) + upstreams.length) % upstreams.length);
  update({ cursor: (upstreams.indexOf(chosen) + 1) % upstreams.length });
  return chosen;
};

/** Ties are broken by round robin, so that a light load is spread too. */
const leastConnections: Policy = (turn, candidates, request) => {
  const loadOf = ({ name }: Upstream) => requestsAt(turn.state, name).length;
  const least = Math.min(...candidates.map(loadOf));
  return roundRobin(
    turn,
    candidates.filter((one) => loadOf(one) === least),
    request,
  );
};

/**
 * Smooth weighted round robin: every candidate gains its weight, and the one with the most credit pays the total. The
 * n-th backend has the weight n.
 */
const weighted: Policy = ({ state: { upstreams }, update }, candidates) => {
  const gainOf = (one: Upstream) => (candidates.includes(one) ? upstreams.indexOf(one) + 1 : 0);
  const total = candidates.reduce((sum, one) => sum + gainOf(one), 0);
  const chosen = best(candidates, (one) => one.credit + gainOf(one));
  update({
    upstreams: upstreams.map((one) => ({ ...one, credit: one.credit + gainOf(one) - (one === chosen ? total : 0) })),
  });
  return chosen;
};

/** Rendezvous hashing: a session moves only when its backend leaves the candidates, or one that ranks higher joins. */
const hashing: Policy = (_turn, candidates, { session }) => best(candidates, ({ name }) => hash(`${name} ${session}`));

/** FNV-1a, with a final mix because the texts differ in few bits. */
export function hash(text: string): number {
  let value = 0x811c9dc5;
  for (const character of text) value = Math.imul(value ^ character.codePointAt(0)!, 0x01000193);
  return Math.imul(value ^ (value >>> 16), 0x85ebca6b) >>> 0;
}

const policies: { readonly [name: string]: Policy } = {
  RoundRobin: roundRobin,
  LeastConnections: leastConnections,
  Weighted: weighted,
  Hashing: hashing,
};

/** Chooses one of the `eligible` backends. A retry goes to another one than the last, if there is any. */
export function chooseBackend(turn: GatewayTurn, eligible: readonly Upstream[], request: Request): Upstream {
  const others = eligible.filter(({ name }) => name !== request.failedAt);
  return policies[turn.me.parameters.Policy]!(turn, others.length > 0 ? others : eligible, request);
}
