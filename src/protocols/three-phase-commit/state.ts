/**
 * The state of a site. Skeen's local states q, w, p, a and c are the phases Initial, Waiting, Prepared, Aborted and
 * Committed.
 */
import type { NodeContext } from "lockstep";
import type { Site } from "./model.ts";

export type Name = Site["name"];
export type Phase = Site["state"]["phase"];
export type Self = NodeContext<Site>;
export type Balances = { readonly [account: string]: number };

/** The transaction record on disk. */
export interface Stable {
  readonly phase: Phase;
  /** The leader that it follows: the first site, or the latest backup that it has heard from. */
  readonly coordinator: Name;
  /** Whether it has crashed. The other sites may have continued without it, so its phase can no longer be relied on. */
  readonly recovering: boolean;
  /** The writes that a commit makes visible, persisted with the yes vote. Not compared with the model. */
  readonly redo: Balances;
  /** Whether this site made the decision and must announce it. Not compared with the model. */
  readonly announces: boolean;
}

export interface State extends Stable {
  /** The sites believed to be up, in rank order. */
  readonly operational: readonly Name[];
  /** The sites that have responded to its latest request. */
  readonly answers: readonly Name[];
  /** The transaction's writes at this site before the vote. Not compared with the model. */
  readonly workspace: Balances;
}

export const isDecided = ({ phase }: Pick<State, "phase">): boolean => phase === "Committed" || phase === "Aborted";

export const leads = ({ coordinator, recovering }: State, me: Self): boolean => coordinator === me.name && !recovering;

/** The coordinator has rank 0, and backups take over in rank order. */
export const rankOf = (site: Name, me: Self): number => me.nodes.Site.indexOf(site);
