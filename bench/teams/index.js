/** Drives server.py. `RACE` names the action that loses its transaction, and `ALONE` turns off `overlap`. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { request } from "node:http";
import { json } from "node:stream/consumers";

let port;

async function startServer() {
  const options = { cwd: import.meta.dirname, stdio: ["pipe", "pipe", "inherit"] };
  const server = spawn("python3", ["server.py", process.env.RACE ?? ""], options);
  const [line] = await once(server.stdout, "data");
  for (const handle of [server, server.stdin, server.stdout]) handle.unref();
  return Number(line);
}

async function post(...words) {
  const sent = request({ host: "127.0.0.1", port, method: "POST", path: `/${words.join("/")}` }).end();
  const [response] = await once(sent, "response");
  return json(response);
}

const handlerOf = (name) => [name, (_, args) => post(name, ...Object.values(args))];

export default {
  model: "teams.spec",
  system: {
    async start({ Teams, Seats }) {
      port ??= await startServer();
      await post("reset", Teams, Seats);
    },
    actions: Object.fromEntries(["join", "leave", "earn", "spend", "close", "reopen"].map(handlerOf)),
    async shows() {
      const { members, credits, closed } = await post("show");
      return { members: new Map(members), credits: new Map(credits), closed };
    },
    answers: ["done"],
    // An earlier build needs `true`.
    overlap: !process.env.ALONE,
  },
};
