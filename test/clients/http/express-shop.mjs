/** An Express shop that can sell its last item twice. It listens as soon as it is loaded. */
import express from "express";

export const app = express();
app.use(express.json());
app.post("/buy", async (request, response) => {
  const stock = await (await fetch("https://stock.invalid/")).json();
  if (stock < request.body.count) return response.status(409).json({ error: "sold out" });
  await fetch("https://stock.invalid/", { method: "PUT", body: String(stock - request.body.count) });
  response.status(201).json({ bought: request.body.count });
});
app.post("/old", (_, response) => response.redirect(307, "/buy"));

export const server = app.listen(3000);
