// The life of an order in the shop. `cancel` has a race, which FIXED=1 removes.
import { randomUUID } from "node:crypto";
import pg from "pg";

export const db = new pg.Pool({ connectionString: process.env.DATABASE_URL });

function log(msg, { rows: [order] }) {
  if (order && process.env.NODE_ENV !== "test")
    console.log(JSON.stringify({ msg, orderId: order.id, version: order.version, cents: order.total }));
}

const update = (id, changes, condition = "true") =>
  db.query(`update orders set ${changes}, version = version + 1 where id = $1 and ${condition} returning *`, [id]);

export async function place(cents) {
  const id = randomUUID();
  log("order placed", await db.query("insert into orders (id, total) values ($1, $2) returning *", [id, cents]));
  return id;
}

export async function pay(id) {
  log("payment captured", await update(id, "status = 'Paid', paid = total", "status = 'Pending'"));
}

export async function ship(id) {
  log("order shipped", await update(id, "status = 'Shipped'", "status = 'Paid'"));
}

export async function cancel(id) {
  if (process.env.FIXED) return log("order cancelled", await update(id, "status = 'Cancelled'", "status = 'Pending'"));
  const { rows } = await db.query("select status from orders where id = $1", [id]);
  if (rows[0]?.status === "Pending") log("order cancelled", await update(id, "status = 'Cancelled'"));
}
