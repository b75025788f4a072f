/** The job queues on PostgreSQL, whose searches take minutes. */
import { jobCrashTests } from "../../integration/explore/databases/job-crashes.suite.ts";
import { extendedSample } from "../../sample.ts";

jobCrashTests(extendedSample);
