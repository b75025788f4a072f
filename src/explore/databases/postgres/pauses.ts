/**
 * Pauses a request inside the server, so that other requests can overlap with it. At a pause, the backend reports an
 * event and waits for an advisory lock that the admin connection holds. To the search, that is a blocked request which
 * can resume at once. No SQL is split or wrapped, so a pause is only a delay that any server could have.
 *
 * If a statement and its commit were one step, a race within `INSERT … WHERE NOT EXISTS` would pass. Pauses at rows are
 * an option, because their cost grows with the data. Pausing between reads would need a server extension, so the
 * verdict names such reads instead.
 */
import type { Overlap } from "../core/server.ts";
import type { Backend } from "./backend.ts";
import { isSearching, report, valueIn } from "./instrumentation.ts";

/** The bits of the sequence `lockstep.pause_points`, which say where the running request pauses. */
const points = { commit: 1, commitAfterTriggers: 2, rows: 4 } as const;
const pausesAt = (point: keyof typeof points): string => `${valueIn("pause_points")} & ${points[point]} > 0`;

/** The first key of the advisory locks. The second is the number of the pause. */
const lockClass = 0x4c6f636b;

/** A row in this table runs a trigger at the commit. Tools that list the user's tables skip its schema. */
const commits = "information_schema.lockstep_commits";
const resetsPerTruncation = 500;
const isReadOnly = "real_current_setting('transaction_read_only')::bool";

/** The SQL that the triggers of `instrumentation.ts` call. */
export const pauseFunctions = `
${["pause_points", "pause_number", "pause_rows"].map((name) => `create sequence lockstep.${name} minvalue 0; grant all on lockstep.${name} to public;`).join("")}

-- Returns false, so that it can be the condition of a trigger that never fires.
create function lockstep.pause(point text, t oid default null, content json default null, place tid default null)
returns bool language plpgsql as $$
declare
  number int := ${valueIn("pause_number")};
begin
  if point in ('table', 'row') and not ${pausesAt("rows")} then return false; end if;
  ${report("'pause', point, t, (select relname from pg_class where oid = t), content::text, place")};
  perform pg_advisory_lock_shared(${lockClass}, number), pg_advisory_unlock_shared(${lockClass}, number);
  return false;
end $$;

create table ${commits} (is_last bool);
grant insert on ${commits} to public;

create function lockstep.pause_at_commit() returns void language plpgsql as $$
begin
  if real_current_setting('lockstep.pauses_at_commit', true) = 'on' or ${isReadOnly} then return; end if;
  perform set_config('lockstep.pauses_at_commit', 'on', true);
  insert into ${commits} values (false);
end $$;

-- The second row puts the pause behind the user's deferred triggers, and outlasts SET CONSTRAINTS ALL IMMEDIATE.
create function lockstep.at_commit() returns trigger language plpgsql as $$
begin
  if not ${pausesAt("commit")} then
    if not ${pausesAt("commitAfterTriggers")} then return null; end if;
    -- Deferred keys and foreign keys are internal triggers. They take locks, so they cannot race with a commit.
    perform from pg_trigger where tgdeferrable and not tgisinternal and tgrelid <> tg_relid;
    if not found then return null; end if;
  end if;
  if new.is_last or ${isReadOnly} then perform lockstep.pause('commit');
  else
    set constraints information_schema.lockstep_commit deferred;
    insert into ${commits} values (true);
  end if;
  return null;
end $$;
create constraint trigger lockstep_commit after insert on ${commits} initially deferred
  for each row execute function lockstep.at_commit();
alter table ${commits} enable always trigger lockstep_commit;

-- A request that writes to a table and then runs DDL may need a stronger lock on that table, so two of them can deadlock.
create function lockstep.pause_at_next_ddl() returns text language sql
  return set_config('lockstep.writing_request', extract(epoch from real_statement_timestamp())::text, true);

create function lockstep.before_ddl() returns event_trigger language plpgsql as $$
begin
  if real_current_setting('lockstep.writing_request', true) = extract(epoch from real_statement_timestamp())::text
    and ${pausesAt("commit")} then
    perform set_config('lockstep.writing_request', '', true), lockstep.pause('ddl');
  end if;
  -- With CONCURRENTLY, it runs further DDL in a mode that forbids deferring a trigger.
  if tg_tag = 'REFRESH MATERIALIZED VIEW' and ${isSearching} then perform lockstep.pause_at_commit(); end if;
end $$;
create event trigger lockstep_before_ddl on ddl_command_start execute function lockstep.before_ddl();
alter event trigger lockstep_before_ddl enable always;

-- The condition of an AFTER trigger runs straight after each row. A BEFORE trigger would change the locks that are taken.
create function lockstep.pause_at_rows(t regclass) returns void language plpgsql as $$
declare
  create_trigger text := $t$create trigger %1$s after %2$s on %3$s for each row
    when (real_current_setting('lockstep.searching') = 'on' and lockstep.pause('row', %4$s.tableoid, to_json(%4$s), %5$s))
    execute function lockstep.report_write(); alter table only %3$s enable always trigger %1$s$t$;
begin
  if ${valueIn("pause_rows")} is null then return; end if;
  execute format(create_trigger, 'lockstep_written', 'insert or update', t, 'new', 'new.ctid');
  execute format(create_trigger, 'lockstep_deleted', 'delete', t, 'old', 'null');
end $$;`;

