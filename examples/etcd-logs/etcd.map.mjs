/** Finds the events of `election.spec` in the logs of etcd 3.4 with `--logger zap`, one file for each member. */

/** Gives etcd's member ids the model's names, in order of first appearance. */
const names = new Map();
function member(id) {
  if (!names.has(id)) names.set(id, `m${names.size + 1}`);
  return names.get(id);
}

const actions = [
  ["becomeFollower", /^(?<id>\w+) became follower at term (?<term>\d+)$/],
  ["becomeCandidate", /^(?<id>\w+) became candidate at term (?<term>\d+)$/],
  ["becomeLeader", /^(?<id>\w+) became leader at term (?<term>\d+)$/],
  ["on RequestVote", /^(?<id>\w+) \[.*\] cast MsgVote for (?<from>\w+) \[.*\] at term (?<term>\d+)$/],
  ["on Vote", /^(?<id>\w+) received MsgVoteResp from (?<from>\w+) at term (?<term>\d+)$/],
  [
    "on Heartbeat",
    /^raft.node: (?<id>\w+) (?:elected leader|changed leader from \w+ to) (?<from>\w+) at term (?<term>\d+)$/,
  ],
];

/** @type {import("lockstep").Mapping} */
export const mapping = {
  read(line) {
    const { ts: time, msg } = line;
    if (msg === "restarting local member") return { time, node: member(line["local-member-id"]), action: "restart" };
    for (const [action, pattern] of actions) {
      const { id, from, term } = pattern.exec(msg)?.groups ?? {};
      if (!id) continue;
      // A candidate logs its own vote like a message. The model counts it in `becomeCandidate`.
      if (action === "on Vote" && from === id) return undefined;
      return { time, node: member(id), action, args: { term }, ...(from && { from: member(from) }) };
    }
    return undefined;
  },
  // One thread of each member writes these lines, so the lag only has to cover the difference between their clocks.
  ordered: "file",
  lag: 50,
  grow: ["MaxTerm"],
  // Every election logs these, so a log without one has a format that the patterns miss.
  required: actions.map(([action]) => action),
};
