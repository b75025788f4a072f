/** A route that can lose an update. Its queries are in the module that `REPOSITORY` names, which never awaits them. */
import express from "express";

const { inTransaction, read, write } = await import(`./${process.env.REPOSITORY}.js`);

express()
  .post("/withdraw", async (_request, response) => {
    const [before] = await read();
    await inTransaction(async (tx) => {
      const [{ balance }] = await read(tx);
      await write(tx, balance - 10);
    });
    response.json(before.balance);
  })
  .listen(3000, "127.0.0.1");
