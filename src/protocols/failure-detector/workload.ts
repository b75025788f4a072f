/** A client that waits until every responsive node suspects exactly the unresponsive nodes. */
import type { Ask, Client } from "lockstep";
import type { View } from "./monitor.ts";

type Suspects = View["suspects"];

const maxRounds = 30;

function* watch(to: string, known?: Suspects): Generator<Ask, Suspects | undefined, View & { readonly from: string }> {
  const request = { type: "watch", ...(known && { known }) };
  let view = yield { to, request, within: 1000 };
  while (view && view.from !== to) view = yield { within: 1000 };
  return view?.suspects;
}

export function* workload(_operation: unknown, { nodes }: Client) {
  // All clients start at the same node, so that it has several watchers at once.
  yield* watch(nodes.Node![0]!, []);
  for (let round = 0; round < maxRounds; round++) {
    const views = new Map<string, Suspects | undefined>();
    for (const name of nodes.Node!) views.set(name, yield* watch(name));
    const silent = nodes.Node!.filter((name) => !views.get(name));
    const differing = [...views].find(([, suspects]) => suspects && `${suspects}` !== `${silent}`);
    if (!differing) return `suspects: ${silent.join(", ") || "none"}`;
    yield* watch(...differing);
  }
  return undefined;
}
