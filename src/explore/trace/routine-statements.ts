/** Recognizes the SQL with which drivers and ORMs set up a connection or read the catalogue. Traces leave it out. */

/** Settings that can take part in a race, such as the role, the search path or the isolation level, are not listed. */
const formatSetting =
  /^set (?:session )?(?:time ?zone|names|client_\w+|standard_conforming_strings|(?:date|interval)style|extra_float_digits|application_name)\b/;
const serverQuestion =
  /^(?:show server_version\w*|select (?:\* from )?(?:version|current_schema|current_database)\(\)|select 1\+1 as result)$/;
const catalogueTable =
  /^(?:information_schema\.\w+|(?:pg_catalog\.)?pg_(?:type|range|enum|class|namespace|attribute|attrdef|constraint|index|indexes|tables|views|extension|description|am))$/;

const statementsIn = (sql: string): readonly string[] =>
  sql
    .toLowerCase()
    .replaceAll('"', "")
    .split(";")
    .flatMap((statement) => statement.trim() || []);

/** Whether a query only chooses the formats of its session, or asks which server it has reached. */
export const isConnectionSetup = (sql: string): boolean =>
  statementsIn(sql).every((statement) => formatSetting.test(statement) || serverQuestion.test(statement));

/** Whether a query reads descriptions of types and tables, and no other table. */
export const isCatalogueQuery = (sql: string): boolean =>
  statementsIn(sql).every((statement) => {
    const lists = Array.from(
      statement.matchAll(/\b(?:from|join) ((?:[\w.]+(?: as)?(?: \w+)?, ?)*[\w.]+)/g),
      ([, list]) => list!,
    );
    const tables = lists
      .flatMap((list) => list.split(",").map((item) => item.trim().split(" ")[0]!))
      .filter((table) => !statement.includes(` ${table} as (`));
    const isRead =
      /^(?:select|with)\b/.test(statement) && !/\b(?:insert|update|delete|pg_\w*advisory\w*)\b/.test(statement);
    return isRead && tables.length > 0 && tables.every((table) => catalogueTable.test(table));
  });

/** Whether a query may change the catalogue. TypeORM creates its extensions at every start, which does not count. */
export const changesCatalogue = (sql: string): boolean =>
  statementsIn(sql).some((statement) => /^(?:create(?! extension if not exists)|alter|drop|do)\b/.test(statement));
