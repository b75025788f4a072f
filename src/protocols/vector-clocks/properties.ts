/** The theorems of the two papers, of all sites together. */
import type { State } from "./site.ts";

type States = ReadonlyMap<string, State>;

export function properties() {
  /** By site and event: the events that have led to it, found by following messages back. */
  const pasts = new Map<string, ReadonlySet<string>[]>();
  const contents = new Map<string, unknown>();
  return {
    /** Mattern: a time counts exactly the events that have happened before, so times are ordered as events are. */
    TimesAreExact(states: States) {
      for (const [name, { journal }] of states) {
        const own = pasts.get(name) ?? [];
        pasts.set(name, own);
        for (const { clock, cause } of journal.slice(own.length)) {
          const sent = cause ? pasts.get(cause[0])?.[cause[1] - 1] : [];
          // The sender has crashed in that step: its journal can be seen when it is back.
          if (!sent) break;
          const past = new Set([...(own.at(-1) ?? []), ...sent, `${name} ${own.length + 1}`]);
          own.push(past);
          for (const [site, count = 0] of Object.entries(clock))
            if ((count > 0 && !past.has(`${site} ${count}`)) || past.has(`${site} ${count + 1}`))
              return `event ${own.length} of ${name} does not follow ${count} events of ${site}`;
        }
      }
      return undefined;
    },

    /** Parker: copies that differ never pass for the same. */
    OneContentPerVersion(states: States) {
      for (const [name, { file, rival }] of states)
        for (const { version, content } of rival ? [file, rival] : [file]) {
          const text = JSON.stringify(version);
          if (!contents.has(text)) contents.set(text, content);
          if (contents.get(text) !== content) return `${name} has another content for version ${text}`;
        }
      return undefined;
    },
  };
}

/** Copies are the same, or every site knows of a conflict. */
export function missing(states: States): string | undefined {
  const versions = new Set([...states.values()].map(({ file }) => JSON.stringify(file.version)));
  const [unaware] = [...states].find(([, { rival }]) => !rival) ?? [];
  return versions.size > 1 && unaware ? `copies differ, and ${unaware} knows of no conflict` : undefined;
}
