/** Tests nodes that implement several processes of the model (`also`), with one memory and one disk for all of them. */
import { expect, it } from "vitest";
import { lockstep, type Process } from "../../../../src/index.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";
import { machine } from "./election.ts";
import { node } from "./paxos.ts";

const electionModel = "test/unit/conformance/compare/election.spec";

type Steps = Exclude<ReturnType<Process["step"]>, readonly unknown[]>;
type Send = { readonly type: string; readonly to: string | readonly string[] };

/** Wraps a process so that it handles messages to itself immediately, within the same step. */
const selfSufficient = (process: Process): Process => ({
  ...process,
  step(state, input, me) {
    const step = process.step(state, input, me) as Steps;
    const own = Object.values(me.names);
    const sent = (step?.send === undefined ? [] : [step.send].flat()) as readonly Send[];
    const others = sent.map((one) => ({ ...one, to: [one.to].flat().filter((name) => !own.includes(name)) }));
    let all = step && { ...step, send: others as unknown[] };
    for (const { to, ...message } of sent)
      for (const name of [to].flat().filter((one) => own.includes(one))) {
        const from = message.type === "Ask" ? me.names.Candidate : me.names.Voter;
        const next = this.step(all?.state ?? state, { ...message, from, to: name }, me) as Steps;
        if (!next) continue;
        all = {
          state: next.state ?? all?.state,
          store: { ...all?.store, ...next.store },
          send: [...(all?.send ?? []), ...((next.send ?? []) as unknown[])],
        };
      }
    return all;
  },
});

it("accepts a node that is proposer, acceptor and learner", async () => {
  const set = { Proposers: 1, Learners: 1 };
  expect(await lockstep("models/paxos.spec", { Proposer: node }, { set, grow: ["Rounds"] })).toMatchObject({
    pairs: 183,
    never: [],
  });
});

it("finds an acceptor that forgets its promise", async () => {
  const forgetful: Process = {
    ...node,
    step: (state, input, me) => node.step(input.type === "Accept" ? { ...state, promised: 0 } : state, input, me),
  };
  const set = { Acceptors: 2, Learners: 1 };
  expect(await failureOf("models/paxos.spec", { Proposer: forgetful }, { set })).toContain("msg.number ≥ promised");
});

it.each([
  ["over the network", machine],
  ["within the same step", selfSufficient(machine)],
])("accepts candidates that request their own vote %s", async (_how, process) => {
  const { never } = await lockstep(electionModel, { Candidate: process }, { set: { Voters: 2 } });
  expect(never).toEqual([]);
});

it("finds an unwritten vote when the processes of a node crash together", async () => {
  const set = { Voters: 2, "crash.total": 2 };
  expect((await lockstep(electionModel, { Candidate: machine }, { set })).pairs).toBe(494);
  const forgetful: Process = {
    ...machine,
    step(state, input, me) {
      const step = machine.step(state, input, me) as Steps;
      return input.type === "Ask" && step ? { ...step, store: {} } : step;
    },
  };
  expect(await failureOf(electionModel, { Candidate: forgetful }, { set })).toMatch(/v1.vote on disk +None +Some/);
});

it("names the role that receives a message, and the variable that it must leave alone", async () => {
  const fickle: Process = {
    ...machine,
    step: (state, input, me) =>
      input.type === "Ask" && state.vote !== null
        ? { state: { ...state, vote: input.from }, store: { vote: input.from } }
        : machine.step(state, input, me),
  };
  const report = await failureOf(electionModel, { Candidate: fickle }, { set: { Voters: 2 } });
  expect(report).toMatch(/v1 +receives Ask from c1 +on Ask/);
  expect(report).toContain("must leave v1.vote unchanged on Ask");
});

it("explains why an `also` list is invalid", async () => {
  const fail = (also: readonly string[], set = {}) =>
    failureOf(electionModel, { Candidate: { ...machine, also } }, { set });
  expect(await fail(["Voters"])).toBe("Election has no process Voters; did you mean Voter?");
  expect(await fail(["Voter", "Voter"])).toContain("Voter is implemented twice");
  expect(await fail(["Voter"], { "crash.total": 1 })).toContain('use { set: { "crash.total": 2 } }');
});
