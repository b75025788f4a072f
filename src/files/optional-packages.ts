/**
 * Checks the versions of the optional peer dependencies when a command needs them. `package.json` accepts any version,
 * because npm would otherwise refuse to install Lockstep in a project that has another.
 */
import { createRequire } from "node:module";

/** The oldest versions that work. The queue needs BullMQ to deliver a job that keeps stalling with a `deferredFailure`. */
const minimumVersions = { bullmq: "5.56.0", ioredis: "5.0.0", "ts-morph": "24.0.0" } as const;

type PackageName = keyof typeof minimumVersions;

/** If any of the packages is missing or too old, says so, and gives the command that installs them. */
export function unusablePackages(
  names: readonly PackageName[],
  versionOf: (name: string) => string | undefined = installedVersion,
): { readonly reason: string; readonly command: string } | undefined {
  const unusable = names.flatMap((name) => {
    const [found, minimum] = [versionOf(name), minimumVersions[name]];
    if (found === undefined) return { name, reason: `${name} is not installed` };
    const isTooOld = found.localeCompare(minimum, "en", { numeric: true }) < 0;
    return isTooOld ? { name, reason: `${name} ${found} is older than ${minimum}` } : [];
  });
  if (unusable.length === 0) return undefined;
  return {
    reason: unusable.map(({ reason }) => reason).join(" and "),
    command: `npm install --save-dev ${unusable.map(({ name }) => `"${name}@>=${minimumVersions[name]}"`).join(" ")}`,
  };
}

function installedVersion(name: string): string | undefined {
  try {
    return (createRequire(import.meta.url)(`${name}/package.json`) as { version: string }).version;
  } catch {
    return undefined;
  }
}
