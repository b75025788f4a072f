/**
 * A store. It serves copies of its pages without tracking the readers, validates transactions on those pages, and
 * executes their write phases. A successful validation remains binding until the decision arrives, even across a crash.
 */
import { type Process, rules, type Turn } from "lockstep";
import { fitsInMessage } from "./limits.ts";
import type { Names, Part, ToCoordinator, ToStore } from "./messages.ts";
import type { Store } from "./model.ts";
import type { Write } from "./pages.ts";
import { blank, type PageFields, recoverPages, type StoredPage, written } from "./stored-page.ts";

/** Both fields are indexed by coordinator. */
interface Promises {
  /** The coordinator's last attempt that passed validation here. */
  readonly validated: { readonly [coordinator: string]: number };
  /** §5: that attempt, until its write phase ends. */
  readonly active: { readonly [coordinator: string]: Part };
}

export interface StoreState extends Promises {
  readonly pages: { readonly [page: string]: StoredPage };
}

interface Own {
  readonly state: StoreState;
  readonly disk: Promises & PageFields;
  readonly inputs: ToStore | { readonly type: "inquiry"; readonly coordinator: string };
  readonly sends: ToCoordinator & { readonly to: string };
}

export const store: Process<Names<Store>, Own> = {
  recover: ({ validated, active = {}, ...pages }, { nodes, parameters }) => ({
    pages: recoverPages(pages, parameters.Pages),
    validated: validated ?? Object.fromEntries(nodes.Coordinator.map((name) => [name, 0])),
    active,
  }),

  step: rules<Names<Store>, Own>({
    /** §2: reads never block. */
    Read({ state, me, send }, { from, attempt, page, keys }) {
      const { version, values } = state.pages[page] ?? blank;
      const entries = keys.map((key) => [key, values.get(key, null)] as const);
      send({ type: "Copy", to: from, attempt, page, version, entries: fitsInMessage(entries, me) ? entries : null });
    },

    Validate(turn, { from, attempt, copies, writes }) {
      const { validated, active } = turn.state;
      // This attempt has already been voted on or is over. Validating it again would needlessly block other
      // transactions.
      if (attempt <= validated[from]!) return;
      const part = { copies, writes };
      // A coordinator records only one commit per store, so its previous attempt must be resolved first.
      if (from in active || !isValid(part, turn.state))
        return turn.send({ type: "Vote", to: from, attempt, valid: false });
      const promises = { validated: { ...validated, [from]: attempt }, active: { ...active, [from]: part } };
      turn.update(promises);
      turn.store(promises);
      vote(turn, from);
    },

    /** §2, the write phase. */
    Decision(turn, { from, attempt, commit }) {
      const { [from]: part, ...active } = turn.state.active;
      if (!part || attempt !== turn.state.validated[from]) return;
      turn.keep({ active });
      if (commit) for (const [name, change] of Object.entries(part.writes)) write(turn, name, change);
    },

    inquiry: (turn, { coordinator }) => vote(turn, coordinator),

    restart(turn) {
      for (const coordinator of turn.me.nodes.Coordinator) vote(turn, coordinator);
    },
  }),
};

/** A checkpoint replaces the log once that is longer than the page, which keeps the cost per change constant. */
function write(turn: Turn<Names<Store>, Own>, name: string, change: Write): void {
  const page = written(turn.state.pages[name] ?? blank, change);
  const isDue = page.logged > page.values.size;
  turn.update({ pages: { ...turn.state.pages, [name]: isDue ? { ...page, logged: 0 } : page } });
  if (isDue)
    turn.store({ [name]: { version: page.version, entries: [...page.values] }, [`log-${name}`]: [] } as object);
  else turn.append({ [`log-${name}`]: [change] } as object);
}

/**
 * Validation (§3.1). Conditions 1 and 2: each finished transaction either finished before the reads or wrote other
 * pages. Condition 3: no active transaction writes a page that was read. Condition 3 is checked in both directions,
 * because another store may order the two transactions the other way.
 */
function isValid(part: Part, { pages, active }: StoreState): boolean {
  const isCurrent = Object.entries(part.copies).every(([page, version]) => version === (pages[page] ?? blank).version);
  return isCurrent && !Object.values(active).some((other) => overwrites(other, part) || overwrites(part, other));
}

const overwrites = (writer: Part, reader: Part): boolean =>
  Object.keys(writer.writes).some((page) => page in reader.copies);

/** Sends the vote, and repeats it while in doubt. The coordinator answers a late vote with the decision. */
function vote({ state, send, later }: Turn<Names<Store>, Own>, coordinator: string): void {
  if (!(coordinator in state.active)) return;
  send({ type: "Vote", to: coordinator, attempt: state.validated[coordinator]!, valid: true });
  later({ type: "inquiry", coordinator, after: "resend" });
}
