/** The queries of `server.js`, with Prisma. */
import { PrismaPg } from "@prisma/adapter-pg";
import { PrismaClient } from "@prisma/client";

const db = new PrismaClient({ adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }) });

export const inTransaction = (work) => db.$transaction(work);
export const read = async (tx = db) => tx.account.findMany();
export const write = async (tx, balance) => tx.account.update({ where: { id: 1 }, data: { balance } });
