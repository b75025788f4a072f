/** Results and their runs, as data to draw from. */
export type * from "./data.ts";
