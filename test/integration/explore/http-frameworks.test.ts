/** Express, Fastify and axios run unchanged. They are installed in `test/clients`. */
import { expect, it } from "vitest";
import { counterexampleOf, endsOf } from "../../unit/explore/outcomes.ts";

const folder = "../../clients/http";
const buyer =
  (url, options) =>
  ({ load }) =>
    load(`${folder}/axios-buyer.mjs`).buy(url, options);
const shopOf =
  (framework) =>
  ({ load }) =>
    void load(`${folder}/${framework}-shop.mjs`);

const http = {
  stock: 1,
  fetch(_url, { method, body }) {
    if (method === "PUT") this.stock = Number(body);
    return { status: 200, body: this.stock };
  },
};

it.each(["express", "fastify"])("finds every outcome of two requests to %s", { tags: "slow" }, async (framework) => {
  const nodes = { shop: shopOf(framework), a: buyer("http://shop/buy"), b: buyer("http://shop:3000/buy") };
  expect(await endsOf({ stores: { http }, nodes }, ({ a, b }) => [a, b])).toEqual([
    "[201,201]",
    "[201,409]",
    "[409,201]",
  ]);
});

it.each([
  ["express", "old", 201],
  ["fastify", "old", 201],
  ["express", "missing", 404],
  ["fastify", "missing", 404],
])("%s answers /%s with %i", { tags: "slow" }, async (framework, path, status) => {
  const nodes = { shop: shopOf(framework), a: buyer(`http://shop/${path}`) };
  const cause = status === 404 ? "allRejected" : undefined;
  expect(await endsOf({ stores: { http }, nodes }, ({ a }) => a, cause)).toEqual([`${status}`]);
});

it("gives axios its own errors for faults", async () => {
  const nodes = { a: buyer("https://stock.invalid/", { timeout: 100 }) };
  const ends = await endsOf({ stores: { http }, nodes, faults: { fail: 1, late: 1 } }, ({ a }) => a);
  expect(ends).toEqual(['"ECONNABORTED"', '"ECONNRESET"', "200"]);
});

it("gives a request of axios the user's line, and no timer", async () => {
  const { steps } = await counterexampleOf({
    stores: { http },
    nodes: { a: buyer("https://stock.invalid/") },
    atEnd: () => false,
  });
  expect(steps[0].effects).toMatchObject([{ call: { source: { file: expect.stringContaining("axios-buyer.mjs") } } }]);
});
