/** Clients that insist on TLS, as those of hosted databases do. */
const ssl = { rejectUnauthorized: true };

export const clients = {
  async pg() {
    const { default: pg } = await import("pg");
    const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, ssl });
    return (await pool.query("select balance from account")).rows[0].balance;
  },
  async postgres() {
    const { default: postgres } = await import("postgres");
    return (await postgres(process.env.DATABASE_URL, { ssl })`select balance from account`)[0].balance;
  },
  async ioredis() {
    const { Redis } = await import("ioredis");
    const client = new Redis(process.env.REDIS_URL, { tls: ssl });
    return client.get("count").finally(() => client.disconnect());
  },
  async redis() {
    const { createClient } = await import("redis");
    const client = await createClient({ url: process.env.REDIS_URL.replace("redis:", "rediss:") }).connect();
    return client.get("count").finally(() => client.destroy());
  },
};
