/** Planted bugs for leases. Section numbers refer to Gray and Cheriton unless noted. */

export const plantedBugs = {
  "the term starts when the grant arrives": {
    rule: "§3.1: the message delay is subtracted from the term",
    edits: [
      ["client.ts", "pending }, update, send, later }", "pending }, me, update, send, later }"],
      ["client.ts", "if (lease) later(", "later({ type: pending, after: termOf(me) });\nif (lease) later("],
    ],
    shows: "restarts keeps running",
    search: 1,
  },
  "there is no allowance for clock drift": {
    rule: "§3.1, §5",
    edits: [["terms.ts", " - parameters.Margin", ""]],
    shows: "are not in the same ratio as in the model",
    by: "both",
  },
  "the lock is granted while another lease is active": {
    rule: "§2: the service waits until the holder releases the lock or the term ends",
    edits: [["service.ts", "holder.client !== from ||", "holder.client === from &&"]],
    shows: "service.holder",
    search: 3,
  },
  "the service forgets a lease in a crash": {
    rule: "§2: the service honours leases granted before a crash",
    edits: [["service.ts", "holder: null, token: 0, ...disk", "token: 0, ...disk, holder: null"]],
    shows: "service.holder on disk",
  },
  "a lease granted before a crash never expires": {
    rule: "§5: a failure delays other clients by at most one term",
    edits: [["service.ts", "if (turn.state.holder) extend(turn);", ""]],
    shows: "timer service.lease",
    search: 2,
  },
  "a renewal is granted without extending the lease": {
    rule: "Burrows, §2.8",
    edits: [
      [
        "service.ts",
        "token)) grant(turn, request)",
        'token)) turn.send({ type: "Grant", to: turn.state.holder.client, request, token })',
      ],
    ],
    shows: "timer service.lease",
    search: 2,
  },
  "storage does not check tokens": {
    rule: "Burrows, §2.4",
    edits: [["storage.ts", "token < before.highest", "false"]],
    shows: "storage.highest",
    search: 4,
  },
  "a grant is accepted although its lease may have expired": {
    link: "https://github.com/etcd-io/etcd/issues/11456",
    edits: [["client.ts", " || request !== asked", ""]],
    shows: "c1.token",
    search: 2,
  },
  "a delayed release ends the next holder's lease": {
    link: "https://github.com/boxlite-ai/boxlite/pull/1168",
    edits: [["service.ts", "if (isCurrent(turn, token)) free", "if (turn.state.holder) free"]],
    shows: "service.holder",
    search: 4,
  },
  "the lease is not renewed while the application is working": {
    link: "https://github.com/Azure-Samples/cosmos-db-design-patterns/pull/91",
    edits: [["client.ts", "if (turn.state.owner) ask", "if (turn.state.owner && !turn.state.lease) ask"]],
    shows: "expected [Renew",
  },
} as const;
