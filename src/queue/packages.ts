/** Loads BullMQ and ioredis. They are optional peer dependencies, which only `--queue` and `check worker` need. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { QueueError } from "./job-queue.ts";

export interface QueuePackages {
  readonly bullmq: typeof import("bullmq");
  readonly Redis: typeof import("ioredis").Redis;
}

const load = (name: string): unknown => createRequire(import.meta.url)(name);

function installedVersion(name: string): string | undefined {
  try {
    return (load(`${name}/package.json`) as { version: string }).version;
  } catch {
    return undefined;
  }
}

/** Throws a `QueueError` that says what to install if a package is missing or too old. */
export function loadQueuePackages(packageFolder: string): QueuePackages {
  const { peerDependencies: ranges } = JSON.parse(readFileSync(join(packageFolder, "package.json"), "utf8")) as {
    peerDependencies: Readonly<Record<string, string>>;
  };
  const major = (version = "") => Number(/\d+/.exec(version)?.[0] ?? -1);
  const unusable = ["bullmq", "ioredis"].filter((name) => major(installedVersion(name)) < major(ranges[name]));
  if (unusable.length > 0) {
    const problems = unusable.map((name) => {
      const version = installedVersion(name);
      return version === undefined ? `${name} is not installed` : `${name} ${version} is too old`;
    });
    const install = unusable.map((name) => `"${name}@${ranges[name]}"`).join(" ");
    throw new QueueError({
      rule: "missing-package",
      message: `cannot use a queue, because ${problems.join(" and ")}; run: npm install --save-dev ${install}`,
    });
  }
  return { bullmq: load("bullmq") as QueuePackages["bullmq"], Redis: load("ioredis") as QueuePackages["Redis"] };
}
