/** The test tiers, which are Vitest projects, and the folders of each. CONTRIBUTING.md says what belongs where. */
export const tierFolders = {
  unit: ["test/unit", "test/smoke", "src"],
  integration: ["test/integration", "test/e2e", "test/compat", "test/fuzz"],
  extended: ["test/extended"],
} as const;

/** The tests that depend on Node's internals: interception, start-up, and the smoke tests. */
export const nodeVersionTests = [
  "test/smoke/*.test.ts",
  "test/unit/apps/cli/code-cache.test.ts",
  "test/unit/explore/**/*.test.ts",
  "test/unit/conformance/compare/{clocks-and-timers,hidden-state,promises,purity,readings}.test.ts",
  "test/integration/explore/{http-failures,real-http,real-node}.test.ts",
  "test/e2e/installed/{runners,startup}.test.ts",
  "test/e2e/queue/inputs.test.ts",
];
