/** The production dependencies of a package, direct and indirect, from installed packages or else a lock file. */

import { posix } from "node:path";
import { type Package, type Project, textsOf } from "./project.ts";

export interface Dependencies {
  /** Each package, with the direct dependency that brings it. */
  readonly carriers: ReadonlyMap<string, string>;
  /** The direct dependencies whose own dependencies are unknown. */
  readonly unread: readonly string[];
}

const maxDepth = 3;
/** Tools and instrumentation depend on drivers that the application need not use. */
const tools = /^(?:prisma$|@prisma\/|drizzle-kit$|@opentelemetry\/|@sentry\/|@types\/)/;

export const namesIn = ({ manifest }: Package, ...fields: readonly string[]): readonly string[] =>
  fields.flatMap((field) => [...textsOf(manifest[field]).keys()]);

/** The required dependencies of each package in the lock files of a folder, for all its versions together. */
function lockedIn(project: Project, folder: string): ReadonlyMap<string, readonly string[]> {
  const locked = new Map<string, readonly string[]>();
  const add = (name: string, names: readonly string[]): unknown =>
    locked.set(name, [...(locked.get(name) ?? []), ...names]);
  for (const [path, manifest] of Object.entries(Object(project.json(posix.join(folder, "package-lock.json")).packages)))
    add(path.split("node_modules/").at(-1)!, namesIn({ folder, manifest: Object(manifest) }, "dependencies"));
  // In both formats, an entry starts with `NAME@VERSION:`, and its fields are indented further.
  const entry = /^( *)["'/]?(@?[\w./-]+)@.*:(?: \{\})?\n((?:\1 .*\n?)*)/gm;
  for (const file of ["yarn.lock", "pnpm-lock.yaml"])
    for (const [, , name, fields] of project.text(posix.join(folder, file)).matchAll(entry)) {
      const block = /^( +)dependencies:\n((?:\1 .*\n?)*)/m.exec(fields!)?.[2] ?? "";
      const optional = Array.from(fields!.matchAll(/([@\w./-]+)"?:\n +optional: true/g), ([, one]) => one);
      add(
        name!,
        (block.match(/(?<=^ +["']?)[@\w./-]+/gm) ?? []).filter((one) => !optional.includes(one)),
      );
    }
  return locked;
}

export function dependenciesOf(project: Project, owner: Package): Dependencies {
  const locked = new Map([...new Set([".", owner.folder])].flatMap((folder) => [...lockedIn(project, folder)]));
  const below = (name: string): readonly string[] | undefined => {
    const found = project.dependency(name, owner);
    if (!found) return locked.get(name);
    // A published manifest may repeat its optional dependencies among the others.
    return namesIn(found, "dependencies").filter((one) => !namesIn(found, "optionalDependencies").includes(one));
  };
  const direct = namesIn(owner, "dependencies");
  const carriers = new Map(direct.map((name) => [name, name]));
  for (let depth = 1; depth < maxDepth; depth++)
    for (const [name, carrier] of [...carriers])
      for (const next of (!tools.test(name) && below(name)) || []) if (!carriers.has(next)) carriers.set(next, carrier);
  return { carriers, unread: direct.filter((name) => !below(name)) };
}
