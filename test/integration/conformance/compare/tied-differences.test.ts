/** Plants wrong replies and wrong variables in bundled protocols, and checks which of them a report blames. */
import { lockstep, type Process, type Protocol } from "lockstep";
import { describe, expect, it } from "vitest";
import paxos from "../../../../src/protocols/paxos/index.ts";
import raft from "../../../../src/protocols/raft/index.ts";
import { command } from "../../../../src/protocols/raft/inputs.ts";
import { inlineModels } from "./inline-model.ts";

const modelOf = inlineModels();

type Data = Readonly<Record<string, unknown>>;

/** Changes the messages of one type that a process sends, or the states that it reaches on one input. */
function changed(code: Process, type: string, change: { message?: (old: Data) => Data; state?: (old: Data) => Data }) {
  const step: Process["step"] = (state, input, me) =>
    [code.step(state, input, me) ?? []].flat().map((one: Data) => ({
      ...one,
      ...(one.state && input.type === type && { state: { ...one.state, ...change.state?.(one.state) } }),
      ...(one.send && {
        send: [one.send].flat().map((sent) => (sent.type === type ? { ...sent, ...change.message?.(sent) } : sent)),
      }),
    }));
  return { ...code, step };
}

const bare = ({ model, values, set, grow }: Protocol) => ({ model, values, set, grow, unchecked: "all" as const });

/** Returns the report from the nearest steps on, as one line. */
async function reportOf(protocol: Protocol): Promise<string> {
  const text = await lockstep(protocol).then(
    () => "it passes",
    ({ message }) => message.replace(/\s+/g, " "),
  );
  expect(text).toContain("the code takes a step that the model does not allow");
  return text;
}

const blamesMessages = /differ variable the code the model messages in flight .* must send the same messages/;

it("blames a wrong reply of Paxos, and no variable", async () => {
  const Proposer = changed(paxos.processes.Proposer!, "Promise", { message: () => ({ number: 2 }) });
  expect(await reportOf({ ...bare(paxos), processes: { Proposer } })).toMatch(blamesMessages);
});

it("blames a wrong variable of Paxos, and no message", async () => {
  const Proposer = changed(paxos.processes.Proposer!, "Promise", { state: () => ({ phase: "Idle" }) });
  const report = await reportOf({ ...bare(paxos), processes: { Proposer } });
  expect(report).toMatch(/must leave p\d\.phase unchanged/);
  expect(report).not.toContain("messages in flight");
});

/** The bundled Raft does not store its commit index, and its rejections have no hint. */
const permissive = (file: string, name: string) => ({
  model: modelOf(`use "lockstep/models/${file}"
model Adapted from ${name}
process Server { replace volatile commitIndex: Index = 0 }`),
  set: { Servers: 2, MaxElections: 1 },
  server: {
    ...changed(raft.processes.Server!, "AppendEntriesResponse", { message: () => ({ hint: 0 }) }),
    inputs: ({ peers: [peer] }) =>
      [
        { type: "timeout" },
        { type: "requestVote", peer },
        { type: "clientRequest", value: command(1) },
        { type: "appendEntries", follower: peer },
        { type: "apply" },
      ].map((input) => ({ ...input, from: "client" })),
  } satisfies Process,
});

const lowAcknowledgement = (server: Process) =>
  changed(server, "AppendEntriesResponse", { message: () => ({ matchIndex: 0 }) });

describe.each([
  ["its own model", { server: raft.processes.Server! }, false],
  ["the permissive model", permissive("raft-permissive.spec", "PermissiveRaft"), true],
])("Raft, against %s", (_, { server, ...settings }, isTied) => {
  const reportWith = (Server: Process) => reportOf({ ...bare(raft), ...settings, processes: { Server } });

  it("is blamed for a wrong reply", async () => {
    const report = await reportWith(lowAcknowledgement(server));
    expect(report).toMatch(blamesMessages);
    // The permissive model can also ignore the entries, and then send the code's reply.
    expect(/ or .*respond.* is just as near; it differs in s\d\.log/.test(report)).toBe(isTied);
  });

  it("is blamed for a reply to the wrong server", async () => {
    const step: Process["step"] = (state, input, me) => {
      const to = me.peers.find((peer) => peer !== input.from);
      const misled = changed(server, "AppendEntriesResponse", { message: () => (input.entries?.length ? { to } : {}) });
      return misled.step(state, input, me);
    };
    const set = { ...bare(raft).set, ...settings.set, Servers: 3 };
    const report = await reportOf({ ...bare(raft), ...settings, set, processes: { Server: { ...server, step } } });
    expect(report).toMatch(blamesMessages);
  });

  it("is blamed for a wrong variable", async () => {
    const report = await reportWith(changed(server, "RequestVote", { state: () => ({ role: "Candidate" }) }));
    expect(report).toMatch(/must leave s\d\.role unchanged on RequestVote/);
  });
});

it("accepts a low acknowledgement against the variant that allows it, but not a high one", {
  tags: "slow",
}, async () => {
  const { server, ...settings } = permissive("raft-low-acks.spec", "LowAcksRaft");
  const protocolOf = (Server: Process) => ({ ...bare(raft), ...settings, processes: { Server } });
  await lockstep(protocolOf(lowAcknowledgement(server)));
  const high = changed(server, "AppendEntriesResponse", {
    message: ({ success }) => ({ matchIndex: Number(success) }),
  });
  expect(await reportOf(protocolOf(high))).toMatch(blamesMessages);
});
