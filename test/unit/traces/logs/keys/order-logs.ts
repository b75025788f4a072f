/** Writes short logs of orders, and checks them with the library. */
import type { ConformOptions, ConformResult, Mapping } from "../../../../../src/index.ts";
import { conformWithOfferedGrow } from "../../../../conform-result.ts";

export const orderModel = "test/fixtures/order-service/order.spec";

/** Parses the events of a key: `pay:499@20#2` is `pay` with 499 cents at time 20, with version 2. */
export const eventsOf = (key: string, text: string): object[] =>
  text.split(" ").map((word) => {
    const [, action, cents, time, version] = /^(\w+)(?::(-?\d+))?(?:@(\d+))?(?:#(\d+))?$/.exec(word)!;
    return {
      key,
      action,
      args: cents ? { cents: Number(cents) } : {},
      ...(time && { time: Number(time) }),
      ...(version && { version }),
    };
  });

export const linesOf = (keys: Record<string, string>): object[] =>
  Object.entries(keys).flatMap(([key, text]) => eventsOf(key, text));

export const read: Mapping["read"] = (line) => line.action && line;

export const checkOrders = (keys: Record<string, string>, mapping: Mapping = {}, options: ConformOptions = {}) =>
  conformWithOfferedGrow(orderModel, { lines: linesOf(keys) }, { ...options, mapping: { read, ...mapping } });

export const checkModel = (text: string, lines: object[], mapping: Mapping = {}, options: ConformOptions = {}) =>
  conformWithOfferedGrow(
    { file: "m.spec", text: `model M\n${text}` },
    { lines },
    { ...options, mapping: { read, ...mapping } },
  );

/** What became of each key that does not conform. */
export const outcomes = ({ failures, undecided, unchecked }: ConformResult): Record<string, string> =>
  Object.fromEntries([
    ...failures.flatMap(({ keys, kind, isOverdue }) => keys.map((key) => [key, isOverdue ? "unfinished" : kind])),
    ...undecided.flatMap(({ keys }) => keys.map((key) => [key, "undecided"])),
    ...unchecked.flatMap(({ keys, reason }) => keys.map((key) => [key, reason])),
  ]);
