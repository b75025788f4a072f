/** Operations of an ordinary service. Most have a race, and `FIXED` selects the usual fix. Each returns a status. */
import { randomBytes, randomUUID } from "node:crypto";
import { Redis } from "ioredis";
import pg from "pg";

const isFixed = Boolean(process.env.FIXED);
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
const rowsOf = async (client, sql, ...values) => (await client.query(sql, values)).rows;
const query = (...statement) => rowsOf(pool, ...statement);
const openCache = () => new Redis(process.env.REDIS_URL, { enableReadyCheck: false });

export async function register() {
  if ((await query("select from members where email = 'ann'")).length > 0) return 409;
  const sql = `insert into members (email, code) values ('ann', $1) ${isFixed ? "on conflict do nothing" : ""} returning id`;
  return (await query(sql, randomBytes(16).toString("base64url"))).length > 0 ? 201 : 409;
}

export async function reserve(guest) {
  const client = await pool.connect();
  await client.query("begin");
  const [{ id }] = await rowsOf(client, "insert into bookings (guest) values ($1) returning id", guest);
  const [{ free }] = await rowsOf(client, `select free from rooms ${isFixed ? "for update" : ""}`);
  await rowsOf(client, "update rooms set free = $1", free - 1);
  await rowsOf(client, "insert into nights (booking, guest) values ($1, $2)", id, guest);
  await client.query("commit");
  client.release();
  return 201;
}

export async function amend(author) {
  const [{ text, version }] = await query("select * from notes");
  const sql = `update notes set text = $1, version = $2 + 1 ${isFixed ? "where version = $2" : ""} returning 1`;
  return (await query(sql, text + author, version)).length > 0 ? 200 : 409;
}

export async function settle() {
  if ((await query("select from bills where paid")).length > 0) return 200;
  await fetch("https://bank.example/charges", { method: "POST", body: isFixed ? "bill 1" : randomUUID() });
  await query("update bills set paid = true");
  return 200;
}

export async function rate() {
  const cache = openCache();
  if (await cache.exists("rate")) return 200;
  const [row] = await query("select rate from rooms");
  await cache.set("rate", row.rate, "EX", 3600, "NX");
  return 200;
}

export async function setRate() {
  await query("update rooms set rate = 90");
  await (isFixed ? openCache().set("rate", 90, "EX", 3600) : openCache().del("rate"));
  return 204;
}

/** Its id is in a text and in another store, where no foreign key shows it. */
export async function review(author) {
  const [{ id }] = await query("insert into reviews (author) values ($1) returning id", author);
  await query("insert into events (text, at) values ($1, $2)", `review ${id} by ${author}`, new Date());
  await openCache().set(`review:${id}`, JSON.stringify({ author, token: randomUUID() }));
  return 201;
}

/** It refers to the newest review, which may be somebody else's. */
export async function reply(author) {
  await query("insert into reviews (author) values ($1)", author);
  await query("insert into replies (review, author) select max(id), $1 from reviews", author);
  return 201;
}

export async function logIn(name) {
  const cache = openCache();
  await cache.set(`session:${randomBytes(16).toString("hex")}`, name, "EX", 3600);
  await cache.set("last login", Date.now());
  await query("update members set code = $1", randomUUID());
  return 200;
}

/** Its key may be absent where a serial run has it. */
export async function warm() {
  const cache = openCache();
  await cache.set("page", "text", "EX", 60);
  return 200;
}

export async function refresh() {
  const cache = openCache();
  if (!(await cache.exists("page"))) await cache.del("page");
  return 200;
}

/** Keeps the time to live that it has read, and so can undo `extend`. */
export async function save() {
  const cache = openCache();
  await cache.set("draft", "text", "EX", Math.max(60, await cache.ttl("draft")));
  return 200;
}

export async function extend() {
  await openCache().set("draft", "text", "EX", 86_400);
  return 200;
}

export async function announce(author) {
  const client = await pool.connect();
  if (isFixed) await client.query("begin");
  await rowsOf(client, "update notes set text = $1", author);
  await rowsOf(client, "insert into reviews (author) values ($1)", author);
  if (isFixed) await client.query("commit");
  client.release();
  return 200;
}

export async function stream(author) {
  const cache = openCache();
  await cache[isFixed ? "multi" : "pipeline"]().set("author", author).xadd("authors", "*", "name", author).exec();
  return 200;
}

/** Only the first vote counts, so repeating it does not show the counter. */
export async function vote() {
  const cache = openCache();
  if (await cache.sadd("voters", "ann")) await cache.hincrby("votes", "yes", 1);
  return 200;
}

export async function tally() {
  const cache = openCache();
  await query("update rooms set rate = $1", Number(await cache.hget("votes", "yes")));
  await cache.del("votes");
  return 200;
}

export async function stamp(author) {
  await query("insert into events values ($1, now())", `${author} ${randomUUID()}`);
  await query("select from events where at <= $1", new Date());
  return 201;
}
