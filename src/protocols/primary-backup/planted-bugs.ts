/** Planted bugs for primary–backup replication. Section numbers refer to Lin et al. */

export const plantedBugs = {
  "the primary commits without waiting for its backups": {
    rule: "§2.1: commit invariant",
    edits: [["replica.ts", "[...config.backups, ...(proposal", "[...(proposal"]],
    shows: "r1.committed 1 0",
  },
  "a backup prepares out of order": {
    rule: "§2.1: serial numbers",
    edits: [
      [
        "replica.ts",
        "message.serial !== turn.state.prepared.length + 1",
        "message.serial <= turn.state.prepared.length",
      ],
    ],
    shows: "r2.prepared [q2]",
  },
  "a backup acknowledges a request that it has not persisted": {
    rule: "§2.1: the prepared list",
    edits: [["replica.ts", "turn.append(", "if (isPrimary(turn)) turn.append("]],
    shows: "r2.prepared on disk",
  },
  "two proposals for one version are installed": {
    rule: "§2.2: the first proposal wins",
    edits: [["manager.ts", "!== turn.state.config.version + 1", "< turn.state.config.version"]],
    shows: "manager.config",
    search: 1,
  },
  "messages from a deposed primary are accepted": {
    rule: "§2.2: primary invariant",
    edits: [["replica.ts", "version !== turn.state.config.version", "version > turn.state.config.version"]],
    shows: "r1.proposal",
    search: 1,
  },
  "a message does not reset the failure timer": {
    rule: "§2.3: failure detection",
    edits: [["replica.ts", "watch(turn, [from]);", ""]],
    shows: "r1 does not restart the failure timer for r2",
  },
  "the primary stops waiting for a backup before the manager has removed it": {
    rule: "§2.4: removal of a secondary",
    edits: [["replica.ts", "[...config.backups, ...(proposal?.backups ?? [])]", "(proposal ?? config).backups"]],
    shows: "r1.committed 1 0",
    search: 1,
  },
  "a new primary drops prepared requests that are not known to be committed": {
    rule: "§2.4: reconfiguration invariant",
    edits: [
      [
        "replica.ts",
        "if (leads) commit(turn);",
        "if (leads) turn.keep({ prepared: state.prepared.slice(0, state.committed) });",
      ],
    ],
    shows: "r1.prepared [] [q1]",
    search: 1,
  },
  "a backup keeps requests that the new primary does not have": {
    rule: "§2.4: reconciliation",
    edits: [
      [
        "replica.ts",
        "...message.requests]",
        "...message.requests, ...prepared.slice(committed + message.requests.length)]",
      ],
    ],
    shows: "r1.prepared [q1] []",
    search: 1,
  },
  "a candidate is proposed before it has caught up": {
    rule: "§2.4: addition of a secondary",
    edits: [["replica.ts", "if (serial >= committed) propose", "propose"]],
    shows: "r1.proposal",
    search: 2,
  },
  "the primary does not wait for a candidate until the manager has added it": {
    rule: "§2.4: addition of a secondary",
    edits: [["replica.ts", ", ...(proposal?.backups ?? [])", ""]],
    shows: "r1.committed 1 0",
    search: 2,
  },
  "a stale replica takes over": {
    link: "https://github.com/elastic/elasticsearch/issues/14671",
    edits: [["replica.ts", "backups.includes(turn.me.name) ? [primary] : []", "[primary]"]],
    shows: "r2.proposal",
    search: 2,
  },
  "the commit point does not advance when a lagging backup is removed": {
    link: "https://github.com/apache/kafka/pull/11245",
    edits: [["replica.ts", "if (leads) commit(turn);", ""]],
    shows: "r1.committed 0 1",
    search: 1,
  },
  "a former primary advances its commit point before truncating its prepared list": {
    link: "https://github.com/apache/kafka/pull/13230",
    edits: [["replica.ts", " && reconciled) applyUpTo", ") applyUpTo"]],
    shows: "r2.committed 1 0",
    search: 1,
  },
  "a compare-and-set succeeds whatever the current value is": {
    edits: [["service.ts", '(kind === "cas" && matches(request, current))', 'kind === "cas"']],
    shows: "r1 responds to c2 with the wrong sequence number or result",
  },
} as const;
