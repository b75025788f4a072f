import { configDefaults, defineConfig } from "vitest/config";
import { tierFolders } from "./test/tiers.ts";

const sources = `${import.meta.dirname.replaceAll("\\", "/")}/src`;
const escaped = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");

export default defineConfig({
  // Mirrors `paths` in tsconfig.json.
  resolve: {
    alias: [
      { find: /^lockstep$/, replacement: `${sources}/index.ts` },
      { find: /^lockstep\/protocols\/(.*)$/, replacement: `${sources}/protocols/$1/index.ts` },
    ],
  },
  test: {
    projects: Object.entries(tierFolders).map(([name, folders]) => ({
      extends: true,
      test: {
        name,
        include: folders.map((folder) => `${folder}/**/*.test.ts`),
        // Timeouts only catch hangs, so they leave room for a busy machine.
        testTimeout: name === "extended" ? 1_800_000 : 300_000,
      },
    })),
    tags: [{ name: "slow" }, { name: "clock" }],
    hookTimeout: 300_000,
    // No test uses these certificates, and Node would load them at the start of every process.
    env: { NODE_EXTRA_CA_CERTS: "" },
    maxWorkers: "100%",
    // Fixtures made with earlier releases.
    exclude: [...configDefaults.exclude, "test/compat/fixtures/**"],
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
    reporters: ["default"],
    // Cache transformed modules in `node_modules` between runs.
    experimental: { fsModuleCache: true },
  },
});
