/** Mistakes to plant in optimistic transactions, by the rules of Kung and Robinson. With a link, an implementation had it. */

export const mistakes = {
  "pages are written before the decision": {
    rule: "§2: writes go to local copies until the write phase",
    edits: [
      [
        "store.ts",
        "turn.update(promises);",
        "turn.update({ ...promises, pages: { ...turn.state.pages, ...writes } });",
      ],
    ],
    shows: "s1.pages {p1: Some(1)} {p1: None}",
  },
  "what is not valid is given up": {
    rule: "§3: it starts again",
    edits: [["coordinator.ts", "[...queue.slice(1), queue[0]!]", "queue.slice(1)"]],
    shows: "will not try again",
  },
  "a transaction that has finished before the reads is taken for a conflict": {
    rule: "§3.1, condition 1",
    edits: [["store.ts", "version === (pages[page] ?? blank).version", "!pages[page]"]],
    shows: "has a transaction that has not committed",
    isUndecided: true,
  },
  "only what is written is validated: write skew": {
    rule: "§3.1, condition 2",
    edits: [["store.ts", "version === (", "!(page in part.writes) || version === ("]],
    shows: "s2→c1 Vote[1, True] s2→c1 Vote[1, False]",
    search: 1,
  },
  "who is about to write what was read is overlooked": {
    rule: "§3.1, condition 3",
    edits: [["store.ts", "overwrites(other, part) || ", ""]],
    shows: "s2.validated {c1: 1, c2: 1} {c1: 0, c2: 1}",
    search: 1,
  },
  "stores may put two transactions in different orders": {
    rule: "§3.2: one order for all",
    edits: [["store.ts", " || overwrites(part, other)", ""]],
    shows: "s2.validated {c1: 1, c2: 1} {c1: 1, c2: 0}",
    search: 1,
  },
  "a store forgets in a crash who is active": {
    rule: "§5",
    edits: [["store.ts", "turn.store(promises)", "turn.store({ validated: promises.validated })"]],
    shows: "s1.active on disk",
  },
  "one store's vote is enough": {
    edits: [["coordinator.ts", "if (turn.state.awaited.length === 0) commit", "commit"]],
    shows: "c1.committed {s1: 1, s2: 1} {s1: 0, s2: 0}",
    search: 1,
  },
  "a late decision is taken for that of the next attempt": {
    edits: [["store.ts", " || attempt !== turn.state.validated[from]", ""]],
    shows: "s1.active {c1: None}",
    search: 2,
  },
  "that something is not there is not validated": {
    link: "https://github.com/ydb-platform/ydb/pull/30360",
    edits: [["store.ts", "version === (", "version === 0 || version === ("]],
    shows: "s2→c1 Vote[1, True] s2→c1 Vote[1, False]",
    search: 1,
  },
  "versions begin anew after a deletion": {
    link: "https://github.com/scalar-labs/scalardb/issues/66",
    edits: [["transaction.ts", "copies[page]!.version + 1", "entries.size > 0 ? copies[page]!.version + 1 : 0"]],
    shows: "s1.pages {p1: Some(0)} {p1: Some(1)}",
  },
  "transactions that have aborted make others abort": {
    link: "https://github.com/CorfuDB/CorfuDB/issues/111",
    edits: [["store.ts", "if (!part ||", "if (!part || !commit ||"]],
    shows: "has a transaction that has not committed",
    isUndecided: true,
  },
} as const;
