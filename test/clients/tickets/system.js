/** Five customers want the last four seats, from one node. The tests and the benchmarks share this scenario. */

export const applications = {
  Sequelize: new URL("sequelize.js", import.meta.url),
  "NestJS and TypeORM": new URL("../nest/tickets.ts", import.meta.url),
};

export const setup = `
  create table users (id serial primary key, name text unique);
  create table shows (id serial primary key, seats int);
  create table tickets (id serial primary key, buyer int);
  insert into users (name) values ('a'), ('b'), ('c'), ('d'), ('e');
  insert into shows (seats) values (4)`;

async function buy(_, name) {
  const headers = { "content-type": "application/json" };
  return (await fetch("http://api/tickets", { method: "POST", headers, body: JSON.stringify({ name }) })).status;
}

export const ticketSystem = (db, application, locks) => ({
  stores: { db },
  env: { DATABASE_URL: db.url, LOCKS: locks ? "1" : undefined },
  nodes: { api: async ({ load }) => void (await load(application)), a: buy, b: buy, c: buy, d: buy, e: buy },
  atEnd: ({ db }) => db.tickets.length === 4 && db.shows[0].seats === 0,
});

const send = (method, path, body) =>
  fetch(`http://api${path}`, { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) });

/** Six operations, and so 21 pairs. The database has `setup` and one ticket. */
export const boxOffice = (db) => ({
  stores: { db },
  env: { DATABASE_URL: db.url },
  nodes: { api: async ({ load }) => void (await load(new URL("box-office.js", import.meta.url))) },
  operations: {
    buy: () => send("POST", "/tickets", { name: "a" }),
    refund: () => send("DELETE", "/tickets/1"),
    transfer: () => send("PUT", "/tickets/1", { name: "c" }),
    signUp: () => send("POST", "/users", { name: "f" }),
    addSeat: () => send("POST", "/seats"),
    list: () => send("GET", "/tickets"),
  },
});
