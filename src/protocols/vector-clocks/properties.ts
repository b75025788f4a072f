/** The theorems of the two papers, as global properties over all sites. */
import type { State } from "./site.ts";

type States = ReadonlyMap<string, State>;

export function properties() {
  /** The causal past of each event, by site and event number, computed by following messages back. */
  const pasts = new Map<string, ReadonlySet<string>[]>();
  const contents = new Map<string, unknown>();
  return {
    /**
     * Mattern: a timestamp counts exactly the events in its causal past, so timestamps are ordered like their events.
     */
    TimesAreExact(states: States) {
      for (const [name, { journal }] of states) {
        const own = pasts.get(name) ?? [];
        pasts.set(name, own);
        for (const { clock, cause } of journal.slice(own.length)) {
          const sent = cause ? pasts.get(cause[0])?.[cause[1] - 1] : [];
          // The sender crashed in that step, so its journal is not visible until it restarts.
          if (!sent) break;
          const past = new Set([...(own.at(-1) ?? []), ...sent, `${name} ${own.length + 1}`]);
          own.push(past);
          for (const [site, count = 0] of Object.entries(clock))
            if ((count > 0 && !past.has(`${site} ${count}`)) || past.has(`${site} ${count + 1}`))
              return `the timestamp of event ${own.length} of ${name} has ${count} for ${site}, which does not match its causal past`;
        }
      }
      return undefined;
    },

    /** Parker: copies with different contents never have the same version. */
    OneContentPerVersion(states: States) {
      for (const [name, { file, rival }] of states)
        for (const { version, content } of rival ? [file, rival] : [file]) {
          const text = JSON.stringify(version);
          if (!contents.has(text)) contents.set(text, content);
          if (contents.get(text) !== content) return `${name} has different content for version ${text}`;
        }
      return undefined;
    },
  };
}

/** The goal: all copies are the same, or every site has detected a conflict. */
export function missing(states: States): string | undefined {
  const versions = new Set([...states.values()].map(({ file }) => JSON.stringify(file.version)));
  const [unaware] = [...states].find(([, { rival }]) => !rival) ?? [];
  return versions.size > 1 && unaware ? `the copies differ, but ${unaware} has not detected a conflict` : undefined;
}
