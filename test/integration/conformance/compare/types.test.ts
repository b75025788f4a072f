/**
 * Tests the output of `check types`: it compiles, and code that uses names the model does not have fails to compile.
 */
// @module-tag slow
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { compileErrors } from "./compile-errors.ts";

const typesOf = async (model: string): Promise<string> => {
  const host = { ...createFakeHost(new Map()), ...disk };
  const code = await main(["types", model], host);
  const textOf = (name: string) => host.written.flatMap(({ stream, text }) => (stream === name ? text : [])).join("");
  if (code !== 0) throw new Error(textOf("errors"));
  return textOf("output");
};

const models = readdirSync("models", { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".spec"));

it("compiles for every model", async () => {
  const sampled = models;
  const files = new Map<string, string>();
  for (const name of sampled) files.set(`${name}.ts`, await typesOf(`models/${name}`));
  expect(compileErrors(files)).toEqual([]);
});

const lockServer = `
const server: Process<Server> = {
  recover: (disk) => ({ holder: disk.holder }),
  step(state, input) {
    if (input.type === "Release") return { state: { holder: null }, store: { holder: null } };
    if (input.type !== "Request") return;
    if (state.holder) return { send: { type: "Refuse", to: input.from } };
    const won = { holder: input.from };
    return { state: won, store: won, send: { type: "Grant", to: input.from } };
  },
};`;

/** Typical definitions, each written against the generated types of its model. */
const definitions: Readonly<Record<string, readonly [model: string, text: string]>> = {
  lock: [
    "test/unit/conformance/compare/lock.spec",
    `import { lockstep, type Process, type Protocol } from "lockstep";
import { Lock, type Server } from "./types.ts";
${lockServer}
lockstep(Lock, { Server: server });
lockstep("lock.spec", { Server: server });
lockstep({ model: Lock, processes: { Server: server } }, { Server: { ...server, step: () => undefined } });
export const protocol: Protocol = { model: "lock.spec", processes: { Server: server } };
export const shown: Process<Server, { state: { owner: string | null } }> = {
  shows: { holder: ({ owner }) => owner },
  recover: ({ holder = null }) => ({ owner: holder }),
  step: ({ owner }, { from }) => (owner ? undefined : { state: { owner: from } }),
};`,
  ],
  "two-phase commit": [
    "models/two-phase-commit.spec",
    `import { lockstep, type Process } from "lockstep";
import { type Coordinator, type ResourceManager, TwoPhase } from "./types.ts";
const coordinator: Process<Coordinator> = {
  recover: ({ committed = false }) => ({ committed, decision: committed ? "Committed" : "Open", prepared: [] }),
  step(state, input, { nodes: { ResourceManager: managers } }) {
    const isOpen = state.decision === "Open";
    if (input.type === "start") return { later: { type: "abort", after: 800 } };
    if ((input.type === "abort" || input.type === "restart") && isOpen)
      return { state: { ...state, decision: "Aborted" }, send: { type: "Abort", to: managers } };
    if (input.type !== "Ready") return;
    if (!isOpen) return { send: { type: state.committed ? "Commit" : "Abort", to: input.from } };
    const prepared = [...new Set([...state.prepared, input.from])].sort();
    if (prepared.length < managers.length) return { state: { ...state, prepared } };
    return { state: { committed: true, decision: "Committed", prepared }, store: { committed: true }, send: { type: "Commit", to: managers } };
  },
};
const ask = { send: { type: "Ready", to: "coordinator" }, later: { type: "inquiry", after: 100 } } as const;
const vote = <V extends string>(value: V) => ({ state: { vote: value }, store: { vote: value } });
const manager: Process<ResourceManager, { inputs: { type: "inquiry" } }> = {
  recover: (disk) => ({ vote: disk.vote ?? "Working" }),
  step(state, { type }) {
    if (type === "prepare" && state.vote === "Working") return { ...vote("Prepared"), ...ask };
    if ((type === "inquiry" || type === "restart") && state.vote === "Prepared") return ask;
    if (type === "Abort" || (type === "chooseToAbort" && state.vote === "Working")) return vote("Aborted");
    return type === "Commit" ? vote("Committed") : undefined;
  },
};
lockstep(TwoPhase, { Coordinator: coordinator, ResourceManager: manager });`,
  ],
  raft: [
    "models/raft.spec",
    `import { lockstep, type Process, rules, type Turn } from "lockstep";
import { Raft, type Server } from "./types.ts";
interface Command { readonly key: string; readonly value: string }
type Own = { sends: { readonly type: "done" | "notLeader"; readonly to: string } };
const persist = ({ state: { currentTerm, votedFor = null, log }, store }: Turn<Server<Command>, Own>) => store({ currentTerm, votedFor, log });
const step = rules<Server<Command>, Own>({
  start: (turn) => turn.later({ type: "timeout", after: [150, 300] }),
  timeout(turn) {
    const { state, me } = turn;
    if (state.role === "Leader") return;
    turn.update({ currentTerm: state.currentTerm + 1, role: "Candidate", votedFor: me.name, votesGranted: [me.name] });
    persist(turn);
    for (const peer of me.peers) turn.later({ type: "requestVote", peer, after: 0 });
  },
  clientRequest(turn, { from, value }) {
    if (turn.state.role !== "Leader") return turn.send({ type: "notLeader", to: from });
    turn.update({ log: [...turn.state.log, { term: turn.state.currentTerm, value }] });
    persist(turn);
  },
});
const server: Process<Server<Command>, Own> = {
  recover: ({ currentTerm = 0, votedFor = null, log = [] }) => ({
    ...{ currentTerm, votedFor, log, role: "Follower", commitIndex: 0, lastApplied: 0, votesGranted: [], nextIndex: {}, matchIndex: {} },
  }),
  step,
};
lockstep(Raft, { Server: server }, { values: { Value: (n): Command => ({ key: "x", value: \`v\${n}\` }) } });`,
  ],
  paxos: [
    "models/paxos.spec",
    `import { lockstep, type Process } from "lockstep";
import { type Acceptor, type Learner, Paxos, type Proposer } from "./types.ts";
type Node = Proposer<string>["state"] & Acceptor<string>["state"] & Learner<string>["state"] & { readonly heard: { readonly [number: number]: readonly string[] } };
const node: Process<Proposer<string> | Acceptor<string> | Learner<string>, { state: Node }> = {
  also: ["Acceptor", "Learner"],
  recover: (disk) => ({ round: 0, phase: "Idle", promises: [], promised: 0, heard: {}, ...disk }),
  step(state, input, { nodes: { Proposer, Acceptor, Learner } }) {
    const keep = (changes: Partial<Node>) => ({ state: { ...state, ...changes }, store: changes });
    if (input.type === "prepare") return { ...keep({ round: state.round + 1 }), send: { type: "Prepare", to: Acceptor, number: Proposer.length } };
    if (input.type === "Prepare" && input.number > state.promised)
      return { ...keep({ promised: input.number }), send: { type: "Promise", to: input.from, number: input.number, accepted: state.accepted } };
    if (input.type !== "Accept" || input.number < state.promised) return;
    const { number, value } = input;
    return { ...keep({ promised: number, accepted: { number, value } }), send: { type: "Accepted", to: Learner, number, value } };
  },
};
lockstep(Paxos, { Proposer: node });`,
  ],
};

