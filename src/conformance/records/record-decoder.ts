/** The entry point of the child process that `child.ts` starts. It decodes the one file on its standard input. */
import { buffer } from "node:stream/consumers";
import { deserialize, serialize } from "node:v8";
import { decodeRecords } from "./decode.ts";
import type { RecordFile } from "./record-file.ts";

const file = deserialize(await buffer(process.stdin)) as RecordFile;
process.stdout.write(serialize(await decodeRecords(file)));
