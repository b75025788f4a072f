import { configDefaults, defineConfig, type Plugin } from "vitest/config";

/**
 * Vitest reads an import through a getter each time it is used, and through one more for each `index.ts` on the way. No export of
 * ours is ever assigned to, so a module that has run may have values in their place. As a prototype, V8 takes them for constants.
 */
const constantExports: Plugin = {
  name: "constant exports",
  transform(code, id) {
    if (!id.startsWith(`${import.meta.dirname}/src/`)) return undefined;
    const settle = `for (const [name, value] of Object.entries(__vite_ssr_exports__))
      Object.defineProperty(__vite_ssr_exports__, name, { value });
    for (const _ in Object.create(__vite_ssr_exports__));`;
    return { code: `${code}\n${settle}`, map: null };
  },
};

export default defineConfig(({ mode }) => ({
  plugins: [constantExports],
  // As `paths` in tsconfig.json.
  resolve: {
    alias: [
      { find: /^lockstep$/, replacement: `${import.meta.dirname}/src/index.ts` },
      { find: /^lockstep\/protocols\/(.*)$/, replacement: `${import.meta.dirname}/src/protocols/$1/index.ts` },
    ],
  },
  test: {
    // `--mode full` is how an npm script sets the variable on any system: cmd.exe rejects `NAME=1 command`.
    env: mode === "full" ? { LOCKSTEP_FULL: "1" } : {},
    // Those of users, and fixtures made with earlier releases.
    exclude: [...configDefaults.exclude, "examples/**", "test/compat/0f38c42/**", "test/compat/7ab3765/**"],
    // A worker imports the checker once, and not again for each file: no test leaves anything behind in its modules.
    isolate: false,
    // Packages are imported as Node does it, and not through a proxy.
    deps: { interopDefault: false },
    // Searches and simulated runs make much garbage: with more room, less of it is still alive when it is collected.
    // Tests end before much inlining has paid for the time that the optimiser spends on it.
    execArgv: ["--max-semi-space-size=64", "--max-inlined-bytecode-size-cumulative=100"],
    setupFiles: ["./test/seed.ts"],
    reporters: process.env.CI ? ["default", "./test/dearest-files.ts"] : ["default"],
    // What was transformed once is read from `node_modules` by the next run.
    experimental: { fsModuleCache: true },
  },
}));
