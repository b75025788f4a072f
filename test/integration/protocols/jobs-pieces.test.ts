/** Tests that the input and the result of a job travel in pieces that are limited in bytes. */
import { expect, it } from "vitest";
import { pieceBytes, pieceOf } from "../../../src/protocols/jobs/messages.ts";

it.each(["a", "語", "a😀", "\u0001"])("the pieces of a text of %j fit in a frame, and mostly fill it", (unit) => {
  const text = unit.repeat(500_000);
  let received = "";
  while (received.length < text.length) {
    const bytes = Buffer.from(JSON.stringify(pieceOf(text, received.length)));
    received += JSON.parse(bytes.toString());
    expect(bytes.length).toBeLessThanOrEqual(pieceBytes);
    if (received.length < text.length) expect(bytes.length).toBeGreaterThan(0.8 * pieceBytes);
  }
  expect(received === text).toBe(true);
});
