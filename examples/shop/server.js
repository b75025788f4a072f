import express from "express";

const shop = await import(process.env.FIXED ? "./shop-fixed.js" : "./shop.js");
const app = express().use(express.json());

app.post("/orders", async ({ body }, response) => {
  response.status((await shop.order(body.product, body.customer)) ? 201 : 409).end();
});
app.post("/orders/:id/charge", async ({ params }, response) => {
  await shop.charge(params.id);
  response.status(201).end();
});
app.get("/prices/:id", async ({ params }, response) => {
  response.json(await shop.priceOf(params.id));
});
app.put("/prices/:id", async ({ params, body }, response) => {
  await shop.setPrice(params.id, body.price);
  response.status(204).end();
});
app.use((error, _request, response, _next) => response.status(500).json({ error: error.message }));

const server = app.listen(process.env.PORT ?? 3000, "127.0.0.1", () => {
  if (process.env.NODE_ENV !== "test") console.log(`listening on port ${server.address().port}`);
});
