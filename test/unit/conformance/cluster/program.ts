/** Provides the program that nodes run: the installed one, or a bundle with a planted bug that a test must find. */
import { mkdirSync, readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { build } from "esbuild";
import { isFailure, openKey } from "../../../../src/conformance/cluster/index.ts";
import { installedProject } from "../../../e2e/installed/package.ts";

export interface Program {
  readonly file: string;
  remove(): void;
}

const root = path.resolve(import.meta.dirname, "../../../..");
let bundles = 0;

/** Creates a key for a test's nodes and clients in `folder`. */
export function makeKey(folder: string): { readonly file: string; readonly bytes: Uint8Array } {
  const file = path.join(folder, "key");
  const key = openKey(file, true);
  if (isFailure(key)) throw new Error(key.failure);
  return { file, bytes: key.bytes };
}

export interface Planted {
  /** A path relative to `src`. `replace` must occur exactly once in the file. */
  readonly file: string;
  readonly replace: string;
  readonly by: string;
}

export async function bundleProgram(planted?: Planted): Promise<Program> {
  if (!planted) {
    const project = await installedProject();
    return { file: path.join(project, "node_modules/lockstep/dist/cli.js"), remove: () => {} };
  }
  const folder = path.join(root, `node_modules/.cache/real-${process.pid}-${++bundles}`);
  mkdirSync(folder, { recursive: true });
  await build({
    bundle: true,
    platform: "node",
    target: "node20.19",
    format: "esm",
    splitting: true,
    define: { __filename: "import.meta.url" },
    external: ["ts-morph"],
    entryPoints: [
      { in: path.join(root, "src/cli.ts"), out: "cli" },
      { in: path.join(root, "src/protocols/raft/index.ts"), out: "protocols/raft/index" },
    ],
    outdir: path.join(folder, "dist"),
    banner: {
      js: 'import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);',
    },
    plugins: [plant(planted)],
  });
  return { file: path.join(folder, "dist/cli.js"), remove: () => rmSync(folder, { recursive: true, force: true }) };
}

function plant({ file, replace, by }: Planted) {
  const target = path.join(root, "src", file);
  const source = readFileSync(target, "utf8");
  if (source.split(replace).length !== 2) throw new Error(`${file} does not contain exactly once: ${replace}`);
  return {
    name: "plant",
    setup: ({ onLoad }: import("esbuild").PluginBuild) =>
      onLoad({ filter: /\.ts$/ }, ({ path: loaded }) =>
        loaded === target ? { contents: source.replace(replace, () => by), loader: "ts" as const } : undefined,
      ),
  };
}
