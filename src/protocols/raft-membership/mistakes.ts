/** Mistakes to plant in changes of membership, by the sections of Ongaro's thesis. With a link, an implementation had it. */
export const mistakes = {
  "a leader changes the members before it has committed an entry of its term (Axon Server)": {
    rule: "raft-dev, 2015",
    link: "https://github.com/AxonIQ/axon-server-se/pull/120",
    edits: [["changes.ts", "termAt(state, state.commitIndex) !== state.currentTerm", "false"]],
    shows: "s1.log [{content: Change(Simple({s1})), term: 1}]",
  },
  "a change waits for ever for a client's entry": {
    rule: "§3.6.2",
    edits: [["changes.ts", "appendToLog(turn, {})", "{}"]],
    shows: "s1 appends nothing, where a blank entry is due",
  },
  "several servers change at once without a joint configuration": {
    rule: "§4.1",
    edits: [
      ["changes.ts", "[added ? [...members, added] : members.filter((server) => server !== removed)]", "[wanted]"],
    ],
    shows: "Change(Simple({s2}))",
    search: 1,
  },
  "a change begins before the one before is committed": {
    rule: "§4.1",
    edits: [["changes.ts", "!isConfigurationCommitted(state)", "false"]],
    shows: "does not send client the membership that is due",
  },
  "a follower goes by a configuration only when it is committed": {
    rule: "§4.1",
    edits: [["server.ts", "lastIndexOf(state)", "state.commitIndex"]],
    shows: "s2 goes by s1,s2, and not by s2",
  },
  "a leader that removes itself counts itself": {
    rule: "§4.2.2",
    edits: [["../raft/state.ts", "members.filter((one) => servers.includes(one)).length", "servers.length"]],
    shows: "s1.commitIndex 2 1",
  },
  "a leader that was removed stays": {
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
  "a follower that hears its leader heeds a candidate": {
    rule: "§4.2.3",
    edits: [["server.ts", " && !turn.state.hearsLeader", ""]],
    shows: "s2 sends s1 RequestVoteResponse, for nothing",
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
  "a configuration stays in force when its entry is overwritten (Zeebe)": {
    link: "https://github.com/camunda/camunda/issues/57393",
    edits: [
      [
        "server.ts",
        "update({ configuration: latestConfiguration(state, me)",
        "update({ configuration: configurationAt(state, lastIndexOf(state)) ?? state.configuration",
      ],
    ],
    shows: "s1 goes by s1,s2,s3 and s3, and not by s1,s2,s3",
    search: 4,
  },
  "a server that comes back overlooks a change that is not committed (jraft)": {
    link: "https://github.com/andy-yx-chen/jraft/issues/1",
    edits: [
      [
        "server.ts",
        "...state, configuration: latestConfiguration(state, me)",
        "...state, configuration: latestConfiguration({ ...state, log: state.log.slice(0, state.commitIndex) }, me)",
      ],
    ],
    shows: "s1 goes by s1,s2, and not by s1,s2 and s1",
    search: 3,
  },
} as const;
