/** The systems of the `explore` table. Each is a function from the library of a build to the options of `explore`. */

const named = (prefix, count, node) =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`${prefix}${at + 1}`, node]));

/** Three shops that pay the same order, with cockatiel's `retry`. */
async function checkout() {
  const { Bank, Checkout } = await import("../test/integration/explore/checkout.mjs");
  return {
    stores: { db: new Map(), bank: new Bank() },
    nodes: named("shop", 3, ({ db, bank }) => new Checkout(db, bank, (order) => order).pay("o1").catch(() => {})),
    faults: { crash: 1, fail: 1 },
    always: ({ bank }) => Object.keys(bank.charges).length < 2,
  };
}

const accounts = "create table account (id int primary key, balance int); insert into account values (1, 100);";

/** Clients of `pg` that each take 10 from one account. */
const withdrawals =
  (count, node, { tables = "", faults } = {}) =>
  async ({ postgres }) => {
    const db = await postgres({ setup: accounts + tables });
    return {
      stores: { db },
      env: { DATABASE_URL: db.url },
      nodes: named("client", count, node),
      faults,
      atEnd: ({ db }) => db.account[0].balance === 100 - 10 * count,
    };
  };
const withLock = ({ load }) => load("../test/clients/drivers/pg.js").withdraw(true);
const withRetries = ({ load }, name) => load("../test/clients/scripts.js").pay(name);

const application =
  (name, isLocked) =>
  async ({ postgres }) => {
    const { applications, setup, ticketSystem } = await import("../test/clients/tickets/system.js");
    return { ...ticketSystem(await postgres({ setup }), applications[name], isLocked), delays: 1 };
  };

async function operations({ postgres }) {
  const { boxOffice, setup } = await import("../test/clients/tickets/system.js");
  return boxOffice(await postgres({ setup: `${setup}; insert into tickets (buyer) values (2)` }));
}

const jobs =
  (queue, variant) =>
  async ({ postgres, redis }) => {
    const { jobSystem } = await import("../test/clients/jobs/systems.js");
    return jobSystem(queue, variant, { postgres: (setup) => postgres({ setup }), redis });
  };

export const cases = {
  "three shops with in-memory stores, one crash and one failure": checkout,
  "four transactions that lock a row": withdrawals(4, withLock),
  "two retried payments, one crash": withdrawals(2, withRetries, {
    tables: "create table paid (id text primary key)",
    faults: { crash: 1 },
  }),
  "Express and Sequelize with a lost update": application("Sequelize", false),
  "the same with a row lock": application("Sequelize", true),
  "all pairs of six operations of that application": operations,
  "BullMQ with a double charge": jobs("bullmq", "double charge"),
  "BullMQ, fixed": jobs("bullmq", "fixed"),
  "pg-boss with a double charge": jobs("pgBoss", "double charge"),
  "graphile-worker with a double charge": jobs("graphileWorker", "double charge"),
};
