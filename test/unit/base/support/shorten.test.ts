/** Tests the functions that cut long text. */
import { expect, it } from "vitest";
import { shorten, truncate } from "../../../../src/base/support/index.ts";

it("leaves text that fits", () => {
  expect([truncate("abcd", 4), shorten("abcd", 4), shorten("abcd", 4, 2)]).toEqual(["abcd", "abcd", "abcd"]);
});

it("counts the ellipsis only in `shorten`", () => {
  expect([truncate("abcde", 4), shorten("abcde", 4), shorten("abcde", 4, 2)]).toEqual(["abcd…", "abc…", "a…de"]);
});

it("leaves only the ellipsis if there is no room", () => {
  expect([shorten("abc", 1), shorten("abc", 0), shorten("abc", -1)]).toEqual(["…", "…", "…"]);
});

it("never splits a surrogate pair", () => {
  const text = "😀".repeat(5);
  expect([truncate(text, 3), truncate(text, 4), shorten(text, 7, 3)]).toEqual(["😀…", "😀😀…", "😀…😀"]);
});
