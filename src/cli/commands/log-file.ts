/** The former place of `openInput`. */
export * from "../host/open-input.ts";
