// Speaks beanstalkd's protocol. Nothing here depends on Lockstep.
import { connect } from "node:net";

/** `send` uses one connection for each `sender`, and returns the first two words of the reply, and its body. */
export async function clientOf({ port, signal }) {
  const connections = {};
  const open = () => {
    const socket = connect({ host: "127.0.0.1", port, signal }).setEncoding("utf8");
    return { socket, chunks: socket[Symbol.asyncIterator]() };
  };
  async function send(sender, command) {
    connections[sender] ??= open();
    const { socket, chunks } = connections[sender];
    socket.write(`${command}\r\n`);
    for (let reply = ""; ; ) {
      const chunk = await chunks.next();
      if (chunk.done) throw new Error("beanstalkd has closed the connection");
      reply += chunk.value;
      const parts = reply.split("\r\n");
      const [word, value] = parts[0].split(" ");
      const hasBody = word === "OK" || word === "RESERVED";
      if (parts.length > (hasBody ? 2 : 1)) return { word, value, body: parts[1] };
    }
  }
  // The server listens before it has read its log, and answers only after that.
  await send("admin", "use default");
  return { send };
}
