// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { jobCrashTests } from "./job-crashes.suite.ts";

jobCrashTests(standardSample);
