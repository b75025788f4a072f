/** Tests that `--nodes N` creates N nodes, whichever parameter controls that, or explains why it cannot. */
import { describe, expect, it } from "vitest";
import { files } from "../../../../src/api/model-file.ts";
import { spanText } from "../../../../src/base/source/index.ts";
import { disk } from "../../../../src/host/host.ts";
import { protocolModels } from "../../../../src/runs/protocol-runs.ts";
import { modelPathOf } from "../../../unit/conformance/simulation/simulators.ts";

/** Returns the number of processes of each type, or the first diagnostic. */
async function sized(name: string, nodes: number | undefined, ...set: readonly string[]): Promise<string> {
  const { default: protocol } = await import(`../../../../src/protocols/${name}/index.ts`);
  const definition = { model: modelPathOf(protocol), protocol };
  const found = protocolModels(definition, { set, fault: [], nodes }, { ...files, ...disk });
  if ("model" in found) return found.model.processes.map(({ name, members }) => `${members.length} ${name}`).join(", ");
  const { message, hint, span } = found.diagnostics[0]!;
  return [span && spanText(span), message, hint].filter(Boolean).join(" | ");
}

describe("--nodes", () => {
  it("sets the number of nodes even if the parameter counts something else", { tags: "slow" }, async () => {
    expect(await sized("pbft", 7)).toBe("1 Client, 7 Replica");
    expect(await sized("pbft", 5)).toBe("Pbft cannot have 5 nodes | the closest sizes are 4 with F=1, and 7 with F=2");
  });

  it("gives each node every role, except for roles whose count is set explicitly", async () => {
    expect(await sized("paxos", 5)).toBe("5 Proposer, 5 Acceptor, 5 Learner");
    expect(await sized("multi-paxos", 2)).toBe("2 Server, 2 Acceptor");
    expect(await sized("paxos", 5, "Acceptors=3")).toBe("5 Proposer, 3 Acceptor, 5 Learner");
    expect(await sized("raft", 5, "Servers=3")).toBe(
      "Raft cannot have 5 nodes | this conflicts with `--set`; remove Servers from it",
    );
  });

  it.each(["Acceptors: 3", "Rounds=1, Acceptors=3"])(
    "keeps the size of a role that is set by `%s`",
    async (setting) => {
      expect(await sized("paxos", 5, setting)).toBe("5 Proposer, 3 Acceptor, 5 Learner");
    },
  );

  it("accepts settings that are valid only with that many nodes", async () => {
    expect(await sized("byzantine-generals", 10, "M=3")).toBe("10 General");
  });

  it.each(["raft", "raft-membership", "raft-compaction", "zab", "pbft"])(
    "rejects a single node for %s",
    { tags: "slow" },
    async (name) => {
      expect(await sized(name, 1)).toMatch(/^\w+ cannot have 1 node \| /);
    },
  );

  it("is not blamed for an unrelated error", async () => {
    expect(await sized("raft", 5, "Srevers=3")).toMatch(/^Srevers=3 \| .*did you mean `Servers`/);
  });
});

it("the diagnostic points at the one setting that violates the model's assumption", async () => {
  expect(await sized("raft", undefined, "MaxLog=2", "Servers=1", "Values=2")).toMatch(/^Servers=1 \| the assumption/);
});
