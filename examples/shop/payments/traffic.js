// Runs 12 orders on the database at DATABASE_URL. Every fourth customer cancels while the payment arrives.
import { cancel, db, pay, place, ship } from "./orders.js";

for (let count = 1; count <= 12; count++) {
  const id = await place(count * 1000 - 1);
  if (count % 5 === 0) await cancel(id);
  await Promise.all([count % 4 === 0 && cancel(id), pay(id)]);
  await ship(id);
}
await db.end();
