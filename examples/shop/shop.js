// The shop's logic, with three bugs. shop-fixed.js has their fixes.
import { cache, db } from "./clients.js";

export async function order(product, customer) {
  const { rows } = await db.query("select stock from products where id = $1", [product]);
  if (!(rows[0]?.stock > 0)) return false;
  await db.query("update products set stock = stock - 1 where id = $1", [product]);
  await db.query("insert into orders (product, customer) values ($1, $2)", [product, customer]);
  return true;
}

export async function charge(orderId) {
  await db.query("insert into charges (order_id) values ($1)", [orderId]);
}

export async function priceOf(product) {
  const cached = await cache.get(`price:${product}`);
  if (cached) return Number(cached);
  const { rows } = await db.query("select price from products where id = $1", [product]);
  await cache.set(`price:${product}`, rows[0].price);
  return rows[0].price;
}

export async function setPrice(product, price) {
  await db.query("update products set price = $2 where id = $1", [product, price]);
  await cache.del(`price:${product}`);
}
