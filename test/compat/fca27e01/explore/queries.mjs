import pg from "pg";

/** Returns how far the query got, and its error. */
export async function attempt() {
  const client = new pg.Client({ connectionString: process.env.DATABASE_URL }).on("error", () => {});
  let place = "handshake";
  try {
    await client.connect();
    place = "request";
    client.connection.on("dataRow", () => (place = "answer"));
    await client.query("select generate_series(1, 2)");
    await client.end();
    return "done";
  } catch ({ message }) {
    return `${place}: ${message}`;
  }
}
