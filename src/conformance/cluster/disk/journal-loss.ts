/**
 * Distinguishes a journal that has lost durable data from one whose first start or last write was interrupted.
 *
 * A folder of an earlier release has no marker. Its journal is refused if it is empty, if it breaks off inside a
 * snapshot or inside a record up to its first start, or if it is missing beside `parameters.json`. Other damage at its
 * end looks like a torn write. Where a folder fits both a loss and an interrupted first start, it is refused: a wrong
 * refusal costs one command, and a wrong start can lose acknowledged data. The user accepts a loss with a file that one
 * start consumes, since an option could stay in a service's command line and accept every later loss.
 */
import { existsSync, readFileSync, renameSync, rmSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { syncFolder } from "../../../files/index.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import { corruptionText, type Outline, outlineOf, refusalOfVersion, unreadableText } from "./node-log.ts";
import { type ClusterFolder, readStartedNodes, startedNodesOf } from "./started-nodes.ts";
import { readMarker, replaceMarker, type Synced } from "./sync-marker.ts";

interface Inspection {
  /** What is wrong with the journal, as the rest of a sentence. */
  readonly loss: string | undefined;
  /** Undefined if the journal is missing. */
  readonly journal: Outline | undefined;
}

/** The file with which the user accepts a loss. The next start deletes it. */
const consentIn = (folder: string): string => join(folder, "start-empty");

/** Examines a data folder, and changes nothing. `started` are the nodes of its parent folder that have run. */
function inspectFolder(
  folder: string,
  started = readStartedNodes(dirname(resolve(folder))) ?? [],
): Inspection | Failure {
  if (isFailure(started)) return started;
  const marker = readMarker(folder);
  if (isFailure(marker)) return marker;
  const path = join(folder, "log");
  const bytes = existsSync(path) ? readFileSync(path) : undefined;
  const newer = bytes && refusalOfVersion(bytes, path);
  if (newer) return newer;
  const journal = bytes && outlineOf(bytes);
  const hasRun = started.includes(basename(resolve(folder))) || hasRemains(folder, journal);
  return { journal, loss: lossOf(journal, marker ?? { starts: hasRun ? 1 : 0, length: 0 }) };
}

/** Whether a folder without a marker has the remains of a journal. A node that failed to listen leaves whole records. */
const hasRemains = (folder: string, journal: Outline | undefined): boolean =>
  journal
    ? journal.end === 0 || journal.torn > 0
    : ["parameters.json", "log.legacy"].some((name) => existsSync(join(folder, name)));

function lossOf(journal: Outline | undefined, synced: Synced): string | undefined {
  if (journal?.damagedAt !== undefined) return corruptionText(journal.damagedAt);
  if (synced.starts === 0) return undefined;
  if (!journal) return "is missing, but the node has run before";
  const { starts, end, torn, endsInSnapshot } = journal;
  if (end === 0) return torn === 0 ? "is empty, but the node has run before" : unreadableText;
  // A further start may be that of a release that compacts the journal without updating the marker.
  const isShort = starts < synced.starts || (starts === synced.starts && end < synced.length);
  return isShort || endsInSnapshot ? `is truncated or corrupt at byte ${end}: durable data is lost` : undefined;
}

function refusalOfLoss(folder: string, { loss }: Inspection): Failure | undefined {
  if (loss === undefined || existsSync(consentIn(folder))) return undefined;
  return {
    about: "data",
    failure: `\`${join(folder, "log")}\` ${loss}`,
    hint: `restore \`${folder}\` from an up-to-date copy, or run the other nodes without this one; if the protocol tolerates a lost disk or the node has never run, create the file \`${consentIn(folder)}\` to start it without its data`,
  };
}

/** Refuses a data folder that has lost data or is from a newer version. Changes nothing. */
export function refusalOfFolder(folder: string, started?: readonly string[]): Failure | undefined {
  const found = attempt("data", `cannot use \`${folder}\``, () => inspectFolder(folder, started));
  return isFailure(found) ? found : refusalOfLoss(folder, found);
}

/** Applies `refusalOfFolder` to every node of a cluster. */
export function refusalOfCluster(cluster: ClusterFolder): Failure | undefined {
  const started = startedNodesOf(cluster);
  if (isFailure(started)) return started;
  return cluster.nodes.map((node) => refusalOfFolder(join(cluster.folder, node), started)).find(isFailure);
}

/** Refuses a locked folder that has lost data, or makes it ready for its journal to be opened. */
export function prepareFolder(folder: string, printLine: (line: string) => void): Failure | undefined {
  const found = inspectFolder(folder);
  if (isFailure(found)) return found;
  const refusal = refusalOfLoss(folder, found);
  if (refusal) return refusal;
  const { loss, journal } = found;
  const path = join(folder, "log");
  const kept = loss && journal && unusedPath(`${path}.damaged`);
  if (kept) {
    renameSync(path, kept);
    syncFolder(folder);
  } else if (journal?.end === 0) rmSync(path); // The first write of the first start was torn.
  if (loss || !journal?.starts) replaceMarker(folder, { starts: 0, length: 0 });
  rmSync(consentIn(folder), { force: true });
  if (loss) printLine(`starts empty; its old journal is ${kept ? `kept as \`${kept}\`` : "missing"}`);
  return undefined;
}

function unusedPath(first: string): string {
  let path = first;
  for (let number = 2; existsSync(path); number++) path = `${first}.${number}`;
  return path;
}
