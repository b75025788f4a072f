/** `new service`: derives a file for `explore` from a project's files, and runs none of its code. */

import type { Host } from "../../../../host/host.ts";
import { type Entry, entryOf, sideJob } from "./entry.ts";
import { migrationOf } from "./migration.ts";
import { type Package, Project, type Question } from "./project.ts";
import { type ServiceStarter, starterOf } from "./starter-text.ts";
import { hasDriver, isDatabase, storesOf } from "./stores.ts";
import { settingsOf } from "./variables.ts";

const envSample = /^\.?env[.-](?:example|sample|template|dist|default)|^\.?(?:example|sample)\.env$/;

/** The server is in the root package, or else in the only workspace that has both an entry point and a driver. */
function serverOf(project: Project): { readonly owner: Package; readonly entry: Entry | Question } {
  const entry = entryOf(project, project.root);
  if ("file" in entry) return { owner: project.ownerOf(entry.file), entry };
  if (hasDriver(project.root)) return { owner: project.root, entry };
  const members = project.members
    .filter(({ folder }) => !sideJob.test(folder))
    .map((owner) => ({ owner, entry: entryOf(project, owner) }));
  const withDriver = members.filter(({ owner }) => hasDriver(owner));
  const servers = members.filter(({ entry }) => "file" in entry);
  const likely = withDriver.filter((one) => servers.includes(one));
  for (const found of [likely, servers]) if (found.length === 1) return found[0]!;
  const ofMembers = [...new Set([...servers, ...members])].flatMap(({ owner, entry }) =>
    "file" in entry ? [entry.file] : entry.candidates.slice(0, 1).map((one) => `in ${owner.folder}: ${one}`),
  );
  return {
    owner: withDriver.length === 1 ? withDriver[0]!.owner : project.root,
    entry: { ...entry, candidates: [...ofMembers, ...entry.candidates] },
  };
}

/** `command` is the one that explores the file. */
export function serviceStarter(manifest: object, host: Host, command: string): ServiceStarter {
  const project = new Project(host, manifest);
  const { owner, entry } = serverOf(project);
  const running = "file" in entry ? project.reachedFrom(entry.file) : [];
  const near = (name: RegExp): readonly string[] => [owner.folder, "."].flatMap((folder) => project.list(folder, name));
  const files = [...new Set([...running, ...project.sourcesOf(owner), ...near(envSample)])];
  const found = storesOf(project, owner, running, files);
  const stores = found.stores.map((store) => {
    const rivals = store.kind === "postgres" ? found.others.filter(isDatabase) : [];
    const among = (some: readonly string[]) => settingsOf(project, store.kind, some, near(/compose.*\.ya?ml$/), rivals);
    const own = among(files);
    return { ...store, settings: "question" in own ? among([...files, ...store.carried]) : own };
  });
  const database = stores.find(({ kind }) => kind === "postgres");
  const before = "file" in entry ? entry.before : [];
  const migration = database && migrationOf(project, owner, before, [...running, ...database.carried]);
  return starterOf({ ...found, stores, entry, migration }, command);
}
