/** The extended samples of the tests that a search of PostgreSQL loses no outcome, and that `operations` finds races. */
import { mergingTests } from "../../integration/explore/databases/merging.suite.ts";
import { messageTests } from "../../integration/explore/databases/messages.suite.ts";
import { operationTests } from "../../integration/explore/databases/operations.suite.ts";
import { concurrencyTests } from "../../integration/explore/databases/postgres-concurrency.suite.ts";
import { replayTests } from "../../integration/explore/databases/replays.suite.ts";
import { extendedSample } from "../../sample.ts";

mergingTests(extendedSample);
concurrencyTests(extendedSample);
operationTests(extendedSample);
messageTests(extendedSample);
replayTests(extendedSample);
