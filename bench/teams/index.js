/** Drives server.py. `RACE` names the action that loses its transaction, and `ALONE` turns off `overlap`. */
import { once } from "node:events";
import { request } from "node:http";
import { json } from "node:stream/consumers";
import { server } from "lockstep";

async function post({ port }, ...words) {
  const sent = request({ host: "127.0.0.1", port, method: "POST", path: `/${words.join("/")}` }).end();
  const [response] = await once(sent, "response");
  return json(response);
}

const handlerOf = (name) => [name, (teams, args) => post(teams, name, ...Object.values(args))];

export default {
  model: "teams.spec",
  system: {
    ...server(`python3 server.py ${process.env.RACE ?? ""}`, {
      shared: true,
      setup: (teams, { Teams, Seats }) => post(teams, "reset", Teams, Seats).then(() => teams),
    }),
    actions: Object.fromEntries(["join", "leave", "earn", "spend", "close", "reopen"].map(handlerOf)),
    async shows(teams) {
      const { members, credits, closed } = await post(teams, "show");
      return { members: new Map(members), credits: new Map(credits), closed };
    },
    answers: ["done"],
    overlap: process.env.ALONE ? false : undefined,
  },
};
