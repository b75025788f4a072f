/** Runs the checks in the README of examples/etcd-cluster, which sample the timings of real members. */
import { lockstep, simulate } from "lockstep";
import { describe, expect, it, vi } from "vitest";
import { definitionOf } from "../../../examples/etcd-cluster/index.mjs";

describe("etcd with linearizable reads", () => {
  const definition = definitionOf({ serializable: false });

  it("passes the tours and the overlaps", async () => {
    const { system } = await lockstep(definition);
    expect(system?.tours).toMatchObject({ untried: 0 });
    expect(system?.overlaps?.never).toEqual([]);
  });

  it("passes while its members are paused and killed", async () => {
    const unknown = vi.fn(definition.system.unknown);
    const counted = { ...definition, system: { ...definition.system, unknown } };
    expect(await simulate(counted, { seeds: 16 })).toMatchObject({ runs: 16, neverTaken: [] });
    expect(unknown).toHaveReturnedWith(true);
  });
});

describe("etcd with serializable reads", () => {
  const definition = definitionOf({ serializable: true });
  const staleRead = /wrong answer to read|would answer \d, not \d/;

  it("fails without faults", () => expect(lockstep(definition)).rejects.toThrow(staleRead));

  it("fails with faults", () => expect(simulate(definition, { seeds: 100, maxTime: 120 })).rejects.toThrow(staleRead));
});
