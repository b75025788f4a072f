/** A box office on Express and Sequelize. A sale takes six statements, and locks its show only if `LOCKS` is set. */
import express from "express";
import { DataTypes, Sequelize } from "sequelize";

const db = new Sequelize(process.env.DATABASE_URL, { logging: false, define: { timestamps: false } });
const User = db.define("user", { name: DataTypes.TEXT });
const Show = db.define("show", { seats: DataTypes.INTEGER });
const Ticket = db.define("ticket", { buyer: DataTypes.INTEGER });

async function sell(name) {
  const user = await User.findOne({ where: { name } });
  return db.transaction(async (transaction) => {
    const show = await Show.findByPk(1, { transaction, lock: Boolean(process.env.LOCKS) });
    if (show.seats < 1) return false;
    await show.update({ seats: show.seats - 1 }, { transaction });
    await Ticket.create({ buyer: user.id }, { transaction });
    return true;
  });
}

await db.authenticate();
express()
  .use(express.json())
  .post("/tickets", async ({ body }, response) => response.status((await sell(body.name)) ? 201 : 409).end())
  .listen(3000, "127.0.0.1");
