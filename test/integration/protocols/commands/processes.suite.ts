/** Runs each bundled protocol as real processes, and validates the trace and the history that they leave. */
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import type { Protocol } from "lockstep";
import { expect, it, onTestFinished } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import type { Sample } from "../../../sample.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { bundleProgram } from "../../../unit/conformance/cluster/program.ts";
import { modelPathOf } from "../../../unit/conformance/simulation/simulators.ts";
import { subjects } from "../../../unit/protocols/subjects.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";
import { root } from "../protocol-checks.ts";

export function protocolProcessTests(sample: Sample): void {
  it.each(sample.cases(Object.keys(subjects), 2))("%s runs as processes", async (name) => {
    const { cluster } = subjects[name]!;
    const { default: protocol }: { default: Protocol } = await import(`../../../../src/protocols/${name}/index.ts`);
    const folder = mkdtempSync(path.join(tmpdir(), "lockstep-trial-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const { file } = await bundleProgram();
    const { options = [], script, answers, exit = 0 } = cluster;
    const args = [file, "cluster", name, ...options, "--trace-dir", "run", "--do", script];
    const { stdout, code = 0 } = await promisify(execFile)(process.execPath, args, { cwd: folder }).catch(
      (ended) => ended,
    );
    expect([code, stdout]).toEqual([exit, expect.stringMatching(answers)]);
    const trace = readFileSync(path.join(folder, "run/trace.jsonl"), "utf8");
    expect(verdictOf(checkLog(modelPathOf(protocol), trace, { startSizes: cluster.bounds }))).toBe("accepted");
    const history = ["history", path.join(folder, "run/clients.jsonl"), "--object", String(protocol.object)];
    if (protocol.object)
      expect(await main(history, Object.assign(createFakeHost(new Map()), disk, { packageFolder: root }))).toBe(0);
  });
}
