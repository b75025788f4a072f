/** The box office of `sequelize.js` with six routes. Its sales and refunds do not lock their show. */
import express from "express";
import { DataTypes, Sequelize } from "sequelize";

const db = new Sequelize(process.env.DATABASE_URL, { logging: false, define: { timestamps: false } });
const User = db.define("user", { name: DataTypes.TEXT });
const Show = db.define("show", { seats: DataTypes.INTEGER });
const Ticket = db.define("ticket", { buyer: DataTypes.INTEGER });

const withShow = (work) =>
  db.transaction(async (transaction) => work(await Show.findByPk(1, { transaction }), { transaction }));

async function sell(name) {
  const user = await User.findOne({ where: { name } });
  return withShow(async (show, within) => {
    if (show.seats < 1) return 409;
    await show.update({ seats: show.seats - 1 }, within);
    await Ticket.create({ buyer: user.id }, within);
    return 201;
  });
}

const refund = (id) =>
  withShow(async (show, within) => {
    if ((await Ticket.destroy({ where: { id }, ...within })) === 0) return 404;
    await show.update({ seats: show.seats + 1 }, within);
    return 204;
  });

const signUp = (name) =>
  User.create({ name }).then(
    () => 201,
    () => 409,
  );

await db.authenticate();
express()
  .use(express.json())
  .post("/tickets", async ({ body }, response) => response.status(await sell(body.name)).end())
  .delete("/tickets/:id", async ({ params }, response) => response.status(await refund(params.id)).end())
  .put("/tickets/:id", async ({ params: { id }, body }, response) => {
    const user = await User.findOne({ where: { name: body.name } });
    const [count] = await Ticket.update({ buyer: user.id }, { where: { id } });
    response.status(count > 0 ? 204 : 404).end();
  })
  .post("/users", async ({ body }, response) => response.status(await signUp(body.name)).end())
  .post("/seats", async (_, response) => response.json(await Show.increment("seats", { where: { id: 1 } })))
  .get("/tickets", async (_, response) => response.json(await Ticket.findAll({ order: ["id"] })))
  .listen(3000, "127.0.0.1");
