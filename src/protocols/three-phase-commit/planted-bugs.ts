/**
 * Planted bugs for three-phase commit, organized by Skeen's transitions and his termination and recovery protocols. A
 * `link` points to a real implementation that had the bug: small implementations of this protocol for the last three,
 * and implementations of two-phase commit for the others.
 */
export const plantedBugs = {
  "the coordinator commits without the buffer state": {
    rule: "w1 → p1",
    edits: [["coordinator.ts", '{ ...state, phase: "Prepared", answers: [] }', "decide(state, true)"]],
    shows: "s1.phase Committed Prepared",
  },
  "the coordinator starts the commit a second time": {
    rule: "q1 → w1",
    edits: [["site.ts", 'phase === "Initial" && isAsking', "isAsking"]],
    shows: "s1.phase Waiting Prepared",
  },
  "a vote is not written to disk": {
    rule: "q → w",
    edits: [
      [
        "site.ts",
        '...move(state, yes ? { phase: "Waiting", redo: workspace } : { phase: "Aborted" })',
        'state: { ...state, phase: yes ? "Waiting" : "Aborted" }',
      ],
    ],
    shows: "s2.phase on disk Initial Waiting",
  },
  "a site agrees to overdraw an account": {
    rule: "q → a",
    edits: [["site.ts", "balance >= 0", "balance >= -1"]],
    shows: "s2 votes yes",
  },
  "a no vote is counted as a yes vote": {
    rule: "w1 → a1",
    edits: [["site.ts", "input.yes ? count", "input.from ? count"]],
    shows: "s1.phase Prepared Waiting",
  },
  "a site acknowledges without being prepared": {
    rule: "w → p",
    edits: [["site.ts", '...move(state, { phase: "Prepared" }), ', ""]],
    shows: "s2.phase Waiting Prepared",
  },
  "votes count as acknowledgements": {
    rule: "p1 → c1",
    edits: [["coordinator.ts", 'phase: "Prepared", answers: []', 'phase: "Prepared"']],
    shows: "s1.phase Committed Prepared",
  },
  "a site treats every decision as a commit": {
    rule: "w → a",
    edits: [["site.ts", 'input.commit ? "Committed" : "Aborted"', '"Committed"']],
    shows: "phase Committed Aborted",
  },
  "writes are visible before the commit": {
    rule: "p → c",
    edits: [
      [
        "site.ts",
        'phase === "Committed" ? state.redo : {}',
        'phase === "Prepared" || phase === "Committed" ? state.redo : {}',
      ],
    ],
    shows: "s2 does not send its current outcome to application",
  },
  "every site takes over as the backup": {
    rule: "election",
    edits: [["coordinator.ts", "operational[0] === me.name &&", "!operational.includes(state.coordinator) &&"]],
    shows: "s3.coordinator s3 s1",
    search: 1,
  },
  "a backup decides before the other sites have adopted its state": {
    rule: "termination, phase 1",
    edits: [
      [
        "coordinator.ts",
        'awaited.length === 0 ? decide(state, phase === "Prepared") : undefined',
        'decide(state, phase === "Prepared")',
      ],
    ],
    shows: "s2.phase Aborted Initial",
    search: 1,
  },
  "a site obeys a coordinator that has been replaced": {
    rule: "termination, phase 1",
    edits: [["site.ts", "input.from === state.coordinator && ", ""]],
    shows: "s2.phase Waiting Initial",
    search: 1,
  },
  "a backup does not pass on a decision that it receives": {
    rule: "termination, phase 2",
    edits: [["site.ts", "isDecided(state) || isAsking", "isDecided(state)"]],
    shows: "s2→s1 Align{phase: Aborted}",
    search: 1,
  },
  "a prepared backup aborts": {
    rule: "decision rule",
    edits: [["coordinator.ts", 'decide(state, phase === "Prepared")', "decide(state, false)"]],
    shows: "s2.phase Aborted Committed",
  },
  "a site that has voted aborts when it restarts": {
    rule: "recovery",
    edits: [["site.ts", 'phase === "Initial" ? "Aborted" : phase', 'isDecided(state) ? phase : "Aborted"']],
    shows: "s1.phase Aborted Waiting",
  },
  "no site finishes the transaction of a failed coordinator": {
    link: "https://github.com/atomix/atomix/issues/360",
    edits: [["coordinator.ts", "operational[0] === me.name &&", "false &&"]],
    shows: "s2 does not take over",
  },
  "the writes that were voted on are kept only in memory": {
    link: "https://github.com/MartinKalema/horizontal-scaling-convex/issues/101",
    edits: [["site.ts", '"redo", ', ""]],
    shows: "s2 could not redo the writes",
  },
  "a site votes no when it is asked for its vote again": {
    link: "https://github.com/reboot-dev/reboot/pull/162",
    edits: [["site.ts", "!yes ? { send }", "!yes ? { send: { ...send, yes: false } }"]],
    shows: "s2→s1 Vote{yes: False}",
  },
  "the coordinator waits for an acknowledgement from a failed site (tylermcdonnell/3PC)": {
    link: "https://github.com/tylermcdonnell/3PC/commit/83f801b3e8934add06badf3ec6c104edfacbebcd",
    edits: [
      ["coordinator.ts", "awaited.length === 0 ? decide(state, true)", "silent.length === 0 ? decide(state, true)"],
    ],
    shows: "s1 is still Prepared",
  },
  "the commit is sent only to sites that have acknowledged (tylermcdonnell/3PC)": {
    link: "https://github.com/tylermcdonnell/3PC/commit/9270f60741bfc0b359e3349b930a00ea2b39e764",
    edits: [
      ["coordinator.ts", "? decide(state, true)", "? { ...decide(state, true), acknowledged: answers }"],
      ["coordinator.ts", '"Decision", to,', '"Decision", to: state.acknowledged ?? to,'],
    ],
    shows: "no others s1→s2 Decision{commit: True}",
  },
  "a decision received during recovery is not written to disk (ethanp/three-phase-commit)": {
    link: "https://github.com/ethanp/three-phase-commit/commit/6e5a8c4624e49ae996f72dc3cc6bf8fc4af764f5",
    edits: [["site.ts", "changed.length > 0 ?", "changed.length > 0 && !state.recovering ?"]],
    shows: "s1.phase on disk Waiting Aborted",
  },
} as const;
