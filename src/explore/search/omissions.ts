/**
 * What a search leaves out although the code depends on it, such as a signal for which a node listens. Each kind becomes
 * one line of the verdict's assumptions, however often the code touches it, with the first place and what to do.
 */

import { relative } from "node:path";
import { shorten } from "../../base/support/index.ts";
import type { ServerOmission } from "../databases/index.ts";
import type { Omission, SourceLine } from "../outcome/outcome.ts";
import type { Settings } from "../scenario/options.ts";
import type { Doubt } from "../scenario/user-code.ts";
import type { ServerSearch } from "../servers/index.ts";
import { maxRepeats } from "../system/effects.ts";
import { delaysOption, formatCount } from "./findings.ts";

/** The kinds that only `operations` has. */
type UncomparedEffect =
  | "fileWrite"
  | "standInCall"
  | "storeWithoutData"
  | "harmlessEffect"
  | "repeatedEffect"
  | "requestOrder"
  | "timeInKey"
  | "endlessTimer"
  | "refusedTimer"
  | "timerData";

/** A place at which the code touches something that the search leaves out. */
export interface OmissionSite {
  readonly kind:
    | ServerOmission
    | Doubt
    | UncomparedEffect
    | "unrefTimer"
    | "signal"
    | "addon"
    | "clockInStep"
    | "importInStep"
    | "slowWait"
    | "longLease"
    | "longOutage"
    | "downtime"
    | "shortBody";
  /** The store, or a description of the code, such as `node shop`. */
  readonly owner: string;
  /** The statement, the signal or the node. */
  readonly subject: string;
  readonly source?: SourceLine;
}

/** Returns the line of the verdict, or undefined if the settings cover that kind. `subject` is quoted and shortened. */
type Wording = (owner: string, subject: string, settings: Settings, sites: OmissionSite[]) => string | undefined;

