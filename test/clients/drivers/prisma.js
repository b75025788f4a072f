/** Withdraws 10 from account 1 with Prisma. Without `locks`, an update can be lost. */
import { PrismaPg } from "@prisma/adapter-pg";
import { PrismaClient } from "@prisma/client";

const db = new PrismaClient({ adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }) });

export const withdraw = (locks) =>
  db.$transaction(async (tx) => {
    const where = { id: 1 };
    const { balance } = await tx.account.findUnique({ where });
    await tx.account.update({ where, data: { balance: locks ? { decrement: 10 } : balance - 10 } }); // writes
  });
