/**
 * The server's functions for text that exists only at run time: a time such as `'now'`, the argument of EXECUTE, and the
 * name of a setting. They do for that text what `sql-text.ts` does for the text of a request.
 */
import { isSearching, report } from "./instrumentation.ts";
import { clockKeywords, redirectedSettings } from "./sql-text.ts";

const keywords = Object.keys(clockKeywords).join("|");

/**
 * Replaces the input function of a type, through which every text becomes a time: a literal, a parameter, a cast, an
 * element of an array or range, and a field of JSON. A function's plan keeps the value of a literal, which the event reports.
 */
const timeInput = (type: string): string => `
create function lockstep.${type}_in(input lockstep.c_string, element oid, modifier int) returns ${type}
stable strict language plpgsql as $$
declare
  given text collate "C" := input;
  word text := substring(lower(given) from '(?<![a-z/_])(now|today|tomorrow|yesterday)(?![a-z/_])');
  stack text;
begin
  if word is not null then
    perform ${type}_in(given::cstring${type === "date" ? "" : ", element, modifier"});
    get diagnostics stack = pg_context;
    if ${isSearching} then ${report("'timeWord', strpos(stack, chr(10)) > 0")}; end if;
    given := case word when 'now' then to_json(now()::${type}) #>> '{}' else regexp_replace(given, word,
      to_char(now()::date + case word when 'today' then 0 when 'tomorrow' then 1 else -1 end, ' YYYY-MM-DD '), 'i') end;
  end if;
  return ${type}_in(given::cstring${type === "date" ? "" : ", element, modifier"});
end $$;
update pg_type set typinput = 'lockstep.${type}_in'::regproc where oid = '${type}'::regtype;`;

export const dynamicSqlFunctions = String.raw`
-- PL/pgSQL accepts no cstring, so this ordinary type has the same representation.
create type lockstep.c_string;
create function lockstep.c_string_in(cstring) returns lockstep.c_string immutable strict language internal as 'cstring_in';
create function lockstep.c_string_out(lockstep.c_string) returns cstring immutable strict language internal as 'cstring_out';
create type lockstep.c_string (input = lockstep.c_string_in, output = lockstep.c_string_out, like = cstring);
${Object.values(clockKeywords).map(timeInput).join("")}

-- Rewrites the clock keywords. The event lets the lexer check the result, and find what else the statement does.
create function lockstep.dynamic_sql(sql text) returns text strict language plpgsql as $f$
declare
  rest text collate "C" := sql;
  result text := '';
  previous text := '';
  depth int := 0;
  token text;
  tag text;
begin
  while rest ~* '${keywords}' loop
    tag := case when depth = 0 then substring(rest from $p$^\$(?:[A-Za-z_\u0080-\uffff][\w\u0080-\uffff]*)?\$$p$) end;
    token := case
      when depth > 0 then substring(rest from $p$^(?:/\*|\*/|.)$p$)
      when tag is not null then tag || split_part(rest, tag, 2) || tag
      else substring(rest from $p$^(?:--[^\n\r]*|/\*|[eE]'(?:[^'\\]|\\.|'')*'|(?:'[^']*')+|"[^"]*"|[\w$\u0080-\uffff]+|\s+|.)$p$) end;
    rest := substr(rest, length(token) + 1);
    result := result || case
      when depth > 0 then token
      when tag is not null and previous in ('as', 'do') then tag || lockstep.dynamic_sql(split_part(token, tag, 2)) || tag
      when token ~ '^''.*''$' and previous in ('as', 'do')
        then quote_literal(lockstep.dynamic_sql(replace(substr(token, 2, length(token) - 2), '''''', '''')))
      when token ~* '^(${keywords})$' and previous not in ('as', '.')
        then format('pg_catalog."%s"%s', lower(token collate "C"), case when rest !~ $p$^(\s|--[^\n\r]*[\n\r]|/\*([^*]|\*(?!/))*\*/)*\($p$ then '()' end)
      else token end;
    if token = '/*' then depth := depth + 1;
    elsif token = '*/' then depth := depth - 1;
    elsif depth = 0 and token !~ $p$^(\s|--)$p$ then previous := lower(token);
    end if;
  end loop;
  if ${isSearching} then ${report("'sql', result || rest")}; end if;
  return result || rest;
end $f$;

create function lockstep.setting_name(name text) returns text immutable language sql
  return case when lower(name) = any ('{${redirectedSettings}}') then 'lockstep.' || name else name end;

-- A request may block after it has set a timeout, and cannot be asked for the value then.
alter function set_config rename to real_set_config;
create function pg_catalog.set_config(text, text, bool) returns text language plpgsql as $$
declare
  value text;
begin
  if lockstep.setting_name($1) is not distinct from $1 then return real_set_config($1, $2, $3); end if;
  -- A real setting validates the value, and chooses its unit.
  if $2 is not null then value := real_set_config('lock_timeout', $2, true); end if;
  perform real_set_config('lock_timeout', '0', true);
  value := real_set_config(lockstep.setting_name($1), value, $3);
  if ${isSearching} then ${report("'timeout', lower($1), value")}; end if;
  return value;
end $$;`;
