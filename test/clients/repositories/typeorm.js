/** The queries of `server.js`, with TypeORM. */
import { DataSource, EntitySchema } from "typeorm";

const columns = { id: { type: "int", primary: true }, balance: { type: "int" } };
const Account = new EntitySchema({ name: "account", columns });
const db = await new DataSource({ type: "postgres", url: process.env.DATABASE_URL, entities: [Account] }).initialize();

export const inTransaction = (work) => db.transaction(work);
export const read = (manager = db.manager) => manager.find(Account);
export const write = (manager, balance) => manager.update(Account, 1, { balance });
