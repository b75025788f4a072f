/**
 * Planted bugs for Raft membership changes, organized by the sections of Ongaro's thesis. A `link` points to a real
 * implementation that had the bug.
 */
export const plantedBugs = {
  "a leader changes the membership before committing an entry of its term (Axon Server)": {
    rule: "raft-dev, 2015",
    link: "https://github.com/AxonIQ/axon-server-se/pull/120",
    edits: [["changes.ts", "termAt(state, state.commitIndex) !== state.currentTerm", "false"]],
    shows: "s1.log [{content: Change(Simple({s1})), term: 1}]",
  },
  "a change waits forever for a client to supply an entry": {
    rule: "§3.6.2",
    edits: [["changes.ts", "appendToLog(turn, {})", "{}"]],
    shows: "s1 appends nothing instead of a blank entry",
  },
  "several servers change at once without a joint configuration": {
    rule: "§4.1",
    edits: [
      ["changes.ts", "[added ? [...members, added] : members.filter((server) => server !== removed)]", "[wanted]"],
    ],
    shows: "Change(Simple({s2}))",
    search: 1,
  },
  "a change starts before the previous one is committed": {
    rule: "§4.1",
    edits: [["changes.ts", "!isConfigurationCommitted(state)", "false"]],
    shows: "does not send the expected membership to client",
  },
  "a follower uses a configuration only after it is committed": {
    rule: "§4.1",
    edits: [["server.ts", "lastIndexOf(state)", "state.commitIndex"]],
    shows: "s2 uses the configuration s1,s2 instead of s2",
  },
  "a leader that removes itself still counts itself in the majority": {
    rule: "§4.2.2",
    edits: [["../raft/state.ts", "members.filter((one) => servers.includes(one)).length", "servers.length"]],
    shows: "s1.commitIndex 2 1",
  },
  "a removed leader does not step down": {
    rule: "§4.2.2",
    edits: [["changes.ts", "if (isOutside(turn)) becomeFollower(turn);", ""]],
    shows: "s1.role Leader Follower",
    search: 2,
  },
  "a leader steps down before its removal is committed": {
    rule: "§4.2.2",
    edits: [["changes.ts", "if (isOutside(turn))", "if (!isMember(turn, turn.me.name))"]],
    shows: "s1.role Follower Leader",
  },
  "a follower with a current leader handles a vote request": {
    rule: "§4.2.3",
    edits: [["server.ts", " && !turn.state.hearsLeader", ""]],
    shows: "s2 sends an unexpected RequestVoteResponse to s1",
    search: 3,
  },
  "the old members decide alone in a joint configuration": {
    rule: "§4.3",
    edits: [["../raft/state.ts", "configurationOf(turn).every", "configurationOf(turn).slice(0, 1).every"]],
    shows: "s1.commitIndex 3 2",
    search: 2,
  },
  "the new members decide alone in a joint configuration": {
    rule: "§4.3",
    edits: [["../raft/state.ts", "configurationOf(turn).every", "configurationOf(turn).slice(-1).every"]],
    shows: "s1.commitIndex 2 0",
    search: 2,
  },
  "the joint configuration is left before it is committed": {
    rule: "§4.3",
    edits: [["changes.ts", "newMembers && isConfigurationCommitted(turn.state)", "newMembers"]],
    shows: "s1.commitIndex 2 0",
    search: 2,
  },
  "a configuration stays in effect after its entry is overwritten (Zeebe)": {
    link: "https://github.com/camunda/camunda/issues/57393",
    edits: [
      [
        "server.ts",
        "update({ configuration: latestConfiguration(state, me)",
        "update({ configuration: configurationAt(state, lastIndexOf(state)) ?? state.configuration",
      ],
    ],
    shows: "s1 uses the configuration s1,s2,s3 and s3 instead of s1,s2,s3",
    search: 4,
  },
  "a restarted server ignores an uncommitted configuration (jraft)": {
    link: "https://github.com/andy-yx-chen/jraft/issues/1",
    edits: [
      [
        "server.ts",
        "...state, configuration: latestConfiguration(state, me)",
        "...state, configuration: latestConfiguration({ ...state, log: state.log.slice(0, state.commitIndex) }, me)",
      ],
    ],
    shows: "s1 uses the configuration s1,s2 instead of s1,s2 and s1",
    search: 3,
  },
} as const;
