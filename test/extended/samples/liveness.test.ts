/** The extended samples of the tests of temporal properties. */
import { describe } from "vitest";
import { partialGraphTests } from "../../integration/checker/driver/liveness-at-limit.suite.ts";
import { symmetricBehaviourTests } from "../../integration/checker/engine/symmetry/behaviours.suite.ts";
import { branchingTests } from "../../integration/checker/search/liveness/branching.suite.ts";
import { finitePrefixTests } from "../../integration/checker/search/liveness/finite-prefix.suite.ts";
import { parallelCaseTests } from "../../integration/checker/search/liveness/parallel-cases.suite.ts";
import { temporalPropertyTests } from "../../integration/checker/search/liveness/random.suite.ts";
import { extendedSample } from "../../sample.ts";

describe("liveness/branching", () => branchingTests(extendedSample));
describe("liveness/finite-prefix", () => finitePrefixTests(extendedSample));
describe("liveness/parallel-cases", () => parallelCaseTests(extendedSample));
describe("liveness/partial-graphs", () => partialGraphTests(extendedSample));
describe("liveness/random", () => temporalPropertyTests(extendedSample));
describe("symmetry/behaviours", () => symmetricBehaviourTests(extendedSample));
