/** The extended samples of the tests of real processes. */
import { describe } from "vitest";
import { fullDiskTests } from "../../e2e/cli/full-disk.suite.ts";
import { randomKillTests } from "../../e2e/cli/kills.suite.ts";
import { etcdTests } from "../../e2e/installed/etcd-raft.suite.ts";
import { protocolCopyTests } from "../../e2e/installed/package.suite.ts";
import { dataLimitTests } from "../../integration/protocols/commands/data-limit.suite.ts";
import { jobsClusterTests } from "../../integration/protocols/commands/jobs-programs.suite.ts";
import { protocolProcessTests } from "../../integration/protocols/commands/processes.suite.ts";
import { streamClusterTests } from "../../integration/protocols/commands/stream-processes.suite.ts";
import { extendedSample } from "../../sample.ts";

describe("cli/full-disk", () => fullDiskTests(extendedSample));
describe("cli/kills", () => randomKillTests(extendedSample));
describe("protocols/data-limit", () => dataLimitTests(extendedSample));
describe("protocols/jobs-programs", () => jobsClusterTests(extendedSample));
describe("protocols/stream-processes", () => streamClusterTests(extendedSample));
describe("installed/package", () => protocolCopyTests(extendedSample));
describe("etcd, against raft-permissive.spec", () => etcdTests(extendedSample));
describe("protocols/processes", () => protocolProcessTests(extendedSample));
