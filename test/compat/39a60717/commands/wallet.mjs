const change = (amount) => async ({ db }) => {
  const balance = await db.get("balance");
  if (balance + amount < 0) return 402;
  await db.set("balance", balance + amount);
  return 200;
};

export default {
  stores: { db: new Map([["balance", 10]]) },
  operations: { pay: change(-10), show: ({ db }) => db.get("balance") },
};
