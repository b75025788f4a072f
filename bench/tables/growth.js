/** The table about `--grow`: faulty edits of Raft, each of which passes the search of its default check. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { check, count, repeated, root, rounded } from "../measure.js";

const upToDate = "msg.lastLogTerm > lastLogTerm ∨ (msg.lastLogTerm = lastLogTerm ∧ msg.lastLogIndex ≥ lastLogIndex)";
const previousEntry = "if msg.prevLogIndex > lastLogIndex ∨ termAt(msg.prevLogIndex) ≠ msg.prevLogTerm {";
const append = "for i in 1..len(msg.entries) {";

/** For each bug, the text of `models/raft.spec` that it replaces, and the new text. */
const bugs = {
  "half of the servers are a quorum": ["= isQuorum(servers)", "= 2 * len(servers) ≥ Servers"],
  "two votes elect a leader": ["if agrees(votesGranted)", "if len(votesGranted) ≥ 2"],
  "a vote of an earlier term counts": ["msg.term = currentTerm ∧ msg.voteGranted", "msg.voteGranted"],
  "a voter compares only the last terms": [upToDate, "msg.lastLogTerm ≥ lastLogTerm"],
  "a voter compares only the lengths": [upToDate, "msg.lastLogIndex ≥ lastLogIndex"],
  "a later term or a longer log wins a vote": [
    upToDate,
    "msg.lastLogTerm > lastLogTerm ∨ msg.lastLogIndex ≥ lastLogIndex",
  ],
  "a follower ignores the previous term": [previousEntry, "if msg.prevLogIndex > lastLogIndex {"],
  "a follower always truncates its log": [append, `log := log[1..msg.prevLogIndex]\n${append}`],
};

const sizes = ["Servers", "MaxTerm", "MaxLog", "Values", "MaxElections", "InFlight", "restart.total"];
const raft = join(root, "models/raft.spec");

function planted(folder, [before, after]) {
  const text = readFileSync(raft, "utf8");
  if (text.split(before).length !== 2) throw new Error(`\`${before}\` must occur once in ${raft}`);
  const path = join(folder, "raft.spec");
  const absolute = (_line, used) => `use ${JSON.stringify(join(root, "models", used))}`;
  writeFileSync(path, text.replace(before, after).replace(/^use "(.*)"/gm, absolute));
  return path;
}

let plain;

export const growth = {
  columns: ["bug", "violates", "found by", "CPU seconds", "in default checks", "peak MiB"],
  names: Object.keys(bugs),
  rows: Object.entries(bugs).map(([name, edit]) => (build, folder) => {
    plain ??= repeated(3, () => check(build, [raft, "--workers", "1", "--grow", ""]));
    const args = [planted(folder, edit), "--workers", "1", ...sizes.flatMap((size) => ["--grow", size])];
    const { cpu, property, growth, mebibytes } = check(build, args, { exits: [12], memory: true });
    const { method, set } = growth.trials.find(({ outcome }) => outcome === "violated");
    const [[size, value]] = Object.entries(set);
    const finder = method === "walks" ? `walks, sizes + ${value - growth.sizes[size]}` : `search, \`${size}=${value}\``;
    return { cpu, cells: [name, `\`${property}\``, finder, rounded(cpu), rounded(cpu / plain.cpu), count(mebibytes)] };
  }),
};
