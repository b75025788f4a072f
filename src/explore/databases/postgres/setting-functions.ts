/** The server's functions and views that take the name of a setting at run time. They redirect those of `timeouts.ts`. */
import { isSearching, report } from "./instrumentation.ts";
import { redirectedSettingsOf, timeoutNames } from "./timeouts.ts";

export function settingFunctions(version: number): string {
  const names = redirectedSettingsOf(version);
  return String.raw`
create function lockstep.setting_name(name text) returns text immutable language sql
  return case when lower(name) = any ('{${names}}') then 'lockstep.' || lower(name) else name end;

create function pg_catalog.current_setting(text) returns text stable language sql
  return real_current_setting(lockstep.setting_name($1));
create function pg_catalog.current_setting(text, bool) returns text stable language sql
  return real_current_setting(lockstep.setting_name($1), $2);

-- The real setting validates a value, and chooses its unit. Only transaction_timeout would start its timer at once.
create function lockstep.shown_value(name text, value text) returns text strict language plpgsql as $$
declare
  probe text := case lower(name) when 'transaction_timeout' then 'lock_timeout' else name end;
  earlier text := real_current_setting(probe);
begin
  value := real_set_config(probe, value, true);
  perform real_set_config(probe, earlier, true);
  return value;
exception when invalid_parameter_value then
  return real_set_config(name, value, true);
end $$;

-- A request may block after it has set a timeout, and cannot be asked for the value then.
alter function set_config rename to real_set_config;
create function pg_catalog.set_config(text, text, bool) returns text language plpgsql as $$
declare
  value text;
begin
  if lockstep.setting_name($1) is not distinct from $1 then return real_set_config($1, $2, $3); end if;
  value := real_set_config(lockstep.setting_name($1), lockstep.shown_value($1, $2), $3);
  if ${isSearching} then ${report("'timeout', lower($1), value")}; end if;
  return value;
end $$;

-- Completes the redirection in dynamic SQL, where the name or the value may have been computed.
create function lockstep.with_redirected_settings(sql text) returns text strict language plpgsql as $f$
declare
  result text := '';
  parts text[];
begin
  if sql !~* '_timeout' then return sql; end if;
  sql := regexp_replace(sql, $p$^(\s*(?:set|reset|show)\s+(?:local\s+|session\s+)?)(${names.join("|")})\M$p$, '\1lockstep.\2', 'i');
  loop
    parts := regexp_match(sql, $p$^(.*\mlockstep\.(${names.join("|")})\s*(?:=|to\M)\s*)('[^']*'|[-+.\w]+)(.*)$$p$, 'i');
    if parts is null then return sql || result; end if;
    result := case when parts[3] ~* '^default$' then parts[3]
      else quote_literal(lockstep.shown_value(parts[2], btrim(parts[3], ''''))) end || parts[4] || result;
    sql := parts[1];
  end loop;
end $f$;

create function lockstep.milliseconds(value text) returns text immutable language sql
  return (extract(epoch from value::interval) * 1000)::int::text;

create function lockstep.reset_value(name text) returns text stable language plpgsql as $$
declare
  earlier text := real_current_setting(name);
  value text := real_set_config(name, null, true);
begin
  perform real_set_config(name, earlier, true);
  return value;
end $$;

-- The server does not tell where the value of a custom setting comes from.
create function lockstep.setting_source(name text, source text) returns text stable language plpgsql as $$
begin
  if lockstep.setting_name(name) <> name and ${isSearching} then ${report("'settingSource', name")}; end if;
  return source;
end $$;

set allow_system_table_mods = on;
  do $$ begin
    execute format('create or replace view pg_catalog.pg_settings as select %s from pg_show_all_settings()',
      (select string_agg(format(case attname
          when 'setting' then $c$case when name = any ('{${names}}') then lockstep.milliseconds(current_setting(name)) else %I end as %1$I$c$
          when 'reset_val' then $c$case when name = any ('{${names}}') then lockstep.milliseconds(lockstep.reset_value('lockstep.' || name)) else %I end as %1$I$c$
          when 'source' then 'lockstep.setting_source(name, source) as %I' else '%I' end, attname), ',' order by attnum)
        from pg_attribute where attrelid = 'pg_settings'::regclass and attnum > 0));
  end $$;
create or replace rule pg_settings_u as on update to pg_settings where new.name = old.name
  do select set_config(old.name, new.setting, false);
reset allow_system_table_mods;
-- Otherwise only a superuser could name a custom setting in a function's SET clause.
${version < 15 ? "" : `grant set on parameter ${timeoutNames.map((name) => `lockstep.${name}`)} to public;`}`;
}
