/** A client that sends lines as they are, and returns the bytes of each reply. */
import { connect } from "node:net";
import { valueAt } from "../../../src/explore/databases/redis/resp.ts";

/** A number sleeps for that long. The result also has the pushed messages, and ends early if the connection is lost. */
export async function script(port, lines) {
  const replies = [];
  let [input, wake] = ["", undefined];
  const socket = connect(port, "127.0.0.1").setEncoding("latin1");
  socket.on("error", () => wake?.()).on("close", () => wake?.());
  socket.on("data", (bytes) => {
    input += bytes;
    for (let value = valueAt(input); value; value = valueAt(input)) {
      input = input.slice(value.bytes.length);
      replies.push(value.bytes);
      if (!value.items?.[0]?.text?.endsWith("message")) wake?.();
    }
  });
  for (const line of lines) {
    if (socket.destroyed) break;
    await new Promise((resolve) => {
      wake = typeof line === "number" ? undefined : resolve;
      if (wake) socket.write(`${line}\r\n`);
      else setTimeout(resolve, line);
    });
  }
  socket.destroy();
  return replies;
}
