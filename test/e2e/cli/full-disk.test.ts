/** The standard sample of the commands on a full disk. */
// @module-tag slow
import { standardSample } from "../../sample.ts";
import { fullDiskTests } from "./full-disk.suite.ts";

fullDiskTests(standardSample);