/** Makes a database give its tables the triggers that `overlap: "rows"` needs. */
export const enableRowPauses = "select nextval('lockstep.pause_rows')";

/** The admin connection's side of the pauses in one working copy. */
export class Pauses {
  readonly overlap: Overlap;
  readonly #admin: Backend;
  /** The number of the lock at which the next pause waits. Numbers are never used again. */
  #number = 1;
  #holdsLock = false;
  #points: number | undefined;
  #resets = 0;

  constructor(admin: Backend, overlap: Overlap) {
    this.#admin = admin;
    this.overlap = overlap;
  }

  /**
   * Prepares for a request that is about to start or resume, and then ends the pause with the number `resumed`, if any.
   * A request that `onlyCommits` is already a step of its own, so it pauses only if the user's triggers can run in it.
   */
  async prepare(onlyCommits: boolean, resumed: number | undefined): Promise<void> {
    if (this.overlap === "none") return this.disable();
    const calls = this.#select(
      (onlyCommits ? points.commitAfterTriggers : points.commit) | (this.overlap === "rows" ? points.rows : 0),
    );
    if (!this.#holdsLock)
      calls.push(`pg_advisory_lock(${lockClass}, setval('lockstep.pause_number', ${this.#number})::int)`);
    this.#holdsLock = true;
    if (resumed !== undefined) calls.push(`pg_advisory_unlock(${lockClass}, ${resumed})`);
    await this.#call(calls);
  }

  /** Returns the number of the pause that the running request has just reported. */
  claim(): number {
    this.#holdsLock = false;
    return this.#number++;
  }

  /** Call it before cancelling a request: a function may catch the error, and go on to its commit. */
  disable(): Promise<void> {
    return this.#call(this.#select(0));
  }

  /** Releases the locks of cancelled requests. No transaction may be open. */
  async reset(): Promise<void> {
    this.#holdsLock = false;
    this.#number++;
    await this.#call(["pg_advisory_unlock_all()"]);
    if (++this.#resets % resetsPerTruncation === 0) await this.#admin.query(`truncate ${commits}`);
  }

  /** Returns the calls that select these `points`. */
  #select(wanted: number): string[] {
    const calls = wanted === this.#points ? [] : [`setval('lockstep.pause_points', ${wanted})`];
    this.#points = wanted;
    return calls;
  }

  async #call(calls: readonly string[]): Promise<void> {
    if (calls.length > 0) await this.#admin.query(`select ${calls}`);
  }
}
