/**
 * Makes the statistics views repeatable. The server counts nothing (`track_counts` is off), so the counters of tables and
 * indexes are 0. The views of sessions and locks leave out Lockstep's own connection, its spare ones, and real times.
 */

/** The name by which the views recognize the admin connection of a working copy. */
export const adminName = "lockstep admin";

/** Match the canonical spelling of code that reads any statistics, and of code that can see other sessions. */
export const statisticsView = /\bpg_stat(?:io)?_\w/;
export const sessionView = /\bpg_(?:locks|stat_activity|stat_progress_\w+)\b/;

const adminPids = `(select pid from pg_stat_get_activity(null) where application_name = '${adminName}')`;

/** Replaces a view with its rows that satisfy `condition`. Each time becomes the present one, and each transaction id NULL. */
const restrict = (view: string, condition: string): string => `
  do $$ begin
    execute format($v$create or replace view pg_catalog.${view} as select %s from (%s) v where ${condition}$v$,
      (select string_agg(format(case atttypid
          when 'timestamptz'::regtype then 'case when %1$I is not null then now() end as %1$I'
          when 'xid'::regtype then 'null::xid as %I' else '%I' end, attname), ',' order by attnum)
        from pg_attribute where attrelid = '${view}'::regclass and attnum > 0),
      rtrim(pg_get_viewdef('${view}'), ';'));
  end $$;`;

export const statisticsViews = `
set allow_system_table_mods = on;
${restrict("pg_stat_activity", `datname = current_database() and state <> 'idle' and pid not in ${adminPids}`)}
${restrict("pg_locks", `pid not in ${adminPids} and (granted or not pg_blocking_pids(pid) && array${adminPids})`)}
reset allow_system_table_mods;`;
