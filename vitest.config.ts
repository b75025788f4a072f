import { defineConfig } from "vitest/config";
import { type TestFile, tags, testFilesIn, tierFolders } from "./test/tiers.ts";

const sources = `${import.meta.dirname.replaceAll("\\", "/")}/src`;
const escaped = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");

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
    // No test uses these certificates, and Node would load them at the start of every process.
    env: { NODE_EXTRA_CA_CERTS: "" },
    // Each worker imports the checker once for all its files, so tests must not leave state behind in modules.
    isolate: false,
    // Import packages as Node does, without a proxy.
    deps: { interopDefault: false },
    // Searches and simulations allocate many short-lived objects, which a larger young generation collects cheaply.
    // Most tests end before aggressive inlining pays for its compile time.
    execArgv: ["--max-semi-space-size=64", "--max-inlined-bytecode-size-cumulative=100"],
    // Node loads the sources itself (test/loader.ts), except for the web UI, which imports JSX and style sheets.
    server: { deps: { external: [new RegExp(`^${escaped(sources)}/(?!apps/web/).*\\.ts$`)] } },
    setupFiles: ["./test/loader.ts", "./test/seed.ts", "./test/temporary-folder.ts"],
    // Cache transformed modules in `node_modules` between runs.
    experimental: { fsModuleCache: true },
  },
});

/** The files of `npm run test:gate` and `npm run test:node`, by Vitest's `--mode`. Other modes have all files. */
const modes: Record<string, (file: TestFile) => boolean> = {
  gate: (file) => (file.tier === "integration" || file.tags.includes("node")) && !file.tags.includes("slow"),
  node: (file) => file.tier === "integration" && file.tags.includes("node"),
};

/** Timeouts only catch hangs, so they leave room for a busy machine. */
const timeoutOf = (tier: string): number => (tier === "extended" ? 1_800_000 : 300_000);

/** Each tier has two projects, such as `unit` and `unit-clock`. */
function projectsOf(mode: string) {
  const files = testFilesIn(import.meta.dirname).filter(modes[mode] ?? (() => true));
  return Object.keys(tierFolders).flatMap((tier) =>
    [false, true].map((runsAlone) => ({
      ...shared,
      test: {
        ...shared.test,
        name: runsAlone ? `${tier}-clock` : tier,
        include: files
          .filter((file) => file.tier === tier && file.tags.includes("clock") === runsAlone)
          .map(({ path }) => path),
        testTimeout: timeoutOf(tier),
        hookTimeout: timeoutOf(tier),
        // Vitest runs the files of such a project one at a time, after all others.
        ...(runsAlone && { isolate: true, fileParallelism: false, maxConcurrency: 1 }),
      },
    })),
  );
}

export default defineConfig(({ mode }) => ({
  test: {
    projects: projectsOf(mode),
    tags,
    maxWorkers: "100%",
    reporters: ["default"],
    experimental: shared.test?.experimental,
  },
}));
