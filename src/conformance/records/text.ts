/** Reads the text formats: JSON, and CSV with `csv-parse`. */
import { CsvError, parse } from "csv-parse/sync";
import { FormatError, type Row, recordPlace } from "./record-file.ts";

function parseJson(text: string, place: string): unknown {
  try {
    return JSON.parse(text);
  } catch (problem) {
    const hint = "write one array of objects, or one object on each line";
    throw new FormatError(`invalid JSON: ${(problem as Error).message.replace(/\s+/g, " ")}`, hint, place);
  }
}

/** One array of objects, or one object on each line. */
export function readJson(text: string): readonly Row[] {
  if (text.trimStart().startsWith("["))
    return (parseJson(text, "") as readonly unknown[]).map((fields, at) => ({ place: recordPlace(at), fields }));
  return text.split("\n").flatMap((line, at) => {
    const place = `:${at + 1}`;
    return line.trim() ? [{ place, fields: parseJson(line.trim(), place) }] : [];
  });
}

/** Returns the records that are not blank, each with the line on which it begins. */
function csvRecords(text: string) {
  const records: { readonly place: string; readonly cells: readonly string[] }[] = [];
  let line = 1;
  const add = (cells: string[]): null => {
    // A spreadsheet writes an empty row as commas.
    if (cells.some((cell) => cell.trim())) records.push({ place: `:${line}`, cells });
    line += cells.join().split("\n").length;
    return null;
  };
  try {
    parse(text, { record_delimiter: ["\r\n", "\n", "\r"], relax_column_count: true, on_record: add });
  } catch (problem) {
    if (!(problem instanceof CsvError && problem.code.includes("QUOTE"))) throw problem;
    const hint = 'quote the whole cell, and write a quotation mark within it as ""';
    throw new FormatError("a quotation mark is misplaced or not closed", hint, `:${line}`);
  }
  return records;
}

/** CSV whose first record names the columns. An empty cell is a missing field. */
export function readCsv(text: string, required: readonly string[], optional: readonly string[]): readonly Row[] {
  const [header, ...records] = csvRecords(text);
  if (!header) return [];
  const [names, wanted] = [header.cells.map((name) => name.trim()), [...required, ...optional]];
  for (const name of wanted) {
    const count = names.filter((other) => other === name).length;
    if (count > 1 || (count === 0 && required.includes(name)))
      throw new FormatError(
        `the header has ${count === 0 ? "no" : "more than one"} column \`${name}\``,
        `begin the file with a line such as \`${wanted.join()}\``,
        header.place,
      );
  }
  return records.map(({ place, cells }) => {
    if (cells.length !== names.length)
      throw new FormatError(`expected ${names.length} cells, as in the header, not ${cells.length}`, undefined, place);
    return { place, fields: Object.fromEntries(wanted.map((name) => [name, cells[names.indexOf(name)] || null])) };
  });
}