const wordings: Readonly<Record<OmissionSite["kind"], Wording>> = {
  fileWrite: (owner, subject) =>
    `${owner} writes ${subject}, which is discarded and not compared, so a race between writes is missed; keep that data in a store`,
  standInCall: (_, subject) =>
    `calls of the stand-in for ${subject} are not compared; if one must not be repeated, let the stand-in record it in a store`,
  storeWithoutData: (_, subject) =>
    `calls of ${subject} are not compared, because they change no data in a store; if one must not be repeated, record it in a field of a store`,
  harmlessEffect: (_, subject) =>
    `${subject} is not compared, because requests for tokens, telemetry and the signals of job queues are assumed to be harmless`,
  repeatedEffect: (_, subject) =>
    `${subject} is sent more than ${maxRepeats} times in a run, and further ones are not compared; if they matter, record them in a store`,
  requestOrder: (owner, subject) =>
    `the order and the headers of requests such as ${subject} are not compared; if they matter, let the store \`${owner}\` record them`,
  timeInKey: (_, subject) =>
    `a repeated ${subject} counts once, but its idempotency key contains the current time, and may differ in production; build the key only from stored data`,
  endlessTimer: (owner, subject) =>
    `runs end once the ${subject} in ${owner} only repeats itself; its later firings are only sampled, which can miss its work, and it may have cleaned up a race; set \`until\` to run all of them up to a fixed time`,
  unrefTimer: (_owner, _subject, { staging }, sites) => {
    const byLine = new Map(sites.toReversed().map((site) => [JSON.stringify(site.source), site]));
    const timers = Array.from(byLine.values(), (site) => `${subjectText(site)} in ${site.owner}`).sort();
    const advice = staging?.last ? "let `finalRead` wait for it" : "set `until` beyond it";
    return `runs end without waiting for the unref'ed ${timers.join(", ")}; to test a timer's work, ${advice}`;
  },
  refusedTimer: (owner, subject) =>
    `runs end before the ${subject} in ${owner} does something that the search refuses, such as real I/O; to see what, set \`until\` beyond that firing`,
  timerData: (owner, subject) =>
    `${owner} is not compared between runs of different lengths, because the ${subject} keeps changing it; set \`until\` to give them one length`,
  signal: (owner, subject) =>
    `no signal is sent, although ${owner} listens for ${subject}; to test the listener, return it as a method and call that from another node`,
  clockInStep: (_, subject) =>
    `the clock never jumps within a step, although ${subject} reads it twice in one; if something can expire between the readings, read it only once`,
  importInStep: (owner, subject) =>
    `nothing else runs in ${owner} during ${subject}; to find races around it, get that file with \`load\``,
  sampledState: (_, subject) =>
    `the nodes share ${subject}, which was compared after only some steps, so a change that is undone can be missed; get the code with \`load\` to give each node its own`,
  sampledCopies: (_, subject) =>
    `a store or a condition uses ${subject}, which a node may change, and only some runs were checked for that; keep it in a store, or freeze it if it is constant`,
  builtInState: (_, subject) =>
    `the nodes share ${subject}, which is not watched and which a crash does not reset; keep it in a variable of a module`,
  largeGlobal: (_, subject) =>
    `the nodes share the global ${subject}, which is too large to watch completely; create it inside the node, or keep it in a store`,
  ambiguousClass: (_, subject) =>
    `several classes are named ${subject}, and \`instanceof\` can confuse their copies; if the code tests for one, rename it`,
  addon: (owner, subject) =>
    `the native function ${subject} is assumed only to compute, and really runs when ${owner} calls it; if it has side effects, give its module a stand-in`,
  severalRows: (owner, subject) =>
    `in ${owner}, ${subject} or a concurrent request writes several rows at once, which can hide a deadlock; \`postgres({ overlap: "rows" })\` pauses after each row`,
  oldSnapshot: (owner, subject) =>
    `in ${owner}, nothing committed between the snapshot and the first write of ${subject} or of a concurrent statement; \`postgres({ overlap: "rows" })\` pauses there`,
  severalReads: (owner, subject) =>
    `in ${owner}, commits between the reads within ${subject} and its functions were not explored; if those reads must agree, use one statement, a lock or REPEATABLE READ`,
  repeatedConflict: (owner, subject) =>
    `in ${owner}, ${subject} can get error 40001 sooner and more often than was explored, while a SERIALIZABLE commit is in progress; retry the transaction several times, with a wait`,
  queryLocks: (owner, subject) =>
    `in ${owner}, no request ran while ${subject} was taking its locks; check that it runs in a transaction, and locks rows in a fixed order`,
  secondIndex: (owner, subject) =>
    `in ${owner}, ${subject} can get error 23505 from another unique index if a concurrent insert has the same values, which was not explored; retry that error, or use ON CONFLICT DO NOTHING without a target`,
  sessionLock: (owner, subject, { faults }) =>
    faults.outage
      ? undefined
      : `${owner} never ends an idle session, which would release the lock of ${subject} under its holder; \`faults: { outage: 1 }\` tries that`,
  longLease: (_, subject, { faults, maxPause }) =>
    faults.late
      ? `a slow call might not outlast a lease in ${subject} that lasts more than ${formatCount(maxPause)} ms, or that ends far ahead; to try that, add a time longer than the lease to \`stalls\``
      : undefined,
  slowWait: (_, subject, settings) =>
    `a race is missed if it needs both a delay in a short wait of ${subject}, such as connecting or reading a body, and a second delay; ${delaysOption(settings, 2)} tries more`,
  longOutage: (owner, subject, { refusals }) =>
    `an outage of ${owner} ends before ${subject} gives up connecting; raise \`refusals\` from ${refusals} for longer ones`,
  loading: (owner, subject, { faults }) =>
    faults.outage
      ? `after an outage, ${owner} never answers ${subject} with LOADING, as a server does while it reads its data; retry that error, or use a client that waits for it, such as ioredis`
      : undefined,
  tie: (owner, subject) =>
    `${owner} does not try each order of the rows that tie in ${subject}; if it matters, add a unique column to ORDER BY`,
  collation: (owner, subject) =>
    `${owner} sorts text by its bytes in ${subject}; set the store's \`collation\` to that of production, such as "en_US.UTF-8"`,
  statistics: (owner, subject) =>
    `the statistics of ${owner} show no counts, ages or idle sessions to ${subject}; test the code that reacts to them separately`,
  clientTime: (owner, subject) =>
    `${subject} compares with the client's time, but clock skew with ${owner} and mixed request speeds were not explored; if the other value comes from now(), compare with now()`,
  shortBody: (_, subject) =>
    `the short body of ${subject} never breaks after its headers; if it is longer in production, test with more than 1,460 bytes`,
  downtime: (_, subject, { refusals }) =>
    `after a crash, ${subject} listens again before a client gives up; raise \`refusals\` from ${refusals} for slower restarts`,
};

const maxSubjectLength = 60;

function subjectText({ subject, source }: Pick<OmissionSite, "subject" | "source">): string {
  const text = shorten(subject, maxSubjectLength);
  return `\`${text}\`${source ? ` at ${relative(".", source.file)}:${source.line}` : ""}`;
}

/** A hint for a failure whose cause may be the microseconds of a timestamp, which are easy to overlook in a trace. */
export function clientTimeNotes({ name, omissions, takesTime, hasCoarseClock }: ServerSearch): string[] {
  const subject = omissions.get("clientTime");
  if (subject === undefined || takesTime || hasCoarseClock) return [];
  return [
    `${subjectText({ subject })} gets a time without microseconds, which is before a now() of ${name} from the same millisecond; if that causes the failure, compare with now(), or keep the timestamp as text`,
  ];
}

/** One omission for each kind among `sites`, in a fixed order. A line of the user's is preferred to one of a package. */
export function omissionsOf(sites: readonly OmissionSite[], settings: Settings): Omission[] {
  return Object.entries(wordings).flatMap(([kind, wording]) => {
    const all = sites.filter((site) => site.kind === kind);
    const site = all.find(({ source }) => !source?.file.includes("node_modules")) ?? all[0];
    const message = site && wording(site.owner, subjectText(site), settings, all);
    return message ? { kind, subject: site.subject, ...(site.source && { source: site.source }), message } : [];
  });
}
