/** A node's listeners on `process` are its own. */
// @module-tag node
import { expect, it } from "vitest";
import { endsOf } from "../outcomes.ts";

it.each(["message", "order"])("keeps listeners for `%s` from other nodes and the real process", async (event) => {
  const before = process.listeners(event);
  async function app({ db }, name) {
    let heard = "";
    const hear = (text) => (heard += text);
    process.on(event, hear).once(event, hear).on(event, hear).off(event, hear);
    await db.add(name);
    process.emit(event, name);
    process.emit(event, process.listenerCount(event));
    return heard;
  }
  expect(await endsOf({ stores: { db: new Set() }, nodes: { a: app, b: app } }, ({ a, b }) => a + b)).toEqual([
    '"aa1bb1"',
  ]);
  expect(process.listeners(event)).toEqual(before);
});
