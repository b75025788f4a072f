/** Mistakes that people make with leases. Sections are those of Gray and Cheriton, unless somebody else is named. */

export const mistakes = {
  "the term counts from the grant": {
    rule: "§3.1: the time under way is taken off",
    edits: [
      ["client.ts", "pending }, update, send, later }", "pending }, me, update, send, later }"],
      ["client.ts", "if (lease) later(", "later({ type: pending, after: termOf(me) });\nif (lease) later("],
    ],
    shows: "starts anew",
    search: 1,
  },
  "there is no allowance for clocks": {
    rule: "§3.1, §5",
    edits: [["terms.ts", " - parameters.Margin", ""]],
    shows: "are not to each other as in the model",
    by: "both",
  },
  "the lock is lent while a lease runs": {
    rule: "§2: the service waits for the holder, or for the end of the term",
    edits: [["service.ts", "holder.client !== from ||", "holder.client === from &&"]],
    shows: "service.holder",
    search: 3,
  },
  "the service forgets a lease in a crash": {
    rule: "§2: it honours what it has granted before",
    edits: [["service.ts", "holder: null, token: 0, ...disk", "token: 0, ...disk, holder: null"]],
    shows: "service.holder on disk",
  },
  "a lease from before a crash never ends": {
    rule: "§5: a failure delays the others for one term",
    edits: [["service.ts", "if (turn.state.holder) extend(turn);", ""]],
    shows: "service.lease, a timer",
    search: 2,
  },
  "a renewal is granted, and the lease not extended": {
    rule: "Burrows, §2.8",
    edits: [
      [
        "service.ts",
        "token)) grant(turn, request)",
        'token)) turn.send({ type: "Grant", to: turn.state.holder.client, request, token })',
      ],
    ],
    shows: "service.lease, a timer",
    search: 2,
  },
  "storage does not check tokens": {
    rule: "Burrows, §2.4",
    edits: [["storage.ts", "token < before.highest", "false"]],
    shows: "storage.highest",
    search: 4,
  },
  "a grant counts although its lease may be over": {
    link: "https://github.com/etcd-io/etcd/issues/11456",
    edits: [["client.ts", " || request !== asked", ""]],
    shows: "c1.token",
    search: 2,
  },
  "a late release ends the next lease": {
    link: "https://github.com/boxlite-ai/boxlite/pull/1168",
    edits: [["service.ts", "if (isCurrent(turn, token)) free", "if (turn.state.holder) free"]],
    shows: "service.holder",
    search: 4,
  },
  "the lease is not renewed while the work goes on": {
    link: "https://github.com/Azure-Samples/cosmos-db-design-patterns/pull/91",
    edits: [["client.ts", "if (turn.state.owner) ask", "if (turn.state.owner && !turn.state.lease) ask"]],
    shows: "and not [Renew",
  },
} as const;
