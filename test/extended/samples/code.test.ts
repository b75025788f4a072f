/** The extended samples of the tests of `compare` and `explore`. */
import { describe } from "vitest";
import { lockstepEngineTests } from "../../fuzz/compare/engines.suite.ts";
import { limitTests } from "../../fuzz/compare/limits.suite.ts";
import { observedValueTests } from "../../fuzz/compare/values.suite.ts";
import { handshakeConformanceTests } from "../../integration/conformance/cluster/handshake-model.suite.ts";
import { nodeViewTests } from "../../integration/conformance/compare/view.suite.ts";
import { redisMergingTests } from "../../integration/conformance/databases/redis-merging.suite.ts";
import { replicatedServiceTests } from "../../integration/conformance/explore/adapter/timed-services.suite.ts";
import { realNodeTests } from "../../integration/conformance/explore/real-node.suite.ts";
import { reductionTests } from "../../integration/conformance/explore/reductions.suite.ts";
import { exploreReferenceTests } from "../../integration/conformance/explore/reference.suite.ts";
import { respellingTests } from "../../integration/conformance/explore/respelling.suite.ts";
import { extendedSample } from "../../sample.ts";
import { stepMatchingTests } from "../../unit/conformance/compare/matching-reference.suite.ts";

describe("lockstep/engines", () => lockstepEngineTests(extendedSample));
describe("lockstep/limits", () => limitTests(extendedSample));
describe("lockstep/values", () => observedValueTests(extendedSample));
describe("lockstep/matching-reference", () => stepMatchingTests(extendedSample));
describe("lockstep/view", () => nodeViewTests(extendedSample));
describe("async/reference", () => exploreReferenceTests(extendedSample));
describe("async/real-node", () => realNodeTests(extendedSample));
describe("async/reductions", () => reductionTests(extendedSample));
describe("async/respelling", () => respellingTests(extendedSample));
describe("adapter/timed-services", () => replicatedServiceTests(extendedSample));
describe("databases/redis-merging", () => redisMergingTests(extendedSample));
describe("cluster/handshake-model", () => handshakeConformanceTests(extendedSample));
