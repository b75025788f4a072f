/**
 * Loads the static analyzer of `check code`. It needs ts-morph, which is several times the size of Lockstep and is
 * therefore an optional peer dependency, loaded on demand.
 */
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Host } from "../../../host/host.ts";

export async function loadCodeReader(
  host: Host,
): Promise<typeof import("../../../conformance/static/check-code.ts") | { readonly diagnostic: Diagnostic }> {
  const { range, minMajor } = requiredVersion(host);
  const found = installedVersion();
  if (found !== undefined && Number.parseInt(found, 10) >= minMajor)
    return await import("../../../conformance/static/check-code.ts");
  const what = found === undefined ? "which is not installed" : `but version ${found} is too old`;
  return {
    diagnostic: {
      rule: "missing-package",
      message: `\`${host.command} code\` requires ts-morph, ${what}`,
      hint: `npm install --save-dev "ts-morph@${range}"`,
    },
  };
}

/** The installed version of ts-morph, if any. */
function installedVersion(): string | undefined {
  try {
    return (createRequire(import.meta.url)("ts-morph/package.json") as { version: string }).version;
  } catch {
    return undefined;
  }
}

/** The ts-morph version range in package.json, and its minimum major version. */
function requiredVersion(host: Host): { readonly range: string; readonly minMajor: number } {
  const bytes = host.read(join(host.packageFolder, "package.json"));
  if ("failure" in bytes) return { range: "latest", minMajor: 0 };
  const described = JSON.parse(new TextDecoder().decode(bytes)) as { peerDependencies: { "ts-morph": string } };
  const range = described.peerDependencies["ts-morph"];
  return { range, minMajor: Number.parseInt(range, 10) };
}
