/** Describes the state of a PostgreSQL store after a request: its committed rows, its sessions, and its key. */
import { digest } from "../core/bytes.ts";
import type { Observation, Reply, ServerRequest, SessionFacts } from "../core/server.ts";
import { endOfWait, expiryOf, refuseQueueCycles, type Waits, waitsOf } from "./lock-waits.ts";
import { joined } from "./messages.ts";
import type { Session } from "./session.ts";
import type { Effects, Sessions } from "./sessions.ts";
import { type KeyStep, noPast, type Past, pastAfter, ranksOf, rowsKey, type Sensitivity } from "./state-key.ts";
import { sessionView } from "./statistics.ts";
import type { CommittedData } from "./working-copy.ts";

export interface PostgresObservation extends Observation {
  readonly data: CommittedData;
  readonly past: Past;
}

export interface ObservedStep {
  readonly before: PostgresObservation;
  readonly request: ServerRequest;
  readonly reply: Reply;
}

export async function observe(sessions: Sessions, step: ObservedStep | undefined): Promise<PostgresObservation> {
  const { copy, counters, effects, isExact } = sessions;
  const open = new Map(sessions.open);
  const waits = await waitsOf(copy, open.values());
  await refuseQueueCycles(copy, open.values(), waits);
  const facts = Array.from(open.keys(), (id) => factsOf(id, open, waits));
  // A paused ALTER TABLE holds a lock that would make the rows unreadable, which costs a new copy of the database.
  const keepsRows =
    step &&
    (step.reply.isPaused || !(isExact || copy.hasDdl)) &&
    !mayHaveCommitted(effects, open.get(step.request.session), step.request);
  const readable = await copy.read(keepsRows ? step.before.data.tables : undefined);
  if (!readable) await sessions.releaseAll();
  const data = readable ?? (await copy.read(undefined))!;
  const seen = { entries: data.tables, data, needsReset: !readable };
  if (isExact) return { ...seen, key: undefined, sessions: facts, past: noPast };
  let past = step?.before.past ?? noPast;
  if (step?.request.kind === "outage") past = { ...past, transactions: new Map(), customizations: new Map() };
  else if (step && step.request.kind !== "receive")
    past = pastAfter(past, keyStepOf({ open, effects }, step, data, facts));
  const allWrites = [...open.values()].flatMap(({ writes }) => writes);
  const keyed = facts.map((one) => {
    const session = open.get(one.session)!;
    const { settings, statements, outbox, writes } = session;
    const remembered = [past.transactions.get(one.session), past.customizations.get(one.session)];
    const prepared = Array.from(statements.values(), ({ body }) => body).sort();
    const key = digest(
      remembered,
      settings,
      prepared,
      joined(outbox),
      ranksOf(writes, allWrites, data),
      expiryOf(session),
      counters.keyOf(one.session, session),
    );
    return { ...one, key };
  });
  keyed.sort((one, other) => (one.key < other.key ? -1 : Number(one.key > other.key)));
  const positionOf = (id: number) => keyed.findIndex(({ session }) => session === id);
  const parts = keyed.map(({ key, waitsFor, resumesAt }) => [key, waitsFor.map(positionOf).sort(), String(resumesAt)]);
  return {
    key: digest(rowsKey(data), data.sequences, counters.key, past.schema, parts),
    sessions: keyed,
    ...seen,
    past,
  };
}

function mayHaveCommitted(
  { code, tags, events }: Effects,
  session: Session | undefined,
  { kind }: ServerRequest,
): boolean {
  if (kind === "close" || (String(tags) === "ROLLBACK" && events.length === 0)) return false;
  return (
    !session?.isInTransaction ||
    /\bcommit\b|(?:^|; ?)end(?: work| transaction)?(?: and(?: no)? chain)? ?(?:;|$)/.test(code)
  );
}

function factsOf(id: number, open: ReadonlyMap<number, Session>, waits: Waits): SessionFacts {
  const session = open.get(id)!;
  const { running, backend, outbox, isInTransaction, mayHoldLocks } = session;
  const holders = [...open].filter(([, other]) => waits.get(backend.pid)?.includes(other.backend.pid));
  return {
    session: id,
    // The timeout of a holder would end the wait too. Resuming at that time reports it.
    resumesAt:
      running &&
      Math.min(
        endOfWait(session, waits).at,
        ...[session, ...holders.map(([, other]) => other)].map((one) => expiryOf(one)[0]),
      ),
    waitsFor: holders.map(([other]) => other),
    hasOutput: outbox.length > 0,
    closing: running ? "deferred" : isInTransaction || mayHoldLocks ? "visible" : "invisible",
  };
}

/**
 * Matches code that may lock, undo or queue something without reporting a row. A trigger that returns null skips a locked row,
 * and the branches of a function lock different tables.
 */
const hiddenEffect =
  /\b(?:for (?:update|share|no key|key share)|do update|merge|lock|truncate|rollback|exception|return null|end (?:if|case|loop)|set local)\b|advisory|notify|set_config/;

function keyStepOf(
  { open, effects }: Pick<Sessions, "open" | "effects">,
  { before, request, reply }: ObservedStep,
  after: CommittedData,
  facts: readonly SessionFacts[],
): KeyStep {
  const { code, tags, events, customizes } = effects;
  const { kind, session: id } = request;
  const session = open.get(id);
  const isOpen = session?.isInTransaction ?? false;
  const earlier = before.past.transactions.get(id)?.sensitivity ?? "none";
  const isFinished = tags.length > 0 && !reply.isBlocked && !reply.isError && !session?.pipeline;
  const isBegin =
    isFinished &&
    earlier === "none" &&
    !session?.listens &&
    tags.every((tag) => /^(?:BEGIN|START TRANSACTION|SET)$/.test(tag));
  const pause = session?.running?.pause;
  const isClosed = kind === "close";
  return {
    session: id,
    request:
      kind === "send" || (session?.running && session.running.start !== request.now)
        ? [request.settings, request.bytes, request.now]
        : undefined,
    answer: pause?.answer ?? reply.bytes,
    pause: pause && { isAtCommit: pause.event[1] === "commit", row: pause.event.slice(3, 5) },
    writes: events.flatMap((event): unknown[] => {
      if (event[0] === "row") return [[...event.slice(2, 5), event[6]]];
      return event[0] === "table" && code.includes("truncate") ? ["truncate"] : [];
    }),
    blockers: facts.find((one) => one.session === id)?.waitsFor ?? [],
    sensitivity: !isOpen || isBegin ? "none" : earlier === "all" ? earlier : sensitivityOf(session!),
    customizes,
    hasDdl: events.some(([event]) => event === "ddl"),
    isPrivate:
      isBegin || (isClosed && before.sessions.some((one) => one.session === id && one.closing === "invisible")),
    hidesEffects: customizes || hiddenEffect.test(code),
    testsLocks: /skip locked|nowait|try_advisory/.test(code) || sessionView.test(code),
    mayCommit: mayHaveCommitted(effects, session, request),
    isOpen,
    isClosed,
    before: before.data,
    after,
  };
}

/** A listener collects notifications while it is in a transaction. */
function sensitivityOf({ isolation, listens, mayHaveCursor }: Session): Sensitivity {
  if (listens || mayHaveCursor || isolation === undefined || isolation === "serializable") return "all";
  return isolation === "repeatable read" ? "commits" : "none";
}
