/** Checks what `hyparquet` trusts: the lengths in page headers, on which it could loop, and the pages' checksums. */
import { crc32 } from "node:zlib";
import type { ColumnMetaData } from "hyparquet";
import { parquetHeader } from "hyparquet/src/column.js";
import { damaged } from "./record-file.ts";

const isWithin = (length: unknown, max: number): boolean => typeof length === "number" && length >= 0 && length <= max;

/** Checks the pages of one column of a row group. */
export function checkPages(file: ArrayBuffer, column: ColumnMetaData): void {
  const start = Number(column.dictionary_page_offset || column.data_page_offset);
  const size = Number(column.total_compressed_size);
  if (!isWithin(start + size, file.byteLength)) throw damaged("a column ends outside the file");
  const reader = { view: new DataView(file, start, size), offset: 0 };
  for (let valuesLeft = Number(column.num_values); valuesLeft > 0; ) {
    const header = parquetHeader(reader);
    const { compressed_page_size: length, data_page_header: v1, data_page_header_v2: v2 } = header;
    const values = (v1 ?? v2)?.num_values ?? 0;
    const levels = v2 ? [v2.repetition_levels_byte_length, v2.definition_levels_byte_length] : [];
    const fits = isWithin(length, size - reader.offset) && levels.every((part) => isWithin(part, length));
    if (!fits || !isWithin(values, valuesLeft)) throw damaged("a page has the wrong length");
    const page = new Uint8Array(file, start + reader.offset, length);
    if (header.crc !== undefined && crc32(page) !== header.crc >>> 0) throw damaged("a checksum does not match");
    reader.offset += page.length;
    valuesLeft -= values;
  }
}
