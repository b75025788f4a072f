/** The extended samples of the tests of the language and its tools. */
import { describe } from "vitest";
import { plantedLoweringTests } from "../../fuzz/lowering/planted.suite.ts";
import { transformationTests } from "../../fuzz/lowering/transformations.suite.ts";
import { mutatedInputTests } from "../../integration/apps/cli/mutated-input.suite.ts";
import { modelAnalysisTests } from "../../integration/apps/lsp/language/models.suite.ts";
import { strongerFaultTests } from "../../integration/language/faults/stronger.suite.ts";
import { monitorTests } from "../../integration/language/ir/histories/monitor.suite.ts";
import { listLayoutTests } from "../../integration/language/syntax/lists.suite.ts";
import { randomTextTests } from "../../integration/language/syntax/robustness.suite.ts";
import { roundTripTests } from "../../integration/language/syntax/round-trip.suite.ts";
import { cutLineTests } from "../../integration/language/syntax/unfinished-lines.suite.ts";
import { extendedSample } from "../../sample.ts";
import { patternTests } from "../../unit/language/ir/patterns.suite.ts";

describe("syntax/lists", () => listLayoutTests(extendedSample));
describe("syntax/robustness", () => randomTextTests(extendedSample));
describe("syntax/round-trip", () => roundTripTests(extendedSample));
describe("syntax/unfinished-lines", () => cutLineTests(extendedSample));
describe("ir/patterns", () => patternTests(extendedSample));
describe("faults/stronger", () => strongerFaultTests(extendedSample));
describe("lowering/transformations", () => transformationTests(extendedSample));
describe("lowering/planted", () => plantedLoweringTests(extendedSample));
describe("histories/monitor", () => monitorTests(extendedSample));
describe("cli/mutated-input", () => mutatedInputTests(extendedSample));
describe("language/models", () => modelAnalysisTests(extendedSample));
