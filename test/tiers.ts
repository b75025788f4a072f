/** The test tiers, which are Vitest projects, and the folders of each. CONTRIBUTING.md says what belongs where. */
export const tierFolders = {
  unit: ["test/unit", "test/smoke", "src"],
  integration: ["test/integration", "test/e2e", "test/compat", "test/fuzz"],
  extended: ["test/extended"],
} as const;

/** The options of a row of a table of tests, of which only some are slow. */
export const slowIf = (isSlow: boolean) => ({ tags: isSlow ? ["slow"] : [] });
