import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";
import { mapToSource } from "./test/bundle.ts";
import { measuredTiersIn, type TestFile, tags, testFilesIn, tierFolders } from "./test/tiers.ts";

const sources = `${import.meta.dirname.replaceAll("\\", "/")}/src`;
const escaped = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");

const laterOptimization = process.version.startsWith("v20.")
  ? "--interrupt-budget=1000000"
  : "--invocation-count-for-turbofan=30000";

const shared = defineConfig({
  // Mirrors `paths` in tsconfig.json.
  resolve: {
    alias: [
      { find: /^lockstep$/, replacement: `${sources}/index.ts` },
      { find: /^lockstep\/protocols\/(.*)$/, replacement: `${sources}/protocols/$1/index.ts` },
    ],
  },
  test: {
    tags,
    // A poll ends as soon as its condition holds, so its limit can leave room for a busy machine.
    expect: { poll: { timeout: 120_000 } },
    // No test uses these certificates, and Node would load them at the start of every process.
    env: { NODE_EXTRA_CA_CERTS: "" },
    // Import packages as Node does, without a proxy.
    deps: { interopDefault: false },
    // Searches and simulations allocate many short-lived objects, which a larger young generation collects cheaply.
    // Most tests end before early optimization or aggressive inlining pays for its compile time.
    execArgv: ["--max-semi-space-size=64", laterOptimization, "--max-inlined-bytecode-size-cumulative=100"],
    // Node loads the sources itself (test/loader.ts), except for the web UI, which imports JSX and style sheets.
    server: { deps: { external: [new RegExp(`^${escaped(sources)}/(?!apps/web/).*\\.ts$`)] } },
    setupFiles: ["./test/loader.ts", "./test/seed.ts", "./test/temporary-folder.ts"],
    onStackTrace: (_error, frame) => mapToSource(frame),
    runner: "./test/tagging-runner.ts",
    // Cache transformed modules in `node_modules` between runs.
    experimental: { fsModuleCache: true },
  },
});

const measured = measuredTiersIn(import.meta.dirname);

/**
 * The files of `npm run test:gate`, `test:node` and `test:tiers`, by Vitest's `--mode`. Other modes have all files. The
 * commands then select tests by their tags, so this only saves loading the other files.
 */
const modes: Record<string, (file: TestFile) => boolean> = {
  gate: ({ path, tier, tags }) =>
    (tier === "integration" || path in measured || tags.includes("node")) && !tags.includes("slow"),
  node: ({ tier, tags }) => tier !== "extended" && tags.includes("node"),
  tiers: ({ tier, tags }) => tier !== "extended" && !tags.includes("slow"),
};

/** Timeouts only catch hangs, so they leave room for a busy machine. */
const timeoutOf = (tier: string): number => (tier === "extended" ? 1_800_000 : 300_000);

/** Each tier has two projects, such as `integration` and `integration-isolated`. */
function projectsOf(mode: string) {
  const files = testFilesIn(import.meta.dirname).filter(modes[mode] ?? (() => true));
  return Object.keys(tierFolders).flatMap((tier) =>
    [false, true].map((isolate) => ({
      ...shared,
      test: {
        ...shared.test,
        name: isolate ? `${tier}-isolated` : tier,
        include: files
          .filter((file) => file.tier === tier && file.tags.includes("isolated") === isolate)
          .map(({ path }) => path),
        testTimeout: timeoutOf(tier),
        hookTimeout: timeoutOf(tier),
        // Otherwise each worker imports the checker once for all its files, so tests must not leave state behind.
        isolate,
      },
    })),
  );
}

export default defineConfig(({ mode }) => ({
  test: {
    projects: projectsOf(mode),
    tags,
    globalSetup: "./test/bundle.ts",
    // Many integration tests wait for timers, servers and other processes.
    maxWorkers: availableParallelism() + 1,
    reporters: ["default"],
    experimental: shared.test?.experimental,
  },
}));
