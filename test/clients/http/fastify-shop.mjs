/** A Fastify shop that can sell its last item twice. It does not await `listen`. */
import fastify from "fastify";

export const app = fastify();
app.post("/buy", async (request, reply) => {
  const stock = await (await fetch("https://stock.invalid/")).json();
  if (stock < request.body.count) return reply.code(409).send({ error: "sold out" });
  await fetch("https://stock.invalid/", { method: "PUT", body: String(stock - request.body.count) });
  return reply.code(201).send({ bought: request.body.count });
});
app.post("/old", (_, reply) => reply.redirect("/buy", 307));

app.listen({ port: 3000 });
