/** Finds the columns whose values PostgreSQL generates, and those that refer to them. */
import { textOf } from "../core/bytes.ts";
import type { GeneratedColumn } from "../core/server.ts";
import type { Backend } from "./backend.ts";
import { isUsers } from "./schema.ts";

const columnsSql = `with recursive defaults as (
    select attrelid, attnum, pg_get_expr(adbin, adrelid) as code, coalesce(
      (select refobjid from pg_depend join pg_sequence on seqrelid = refobjid
        where classid = 'pg_attrdef'::regclass and objid = d.oid limit 1),
      (select objid from pg_depend join pg_sequence on seqrelid = objid
        where classid = 'pg_class'::regclass and deptype = 'i' and refobjid = attrelid and refobjsubid = attnum limit 1)) as sequence
    from pg_attribute left join pg_attrdef d on adrelid = attrelid and adnum = attnum
    where attnum > 0 and not attisdropped and attgenerated = '' and (atthasdef or attidentity <> '')
  ), generated as (
    select attrelid, attnum, sequence, case
      when sequence is not null then 'sequence'
      when code ~* '(uuid\\w*|random\\w*)"?\\(' then 'random'
      when code ~* '(now|timestamp)"?\\(|current_timestamp|localtimestamp' then 'clock' end as source
    from defaults
    union select conrelid, conkey[array_position(confkey, attnum)], sequence, source
    from generated join pg_constraint on contype = 'f' and confrelid = attrelid and attnum = any (confkey)
  )
  select json_strip_nulls(json_build_object('table', concat_ws('.', nullif(nspname, 'public'), relname), 'column', attname,
    'source', source, 'sequence', sequence::regclass))
  from generated join pg_attribute using (attrelid, attnum) join pg_class c on c.oid = attrelid
    join pg_namespace n on n.oid = relnamespace
  where source is not null and relkind in ('r', 'p') and ${isUsers("relnamespace")} order by nspname, relname, attnum`;

export const generatedColumnsIn = async (backend: Backend): Promise<GeneratedColumn[]> =>
  (await backend.query(columnsSql)).map(([json]) => JSON.parse(textOf(json!)));
