import { configDefaults, defineConfig } from "vitest/config";

const sources = `${import.meta.dirname.replaceAll("\\", "/")}/src`;
const escaped = (text: string): string => text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");

export default defineConfig(({ mode }) => ({
  // Mirrors `paths` in tsconfig.json.
  resolve: {
    alias: [
      { find: /^lockstep$/, replacement: `${sources}/index.ts` },
      { find: /^lockstep\/protocols\/(.*)$/, replacement: `${sources}/protocols/$1/index.ts` },
    ],
  },
  test: {
    // `--mode full` lets an npm script set the variable on any system: cmd.exe rejects `NAME=1 command`.
    env: { full: { LOCKSTEP_FULL: "1" }, slow: { LOCKSTEP_FULL: "1", LOCKSTEP_SLOW: "1" } }[mode] ?? {},
    // Timeouts only catch hangs, so they leave room for a busy machine.
    testTimeout: mode === "full" || mode === "slow" || process.env.LOCKSTEP_FULL !== undefined ? 1_200_000 : 300_000,
    hookTimeout: 300_000,
    maxWorkers: "100%",
    // Templates for users, and fixtures made with earlier releases.
    exclude: [...configDefaults.exclude, "examples/**", "test/compat/0f38c42/**", "test/compat/7ab3765/**"],
    // Each worker imports the checker once for all its files, so tests must not leave state behind in modules.
    isolate: false,
    // Import packages as Node does, without a proxy.
    deps: { interopDefault: false },
    // Searches and simulations allocate many short-lived objects, which a larger young generation collects cheaply.
    // Most tests end before aggressive inlining pays for its compile time.
    execArgv: ["--max-semi-space-size=64", "--max-inlined-bytecode-size-cumulative=100"],
    // Node loads the sources itself (test/loader.ts), except for the web UI, which imports JSX and style sheets.
    server: { deps: { external: [new RegExp(`^${escaped(sources)}/(?!apps/web/).*\\.ts$`)] } },
    setupFiles: ["./test/loader.ts", "./test/seed.ts"],
    reporters: process.env.CI ? ["default", "./test/slowest-files.ts"] : ["default"],
    // Cache transformed modules in `node_modules` between runs.
    experimental: { fsModuleCache: true },
  },
}));
