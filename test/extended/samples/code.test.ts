/** The extended samples of the tests of `compare` and `explore`. */
import { describe } from "vitest";
import { lockstepEngineTests } from "../../fuzz/lockstep/engines.suite.ts";
import { limitTests } from "../../fuzz/lockstep/limits.suite.ts";
import { replicatedServiceTests } from "../../integration/conformance/async/adapter/timed-services.suite.ts";
import { realNodeTests } from "../../integration/conformance/async/real-node.suite.ts";
import { reductionTests } from "../../integration/conformance/async/reductions.suite.ts";
import { exploreReferenceTests } from "../../integration/conformance/async/reference.suite.ts";
import { handshakeConformanceTests } from "../../integration/conformance/cluster/handshake-model.suite.ts";
import { nodeViewTests } from "../../integration/conformance/lockstep/view.suite.ts";
import { extendedSample } from "../../sample.ts";
import { stepMatchingTests } from "../../unit/conformance/lockstep/matching-reference.suite.ts";

describe("lockstep/engines", () => lockstepEngineTests(extendedSample));
describe("lockstep/limits", () => limitTests(extendedSample));
describe("lockstep/matching-reference", () => stepMatchingTests(extendedSample));
describe("lockstep/view", () => nodeViewTests(extendedSample));
describe("async/reference", () => exploreReferenceTests(extendedSample));
describe("async/real-node", () => realNodeTests(extendedSample));
describe("async/reductions", () => reductionTests(extendedSample));
describe("adapter/timed-services", () => replicatedServiceTests(extendedSample));
describe("cluster/handshake-model", () => handshakeConformanceTests(extendedSample));
