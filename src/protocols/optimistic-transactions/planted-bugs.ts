/**
 * Planted bugs for optimistic transactions, organized by the rules of Kung and Robinson. A `link` points to a real
 * implementation that had the bug.
 */

export const plantedBugs = {
  "pages are written before the decision": {
    rule: "§2: writes go to local copies until the write phase",
    edits: [
      [
        "store.ts",
        "turn.update(promises);",
        "turn.update(promises); for (const page in writes) write(turn, page, writes[page]!);",
      ],
    ],
    shows: "s1.pages {p1: Some(1)} {p1: None}",
  },
  "a transaction that fails validation is dropped": {
    rule: "§3: the transaction is restarted",
    edits: [["coordinator.ts", "[...queue.slice(1), queue[0]!]", "queue.slice(1)"]],
    shows: "will not retry the transaction",
  },
  "a transaction that finished before the reads is treated as a conflict": {
    rule: "§3.1, condition 1",
    edits: [["store.ts", "version === (pages[page] ?? blank).version", "!pages[page]"]],
    shows: "has a transaction that has not committed",
    isUndecided: true,
  },
  "only the write set is validated, which allows write skew": {
    rule: "§3.1, condition 2",
    edits: [["store.ts", "version === (", "!(page in part.writes) || version === ("]],
    shows: "s2→c1 Vote{attempt: 1, valid: True} s2→c1 Vote{attempt: 1, valid: False}",
    search: 1,
  },
  "validation ignores active transactions that will write the read set": {
    rule: "§3.1, condition 3",
    edits: [["store.ts", "overwrites(other, part) || ", ""]],
    shows: "s2.validated {c1: 1, c2: 1} {c1: 0, c2: 1}",
    search: 1,
  },
  "stores can order two transactions differently": {
    rule: "§3.2: a single global order",
    edits: [["store.ts", " || overwrites(part, other)", ""]],
    shows: "s2.validated {c1: 1, c2: 1} {c1: 1, c2: 0}",
    search: 1,
  },
  "a store loses its active transactions in a crash": {
    rule: "§5",
    edits: [["store.ts", "turn.store(promises)", "turn.store({ validated: promises.validated })"]],
    shows: "s1.active on disk",
  },
  "a single store's vote is enough to commit": {
    edits: [["coordinator.ts", "if (turn.state.awaited.length === 0) commit", "commit"]],
    shows: "c1.committed {s1: 1, s2: 1} {s1: 0, s2: 0}",
    search: 1,
  },
  "a late decision is applied to the next attempt": {
    edits: [["store.ts", " || attempt !== turn.state.validated[from]", ""]],
    shows: "s1.active {c1: None}",
    search: 2,
  },
  "a read of an absent key is not validated": {
    link: "https://github.com/ydb-platform/ydb/pull/30360",
    edits: [["store.ts", "version === (", "version === 0 || version === ("]],
    shows: "s2→c1 Vote{attempt: 1, valid: True} s2→c1 Vote{attempt: 1, valid: False}",
    search: 1,
  },
  "the version is reset after a deletion": {
    link: "https://github.com/scalar-labs/scalardb/issues/66",
    edits: [["transaction.ts", "copies[page]!.version + 1", "changes[key] !== null ? copies[page]!.version + 1 : 0"]],
    shows: "s1.pages {p1: Some(0)} {p1: Some(1)}",
  },
  "aborted transactions cause others to abort": {
    link: "https://github.com/CorfuDB/CorfuDB/issues/111",
    edits: [["store.ts", "if (!part ||", "if (!part || !commit ||"]],
    shows: "has a transaction that has not committed",
    isUndecided: true,
  },
  "`>` accepts an equal value": {
    edits: [["conditions.ts", '">": order === "Above"', '">": order === "Above" || order === "Same"']],
    shows: "c2.comparison Some({operator: Greater, order: Same})",
    search: "conditions",
  },
  "numbers are compared as text": {
    edits: [["conditions.ts", "value < (operand as typeof value)", "String(value) < String(operand)"]],
    shows: "reports that the conditions are",
    search: "conditions",
  },
} as const;
