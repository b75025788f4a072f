/** Tests the precedence of settings from a protocol definition and from the command line. */
import { expect, it } from "vitest";
import { files } from "../../../src/api/model-file.ts";
import { disk } from "../../../src/host/host.ts";
import { jobsOf } from "../../../src/runs/jobs.ts";

it.each(["settings", "faults"])("the command line's %s override a definition's fault budget", (flag) => {
  const choice = { set: { "restart.total": 2 }, [flag]: ["restart.total=1"] };
  const { jobs } = jobsOf("models/paxos.spec", choice, { ...files, ...disk });
  expect(jobs[0].model.faults.map(({ kind, total }) => [kind, total])).toEqual([["restart", 1]]);
});
