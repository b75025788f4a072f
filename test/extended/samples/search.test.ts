/** The extended samples of the tests of the searches. */
import { describe } from "vitest";
import { publishedCountTests } from "../../e2e/oracle/counts.suite.ts";
import { deadDataTests } from "../../fuzz/dead-data/dead-data.suite.ts";
import { pipelineTests } from "../../fuzz/duplicates/pipelines.suite.ts";
import { partialOrderTests } from "../../fuzz/partial-order/partial-order.suite.ts";
import { evaluatorTests } from "../../fuzz/soundness/soundness.suite.ts";
import { auditTests } from "../../integration/checker/driver/audit-generated.suite.ts";
import { silenceTests } from "../../integration/checker/driver/byzantine-silence.suite.ts";
import { initialStateTests } from "../../integration/checker/driver/initial-states.suite.ts";
import { symmetricModelTests } from "../../integration/checker/engine/symmetry/models.suite.ts";
import { symmetryTests } from "../../integration/checker/engine/symmetry/random.suite.ts";
import { incrementalTests } from "../../integration/checker/interpreter/incremental.suite.ts";
import { diskSearchTests } from "../../integration/checker/search/disk/models.suite.ts";
import { extendedSample } from "../../sample.ts";

describe("disk/models", () => diskSearchTests(extendedSample));
describe("interpreter/incremental", () => incrementalTests(extendedSample));
describe("symmetry/random", () => symmetryTests(extendedSample));
describe("soundness/soundness", () => evaluatorTests(extendedSample));
describe("oracle/counts", () => publishedCountTests(extendedSample));
describe("symmetry/models", () => symmetricModelTests(extendedSample));
describe("dead-data/generated", () => deadDataTests(extendedSample));
describe("partial-order/generated", () => partialOrderTests(extendedSample));
describe("duplicates/generated", () => pipelineTests(extendedSample));
describe("audit/generated", () => auditTests(extendedSample));
describe("byzantine/silence", () => silenceTests(extendedSample));
describe("initial-states/generated", () => initialStateTests(extendedSample));
