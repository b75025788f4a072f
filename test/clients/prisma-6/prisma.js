/** Withdraws 10 from account 1 with Prisma 6. Without `locks`, an update can be lost. */
import { PrismaPg } from "@prisma/adapter-pg";
import { Prisma, PrismaClient } from "@prisma/client";

// Without its own installation, this folder would silently get version 7 from its parent.
if (!Prisma.prismaVersion.client.startsWith("6.")) throw new Error("run `npm run test:install` to install Prisma 6");

const db = new PrismaClient({ adapter: new PrismaPg({ connectionString: process.env.DATABASE_URL }) });

export const withdraw = (locks) =>
  db.$transaction(async (tx) => {
    const where = { id: 1 };
    const { balance } = await tx.account.findUnique({ where });
    await tx.account.update({ where, data: { balance: locks ? { decrement: 10 } : balance - 10 } }); // writes
  });