/** Errors to plant in the lock server, each with a part of the expected compiler message. */
const wrong: readonly (readonly [right: string, wrong: string, says: string])[] = [
  ["lockstep(Lock, { Server:", "lockstep(Lock, { Sever:", "Did you mean to write 'Server'?"],
  ['type: "Grant"', 'type: "Granted"', '"Granted"'],
  ['=== "Release"', '=== "Relaese"', '"Relaese"'],
  ["recover: (disk) => ({ holder: disk.holder })", "recover: (disk) => ({ holder: disk.owner })", "'owner'"],
  ["  shows: { holder: ({ owner }) => owner },\n", "", "shows"],
];

it("accepts correct code, and reports misspelled names", async () => {
  const files = new Map<string, string>();
  for (const [name, [model, text]] of Object.entries(definitions)) {
    files.set(`${name}/types.ts`, await typesOf(model));
    files.set(`${name}/index.ts`, text);
  }
  const [, text] = definitions.lock!;
  for (const [at, [right, mistaken]] of wrong.entries()) {
    expect(text).toContain(right);
    files.set(`lock/wrong-${at}.ts`, text.replace(right, mistaken));
  }
  const found = compileErrors(files);
  expect(found.filter((error) => !error.includes("wrong-"))).toEqual([]);
  for (const [at, [, , says]] of wrong.entries())
    expect(found.filter((error) => error.includes(`wrong-${at}`)).join("\n")).toContain(says);
});
