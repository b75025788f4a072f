/** Planted bugs for the registry, by the rule that they break. Raft's are in its own folder. */
export const plantedBugs = {
  "a heartbeat does not renew a lease": {
    rule: "leases",
    edits: [["leases.ts", "silent.filter((other) => other !== agent)", "silent.slice()"]],
    shows: "the code takes a step that its input does not ask for",
  },
  "one sweep ends a lease": {
    rule: "leases",
    edits: [["leases.ts", "if (silent.includes(agent)) proposeUpdate", "proposeUpdate"]],
    shows: "s1 ends the lease of",
    by: "simulation",
  },
  "the leader sweeps only once": {
    rule: "leases",
    edits: [["leases.ts", 'live });\n    turn.later({ type: "sweep", after: "lease" });', "live });"]],
    shows: "does not start the timer `sweep`",
  },
  "a member is changed again before the first change is applied": {
    rule: "leases",
    edits: [["leases.ts", 'command?.type === "update" && command.agent === agent', 'command?.type === "read"']],
    shows: "the code takes a step that the model does not allow",
    search: "registrations",
  },
  "a late heartbeat counts as a current one": {
    rule: "leases",
    edits: [["leases.ts", " || generation < known.generation", ""]],
    shows: "the code takes a step that the model does not allow",
    search: "registrations",
  },
  "a deposed leader keeps its record of silent members": {
    rule: "leases",
    edits: [["server.ts", "turn.update({ silent: [] })", "turn.update({})"]],
    shows: "s1.silent",
    search: "new-leader",
  },
  "a new leader waits for a client before it commits earlier entries": {
    rule: "leases",
    edits: [["leases.ts", "if (state.commitIndex < lastIndexOf(state)) propose(turn, {});", ""]],
    shows: "has uncommitted entries but appends none of its own term",
    search: "new-leader",
  },
  "an agent forgets its generation in a crash": {
    rule: "leases",
    edits: [["agent.ts", "turn.keep(", "turn.update("]],
    shows: "a1.generation on disk",
  },
  "a right is checked when the request arrives, and not when it is applied": {
    rule: "access control",
    edits: [
      ["requests.ts", "submitted + 1 }", 'submitted + 1, mayWrite: turn.state.store.values.has("writer/u1") }'],
      [
        "requests.ts",
        "applyChange(store, ",
        'applyChange(turn.state.mayWrite && command.type === "put" ? { ...store, values: store.values.set("writer/u1", true) } : store, ',
      ],
    ],
    shows: "the code takes a step that the model does not allow",
    search: "rights",
  },
  "a writer may change rights": {
    rule: "access control",
    edits: [["machine.ts", 'type === "put" || type === "cas"', "type"]],
    shows: "the code takes a step that the model does not allow",
    search: "rights",
  },
  "a retried request is executed again": {
    rule: "audit",
    edits: [["machine.ts", "sequence <= (sessions", "sequence < (sessions"]],
    shows: "the code takes a step that the model does not allow",
    search: "settings",
  },
  "a swap ignores the expected value": {
    rule: "configuration",
    edits: [["machine.ts", '? "Conflict" : "Done"', '? "Done" : "Done"']],
    shows: "the code takes a step that the model does not allow",
    search: "settings",
  },
  "a watcher behind a compaction gets only the remaining events": {
    rule: "watches",
    edits: [
      ["watches.ts", "if (after >= compactedOf(store)) turn", "if (after >= 0) turn"],
      ["watches.ts", "eventsAfter(store, after)", "eventsAfter(store, Math.max(after, compactedOf(store)))"],
    ],
    shows: "Changes",
    search: 1,
  },
  "a watcher applies a notification twice": {
    rule: "watches",
    edits: [["watcher.ts", "notification.after !== revision", "notification.after > revision"]],
    shows: "w1.revision",
    search: "watches",
  },
  "a role with one right has the other too": {
    rule: "access control",
    edits: [["machine.ts", ".includes(right)", ".length > 0"]],
    shows: "the code takes a step that the model does not allow",
    search: "roles",
  },
  "a role cannot be taken away": {
    rule: "access control",
    edits: [["machine.ts", "other !== item", "other !== key"]],
    shows: "s1.policy",
    search: "roles",
  },
  "a second role or right replaces the first": {
    rule: "access control",
    edits: [["machine.ts", "[...others, item].sort()", "[item]"]],
    shows: "s1.policy",
    search: "two-roles",
    by: "both",
  },
  "revoking one role or right revokes all": {
    rule: "access control",
    edits: [["machine.ts", ".sort() : others", ".sort() : []"]],
    shows: "s1.policy",
    search: "two-roles",
    by: "both",
  },
  "only a user's first role counts": {
    rule: "access control",
    edits: [["machine.ts", ".some((role) =>", ".slice(0, 1).some((role) =>"]],
    shows: "the code takes a step that the model does not allow",
    search: "two-roles",
    by: "both",
  },
  "only a user's last role counts": {
    rule: "access control",
    edits: [["machine.ts", ".some((role) =>", ".slice(-1).some((role) =>"]],
    shows: "the code takes a step that the model does not allow",
    search: "two-roles",
    by: "both",
  },
  "one echo ends the probes of all links": {
    rule: "alarms",
    edits: [
      [
        "links.ts",
        "{ ...state.links, [peer]: status }",
        "Object.fromEntries(Object.entries(state.links).map(([other, was]) => [other, other === peer || (isProbing(was) && status === 'Healthy') ? status : was]))",
      ],
    ],
    shows: "s1.links",
    search: "two-links",
  },
  "the echo of an earlier probe hides a broken link": {
    rule: "alarms",
    edits: [["links.ts", " && round === rounds[from]", ""]],
    shows: "link",
    search: "links",
  },
  "a slow link counts as healthy": {
    rule: "alarms",
    edits: [["links.ts", ': "Slow"', ': "Healthy"']],
    shows: "Healthy",
    search: "links",
  },
  "the audit log lacks its latest event": {
    rule: "audit",
    edits: [["requests.ts", "revision <= upTo", "revision < upTo"]],
    shows: "a wrong answer to a read",
    search: "settings",
  },
} as const;
