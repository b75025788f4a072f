/**
 * The client workload. Each client writes to its own account at each site, asks the coordinator to start the commit,
 * and queries the sites for the outcome. It throws if the responses are not consistent with one atomic transaction.
 */
import type { Ask, Workload } from "lockstep";
import { type Balances, isDecided, type Phase } from "./state.ts";

export type Request =
  | { readonly type: "write"; readonly account: string; readonly balance: number }
  | { readonly type: "outcome" };

export type Answer = { readonly to: string } & (
  | { readonly type: "written" | "refused" }
  | { readonly type: "outcome"; readonly phase: Phase; readonly balances: Balances }
);

/** The maximum number of times that it asks each site for the outcome. */
const maxTries = 300;

export const workload: Workload = function* (_transaction, { name: account, nodes: { Site: sites = [] }, random }) {
  const [coordinator, ...others] = sites;
  const balance = random() < 0.05 ? -1 : Math.floor(random() * 10);
  const write = { type: "write", account, balance };
  const written = new Set<string>();
  const outcomes = new Map<string, Phase>();

  /** Sends a request and checks the response, which may be a late one from a site that was asked earlier. */
  function* ask(
    to: string,
    request: { readonly type: string },
  ): Generator<Ask, void, (Answer & { from: string }) | undefined> {
    const answer = yield { to, request, within: 100 };
    if (answer?.type === "written") written.add(answer.from);
    if (answer?.type !== "outcome" || !isDecided(answer)) return;
    const { from, phase, balances } = answer;
    for (const [site, other] of outcomes)
      if (other !== phase) throw new Error(`${site} reports ${other}, but ${from} reports ${phase}`);
    if (written.has(from) && balances[account] !== (phase === "Committed" ? balance : undefined))
      throw new Error(`${from} is ${phase} and has the balance ${balances[account]}, but ${balance} was written`);
    outcomes.set(from, phase);
  }

  // Another client may already have started the commit, in which case these writes are not part of the transaction.
  for (const site of others) for (let tries = 0; tries < 3 && !written.has(site); tries++) yield* ask(site, write);
  for (let tries = 0; tries < maxTries && outcomes.size === 0; tries++) {
    yield* ask(coordinator!, { type: "begin" });
    for (const site of sites) yield* ask(site, { type: "outcome" });
  }
  for (const site of sites) yield* ask(site, { type: "outcome" });
  return [...outcomes.values()][0];
};
