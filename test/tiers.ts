/** The test tiers, which are Vitest projects, and the folders of each. CONTRIBUTING.md says what belongs where. */
export const tierFolders = {
  unit: ["test/unit", "test/smoke", "src"],
  integration: ["test/integration", "test/e2e", "test/compat", "test/fuzz"],
  extended: ["test/extended"],
} as const;

/** The options of a test that, if it is large, runs in `npm run test:large` instead of its group. */
export const largeIf = (isLarge: boolean) => ({ tags: isLarge ? ["large"] : [] });
