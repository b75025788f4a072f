/**
 * The server's functions for text that exists only at run time: a time such as `'now'`, and the argument of EXECUTE.
 * They do for that text what `sql-text.ts` does for the text of a request.
 */
import { isSearching, report } from "./instrumentation.ts";
import { clockKeywords } from "./sql-text.ts";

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
  rest text collate "C" := lockstep.with_redirected_settings(sql);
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
end $f$;`;

/** An input function in PL/pgSQL can only raise its errors, so the functions that ask for a soft error must catch them. */
export const softErrorFunctions = `
alter function pg_input_error_info rename to real_pg_input_error_info;
create function pg_catalog.pg_input_error_info(value text, type_name text,
  out message text, out detail text, out hint text, out sql_error_code text) stable strict language plpgsql as $$
declare
  stack text;
begin
  select * into message, detail, hint, sql_error_code from real_pg_input_error_info(value, type_name);
exception when data_exception then
  get stacked diagnostics message = message_text, detail = pg_exception_detail, hint = pg_exception_hint,
    sql_error_code = returned_sqlstate, stack = pg_exception_context;
  if stack !~ 'lockstep[.][a-z]+_in[(]' then raise; end if;
  detail := nullif(detail, '');
  hint := nullif(hint, '');
end $$;
alter function pg_input_is_valid rename to real_pg_input_is_valid;
create function pg_catalog.pg_input_is_valid(text, text) returns bool stable strict language sql
  return (pg_input_error_info($1, $2)).sql_error_code is null;`;
