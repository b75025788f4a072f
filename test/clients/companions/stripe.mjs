// Creates a payment at ENDPOINT. This version of the SDK runs `uname`.
import assert from "node:assert";
import Stripe from "stripe";

const [host, port] = process.env.ENDPOINT.split(":");
const stripe = new Stripe("key", { host, port });

export async function around(work) {
  await work();
  assert.equal((await stripe.paymentIntents.create({ amount: 1, currency: "eur" })).id, "pi_1");
}
