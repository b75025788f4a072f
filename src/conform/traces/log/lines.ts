/** The former name of the input layer's `ByteSource`. */
export type { ByteSource as OpenLog } from "../../input/index.ts";
