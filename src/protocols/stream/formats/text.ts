/** Reads the text formats: words, JSON and CSV. */
import { FormatError, fieldNames, type Row, recordPlace } from "./rows.ts";

const linesOf = (text: string) =>
  text.split("\n").flatMap((line, at) => (line.trim() ? [{ line: line.trim(), place: `:${at + 1}` }] : []));

export function rowOfWords(words: readonly string[], place: string): Row {
  if (words.length < 3 || words.length > 4) throw new FormatError("expected SOURCE TIME KEY [VALUE]", undefined, place);
  const [source, time, key, value] = words;
  return { place, fields: { source, time, key, value } };
}

/** One `SOURCE TIME KEY [VALUE]` on each line. */
export const readWords = (text: string): readonly Row[] =>
  linesOf(text).map(({ line, place }) => rowOfWords(line.split(/\s+/), place));

function parseJson(text: string, place: string): unknown {
  try {
    return JSON.parse(text);
  } catch (problem) {
    const hint = "write one array of objects, or one object on each line";
    throw new FormatError(`invalid JSON: ${(problem as Error).message.replace(/\s+/g, " ")}`, hint, place);
  }
}

/** One array of objects, or one object on each line. */
export const readJson = (text: string): readonly Row[] =>
  text.trimStart().startsWith("[")
    ? (parseJson(text, "") as readonly unknown[]).map((fields, at) => ({ place: recordPlace(at), fields }))
    : linesOf(text).map(({ line, place }) => ({ place, fields: parseJson(line, place) }));

/** Splits CSV into records. A quoted cell may contain commas, line ends and doubled quotes. */
function csvRecords(text: string) {
  const records: { readonly place: string; readonly cells: readonly string[] }[] = [];
  const cell = /(?:"([^"]*(?:""[^"]*)*)"|([^",\r\n]*))(,|\r\n?|\n|$)/y;
  for (let line = 1; cell.lastIndex < text.length; line++) {
    const [place, cells] = [`:${line}`, [] as string[]];
    for (let end = ","; end === ","; ) {
      const found = cell.exec(text);
      if (!found)
        throw new FormatError(
          "a quotation mark is misplaced or not closed",
          'quote the whole cell, and write a quotation mark within it as ""',
          `:${line}`,
        );
      cells.push(found[1]?.replaceAll('""', '"') ?? found[2]!);
      line += found[0].slice(0, found[0].length - found[3]!.length).split("\n").length - 1;
      end = found[3]!;
    }
    if (cells.length > 1 || cells[0]!.trim()) records.push({ place, cells });
  }
  return records;
}

/** CSV whose first record names the columns. An empty cell is a missing field. */
export function readCsv(text: string): readonly Row[] {
  const [header, ...records] = csvRecords(text);
  if (!header) return [];
  const names = header.cells.map((name) => name.trim());
  for (const name of fieldNames) {
    const count = names.filter((other) => other === name).length;
    if (count > 1 || (count === 0 && name !== "value"))
      throw new FormatError(
        `the header has ${count === 0 ? "no" : "more than one"} column \`${name}\``,
        "begin the file with a line such as `source,time,key,value`",
        header.place,
      );
  }
  return records.map(({ place, cells }) => {
    if (cells.length !== names.length)
      throw new FormatError(`expected ${names.length} cells, as in the header, not ${cells.length}`, undefined, place);
    return { place, fields: Object.fromEntries(fieldNames.map((name) => [name, cells[names.indexOf(name)] || null])) };
  });
}
