/** The extended samples of the tests of the compiled engine. */
import { describe } from "vitest";
import { loopOrderTests } from "../../fuzz/order/loops.suite.ts";
import { refinementTests } from "../../integration/checker/driver/refinement/random.suite.ts";
import { coverageMarkTests } from "../../integration/checker/driver/vacuity/agreement.suite.ts";
import { differentialTests } from "../../integration/checker/engine/differential.suite.ts";
import { membershipTests } from "../../integration/checker/engine/membership.suite.ts";
import { sameAnswerTests } from "../../integration/checker/engine/same-answers.suite.ts";
import { extendedSample } from "../../sample.ts";

describe("engine/differential", () => differentialTests(extendedSample));
describe("engine/membership", () => membershipTests(extendedSample));
describe("engine/same-answers", () => sameAnswerTests(extendedSample));
describe("refinement/random", () => refinementTests(extendedSample));
describe("vacuity/agreement", () => coverageMarkTests(extendedSample));
describe("order/loops", () => loopOrderTests(extendedSample));
