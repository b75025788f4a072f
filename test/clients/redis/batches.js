/** A client that sends pipelines as they are, in a search or to an ordinary server. */
import { connect } from "node:net";
import { valueAt } from "../../../src/explore/databases/redis/resp.ts";

/** Writes commands that `|` separates, and returns the bytes of all their replies. */
export function exchange(socket, batch) {
  const commands = batch.split("|");
  let [input, replies, count] = ["", "", 0];
  socket.write(`${commands.join("\r\n")}\r\n`);
  return new Promise((resolve) => {
    socket.on("data", function read(bytes) {
      input += bytes.toString("latin1");
      for (let value = valueAt(input); value; value = valueAt(input), count++) {
        input = input.slice(value.bytes.length);
        replies += value.bytes;
      }
      if (count < commands.length) return;
      socket.off("data", read);
      resolve(replies);
    });
  });
}

export async function run(port, batches) {
  const socket = connect(port, "127.0.0.1");
  let replies = "";
  for (const batch of batches) replies += await exchange(socket, batch);
  socket.destroy();
  return replies;
}
