/** The extended samples of the tests of logs and histories. */
import { describe } from "vitest";
import { growthTests } from "../../fuzz/growth/growth.suite.ts";
import { historySearchTests } from "../../integration/traces/histories/history-search.suite.ts";
import { setHistoryTests } from "../../integration/traces/histories/history-sets.suite.ts";
import { isolationTests } from "../../integration/traces/histories/isolation.suite.ts";
import { inputReaderTests } from "../../integration/traces/input/fuzz.suite.ts";
import { fanInTests } from "../../integration/traces/logs/fan-in.suite.ts";
import { logMutantTests } from "../../integration/traces/logs/log-mutants.suite.ts";
import { oracleTests } from "../../integration/traces/logs/oracle/oracle.suite.ts";
import { generatedLogTests } from "../../integration/traces/logs/traces.suite.ts";
import { extendedSample } from "../../sample.ts";
import { ednTests } from "../../unit/traces/histories/history-edn.suite.ts";

describe("histories/history-edn", () => ednTests(extendedSample));
describe("histories/history-search", () => historySearchTests(extendedSample));
describe("histories/history-sets", () => setHistoryTests(extendedSample));
describe("histories/isolation", () => isolationTests(extendedSample));
describe("input/fuzz", () => inputReaderTests(extendedSample));
describe("logs/fan-in", () => fanInTests(extendedSample));
describe("logs/growth", () => growthTests(extendedSample));
describe("logs/traces", () => generatedLogTests(extendedSample));
describe("logs/log-mutants", () => logMutantTests(extendedSample));
describe("logs/oracle", () => oracleTests(extendedSample));
