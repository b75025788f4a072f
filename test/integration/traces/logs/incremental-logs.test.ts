/**
 * Tests that incremental evaluation agrees with the interpreter along the paths of real logs and along corrupted copies
 * of those paths.
 */
// @module-tag slow
import { readFileSync } from "node:fs";
import { it } from "vitest";
import { compareOn } from "./incremental-logs.ts";

const bundled = ["raft-duplication", "raft", "raft-calm", "raft-restarts"];

it.each(bundled)("on the bundled log %s", (name) => {
  compareOn("raft", readFileSync(`test/fixtures/logs/${name}.jsonl`, "utf8"));
});
