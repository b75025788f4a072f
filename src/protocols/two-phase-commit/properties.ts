/** Global safety properties, named as in the theory of transactions (`spec/transactions.spec`). */

/** The coordinator has a `decision`, and a manager has a `vote`. */
interface Outcome {
  readonly decision?: string;
  readonly vote?: string;
}
type States = ReadonlyMap<string, Outcome>;

const outcomeOf = ({ decision, vote }: Outcome): string => decision ?? vote ?? "nothing";
const isFinal = (outcome: string): boolean => outcome === "Committed" || outcome === "Aborted";

export const properties = () => {
  /** The final outcome of each node that has decided. It is kept across crashes. */
  const decided = new Map<string, string>();

  return {
    /** A node never changes its final outcome. */
    Durability(states: States) {
      for (const [name, state] of states) {
        const [was, is] = [decided.get(name), outcomeOf(state)];
        if (was !== undefined && is !== was) return `${name} was ${was} but is now ${is}`;
        if (isFinal(is)) decided.set(name, is);
      }
      return undefined;
    },

    /** No node commits if another aborts. */
    Atomicity() {
      const [[name, outcome] = [], ...others] = decided;
      const other = others.find(([, theirs]) => theirs !== outcome);
      return other && `${name} is ${outcome} but ${other[0]} is ${other[1]}`;
    },

    /** No node commits until every manager is prepared. */
    Consent(states: States) {
      const [committed] = [...decided].find(([, outcome]) => outcome === "Committed") ?? [];
      const [working] = [...states].find(([, { vote }]) => vote === "Working") ?? [];
      return committed && working && `${committed} is committed but ${working} is not prepared`;
    },
  };
};

/** The goal once faults have stopped: every node has reached the same final outcome. Returns what is still missing. */
export function missing(states: States): string | undefined {
  const [open] = [...states].filter(([, state]) => !isFinal(outcomeOf(state)));
  if (open) return `${open[0]} is still ${outcomeOf(open[1])}`;
  const { Durability, Atomicity } = properties();
  return Durability(states) ?? Atomicity();
}
