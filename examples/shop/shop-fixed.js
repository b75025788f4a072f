// The functions of shop.js, fixed.
import { cache, db } from "./clients.js";

// One statement tests the stock, lowers it and records the order.
export async function order(product, customer) {
  const { rowCount } = await db.query(
    `with taken as (update products set stock = stock - 1 where id = $1 and stock > 0 returning id)
     insert into orders (product, customer) select id, $2 from taken`,
    [product, customer],
  );
  return rowCount > 0;
}

// A retry has the same key, and inserts nothing.
export async function charge(orderId) {
  const sql = "insert into charges (order_id, idempotency_key) values ($1, $2) on conflict do nothing";
  await db.query(sql, [orderId, `order ${orderId}`]);
}

// The cache ranks prices by version, so a slow reader cannot hide a newer one.
const remember = (product, { version, price }) => cache.zadd(`prices:${product}`, "GT", version, price);

export async function priceOf(product) {
  const [cached] = await cache.zrange(`prices:${product}`, -1, -1);
  if (cached) return Number(cached);
  const { rows } = await db.query("select price, version from products where id = $1", [product]);
  await remember(product, rows[0]);
  return rows[0].price;
}

export async function setPrice(product, price) {
  const sql = "update products set price = $2, version = version + 1 where id = $1 returning price, version";
  const { rows } = await db.query(sql, [product, price]);
  await remember(product, rows[0]);
}
