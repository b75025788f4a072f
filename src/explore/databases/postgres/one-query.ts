/** The client's side of a session that runs one query, for Lockstep's own nodes. */
import { bytesOf } from "../core/bytes.ts";
import { int32, message, messagesIn } from "./messages.ts";

export interface ClientSession {
  /** What the client sends first. */
  readonly opening: string;
  /** What it sends when it has received these bytes. The last answer ends the session. */
  answer(bytes: string): string;
}

export function oneQuerySession(user: string, database: string, sql: string): ClientSession {
  const requests = [message("Q", `${bytesOf(sql)}\0`), message("X")];
  let input = "";
  return {
    opening: message("", `${int32(3 << 16)}user\0${user}\0database\0${database}\0\0`),
    answer(bytes) {
      input += bytes;
      if (!messagesIn(input).some(({ type }) => type === "Z")) return "";
      input = "";
      return requests.shift() ?? "";
    },
  };
}
