/** Tests that no result, field or key of a history is ignored silently. */
import { expect, it } from "vitest";
import { calls, event, op, runHistory } from "../../../unit/traces/histories/history-command.ts";

const adds = (...results: string[]) => calls(...results.map((one) => ['{"kind":"add","value":1}', one] as const));
const renamed = (field: string, history: string) => history.replaceAll('"result"', `"${field}"`);
const put = (result?: string) => ['{"kind":"put","key":7,"value":1}', result] as const;
const remove = (result: string) => ['{"kind":"delete","key":7}', result] as const;
const get = (key: string, result = "null") => [`{"kind":"get","key":${key}}`, result] as const;
const addThenRead = (sum: string) => calls(['{"kind":"add","value":5}', "1"], ['{"kind":"read"}', sum]);
const jepsenAdd = (more: string) => event("invoke", "add", "1") + event("ok", "add", "1", 0, more);
const interval = (more: string) => `{"Input":{"op":"add","value":1},"Call":1,"Return":2,${more}}\n`;
const lostWrite = op("txn", "[[:w 7 1]]") + op("txn", '[[:r "7" nil]]');
const taggedWrite = (kind: string) =>
  calls(['{"kind":"txn","value":[["w","x",1]]}', `{"kind":"${kind}","ops":[["w","x",1]]}`]);
const taggedDrain = (kind: string) => calls(['{"kind":"drain"}', `{"kind":"${kind}","items":[]}`]);
const withStatus = (before: string, after: string) =>
  renamed("status", calls([`{"kind":"acquire"},"status":${before}`, after]));
/** A read that finds nothing and then a write, with a timestamp for each of the four lines. */
const timed = (format: string, ...seconds: number[]) =>
  calls(get("7"), put()).replaceAll('"client"', () => `"time":"${format.replace("S", `${seconds.shift()}`)}","client"`);
const during = (client: number, call: number, end: number, input: string, output = "null") =>
  `{"ClientId":${client},"Input":${input},"Call":${call},"Return":${end},"Output":${output}}\n`;
const written = during(1, 10, 20, put()[0]);
const appendThenRead =
  during(1, 10, 20, '[["append",7,1]]', '[["append",7,1]]') + during(1, 20, 20, '[["r",7,null]]', '[["r",7,[]]]');
const wrappedSums = (...sums: number[]) => sums.map((sum) => op("add", "1", `{:value ${sum}}`)).join("");
const txnAt = (field: string, time: number, process: number, value: string) =>
  event("invoke", "txn", value, process, `, :${field} ${time}`) +
  event("ok", "txn", value, process, `, :${field} ${time + 1}`);
/** A read that misses an append, which is listed after it but has the earlier time. */
const rotated = (field: string, reader = 0) =>
  txnAt(field, 3, reader, "[[:r 7 []]]") + txnAt(field, 1, 0, "[[:append 7 1]]");
const sessions = "--isolation strong-session-serializable";
const onNodes = (reader: string) =>
  `{"node":"a","Input":{"op":"write","value":1},"Call":1,"Return":2}\n{"node":"${reader}","Input":"read","Call":3,"Return":4,"Output":1}\n`;

const cases: readonly (readonly [title: string, history: string, expected: number, options?: string])[] = [
  ["sums as strings", adds('"1"', '"2"', '"3"'), 0],
  ["a repeated sum as a string", adds('"1"', '"2"', '"2"'), 12],
  ["a repeated sum", adds("1", "2", "2"), 12],
  ["sums in `output`", renamed("output", adds("1", "2")), 0],
  ["a repeated sum in `output`", renamed("output", adds("1", "1")), 15],
  ["the same, declared as the result", renamed("output", adds("1", "1")), 12, "--result-field output"],
  ["the same, declared as a row count", renamed("output", adds("1", "1")), 0, "--ignore-field output"],
  ["a row count and a right read in `output`", renamed("output", addThenRead("5")), 15],
  ["a row count and a wrong read in `output`", renamed("output", addThenRead("4")), 12],
  [
    "a failed `cas` that took effect",
    renamed(
      "output",
      calls(['{"kind":"write","value":1}'], ['{"kind":"cas","from":1,"to":2}', "false"], ['{"kind":"read"}', "2"]),
    ),
    12,
  ],
  ["a stale read in `output`", renamed("output", calls(put(), get("7"))), 12],
  ["an unwritten value in `output`", renamed("output", calls(get("7", "1"), put())), 12],
  ["sums in an unknown field", renamed("sum", adds("1", "1")), 15],
  ["the same, selected", renamed("sum", adds("1", "1")), 12, "--result-field sum"],
  ["the same, ignored", renamed("sum", adds("1", "1")), 0, "--ignore-field sum"],
  ["a latency", renamed("latencyMs", adds("1", "1")), 0],
  ["a total that equals the argument", adds('{"total":1}', '{"total":1}'), 15],
  [
    "deletes that report what they found",
    calls(put(), remove('{"found":true}'), remove('{"ok":true,"found":false}')),
    0,
  ],
  ["a delete that misses its key", calls(put(), remove('{"found":false}')), 12],
  ["the same, as a word", calls(put(), remove('"missing"')), 12],
  ["a key that is found twice", calls(put(), remove('{"found":true}'), remove('{"found":true}')), 12],
  ["a key that is deleted twice", calls(put(), remove('{"deleted":true}'), remove('{"deleted":true}')), 12],
  ["a delete that returns a count", calls(put(), remove('"0"')), 15],
  ["a set's removal that finds nothing", calls(['{"kind":"remove","value":1}', '{"found":false}']), 15, "--object set"],
  ["plain acknowledgements", calls(put('"OK"'), put('{"kind":"written"}'), put('{"ok":true,"value":1}')), 0],
  ["an unknown word", calls(['{"kind":"enqueue","value":1}', '"duplicate"']), 151],
  ["an unknown status", calls(put('{"status":"readonly"}')), 151],
  ["the same, accepted", calls(put('{"status":"readonly"}')), 0, "--ignore-result put"],
  ["the same, ignored", calls(put('{"status":"readonly"}')), 0, "--ignore-result put"],
  ...["status", "type", "kind"].flatMap((tag) => {
    const read = (word: string) => calls(put(), get("7", `{"${tag}":"${word}","value":1}`));
    const cas = (word: string) =>
      calls(put(), ['{"kind":"cas","key":7,"from":1,"to":2}', `{"${tag}":"${word}","ok":true}`]);
    return [
      [`a read with an unknown \`${tag}\``, read("throttled"), 151],
      ["the same, ignored", read("throttled"), 0, `--ignore-field ${tag}`],
      [`a read with a known \`${tag}\``, read("found"), 0],
      [`a \`cas\` with an unknown \`${tag}\``, cas("throttled"), 151],
      [`a \`cas\` with a known \`${tag}\``, cas("ok"), 0],
    ] as const;
  }),
  ["null among acknowledgements", calls(put('"OK"'), put("null")), 15],
  ["a refusal beside the result", renamed("acquired", calls(['{"kind":"acquire"}', "false"])), 15],
  ["an argument beside the call", calls(['{"kind":"add"},"amount":5']), 15],
  ["a result beside Jepsen's value", jepsenAdd(", :sum 5"), 15],
  ["the same, selected", jepsenAdd(", :sum 5"), 12, "--result-field sum"],
  ["a selected sum that equals the argument", jepsenAdd(", :sum 1").repeat(2), 12, "--result-field sum"],
  ["the same, inside the value", op("add", "1", "{:sum 1}").repeat(2), 12, "--result-field sum"],
  ["selected sums", jepsenAdd(", :sum 1") + jepsenAdd(", :sum 2"), 0, "--result-field sum"],
  ["two hits and a miss", calls(put(), ...['"deleted"', '"deleted"', '"missing"'].map(remove)), 12],
  ["the same, as statuses", calls(put(), ...["ok", "ok", "missing"].map((one) => remove(`{"status":"${one}"}`))), 12],
  ["a hit and a miss", calls(put(), remove('"deleted"'), remove('"missing"')), 0],
  ["deletes that never report a miss", calls(put(), remove('"deleted"'), remove('"deleted"')), 0],
  ["a miss with a value", calls(get("7", '{"found":false,"value":7}')), 15],
  [
    "misses with zero values",
    calls(...["0", '""', "null", "[]"].map((one) => get("7", `{"found":false,"value":${one}}`))),
    0,
  ],
  ["an annotation beside an interval", interval('"result":"0 errors"'), 15],
  ["the same, ignored", interval('"result":"0 errors"'), 0, "--ignore-field result"],
  ["a repeated sum before an annotation", renamed("output", adds("1", "1", '"0 errors"')), 15],
  ["a selected field that does not fit", renamed("output", calls(put("1024"))), 151, "--result-field output"],
  ["Jepsen's node", jepsenAdd(', :node "n1", :index 1'), 0],
  ["a result beside an interval", interval('"Response":5'), 15],
  ["a key beside an interval", interval('"Output":1,"Key":"a"'), 15],
  ["a key of two types", calls(put(), get('"7"')), 3],
  ["a key of one type", calls(put(), get("7")), 12],
  ["different keys of two types", calls(put(), get('"8"')), 0],
  ["a keyword and a string as keys", op("write", "[:a 1]") + op("read", '["a" nil]'), 3],
  ["a transaction's key of two types", lostWrite, 3],
  ["the same, at a weaker level", lostWrite, 3, "--isolation serializable"],
  ["an element of two types", op("add", "7") + op("contains", '"7"', "false"), 3],
  ["a null key among other keys", calls(put(), get("null")), 3],
  ["a null key and no key", calls(['{"kind":"write","key":null,"value":1}'], ['{"kind":"read"}', "null"]), 12],
  ["only null keys", calls(get("null"), get("null")), 0],
  ["a transaction that reports its commit", taggedWrite("committed"), 0],
  ["a transaction that reports its abort", taggedWrite("aborted"), 151],
  ["the same, at a weaker level", taggedWrite("aborted"), 151, "--isolation read-committed"],
  ["a transaction with an unknown status", taggedWrite("throttled"), 151],
  ["a drain with an unknown status", taggedDrain("throttled"), 151],
  ["a drain that reports success", taggedDrain("drained"), 0],
  ["a drain that reports an error", taggedDrain("error"), 151],
  ["a status that invocations also have", withStatus('"sent"', '"completed"'), 0],
  ["the same, with a refusal", withStatus('""', '"busy"'), 15],
  ["the same, with an HTTP error", withStatus("0", "409"), 15],
  ...['"Status":"aborted"', '"state":"ROLLED_BACK"', '"code":503', '"Aborted":true', '"timedOut":true'].map(
    (field) => [`${field} beside a result`, interval(`"Output":1,${field}`), 15] as const,
  ),
  ...['"Status":"committed"', '"code":200', '"Aborted":false', '"timeout":500', '"retry":true'].map(
    (field) => [`${field} beside a result`, interval(`"Output":1,${field}`), 0] as const,
  ),
  ...['"Status":"unavailable"', '"status":429', '"code":"THROTTLED"', '"status":false', '"status":{"code":14}'].map(
    (field) => [`${field} beside a result`, interval(`"Output":1,${field}`), 15] as const,
  ),
  ...['"status":"200 OK"', '"code":0', '"status":true', '"status":"Completed"'].map(
    (field) => [`${field} beside a result`, interval(`"Output":1,${field}`), 0] as const,
  ),
  ...Object.entries({
    "an `Output`": interval('"Output":1,"status":"throttled"'),
    "no result": interval('"status":"throttled"'),
    "a tagged result": calls(put('{"kind":"written"},"status":"throttled"')),
    "a refusal": calls(['{"kind":"cas","expected":1,"value":2}', 'false,"status":"throttled"']),
    "Jepsen's value": jepsenAdd(", :status :throttled"),
  }).flatMap(([name, history]) => [
    [`an unknown status beside ${name}`, history, 151] as const,
    ["the same, ignored", history, 0, "--ignore-field status"] as const,
  ]),
  [
    "a status that repeats a miss",
    calls(get("7", '{"found":false},"status":"not_found"'), get("7", '{"found":false},"status":404')),
    0,
  ],
  ...["{}", "true", '"ok"'].map(
    (result) => [`a refusal beside ${result}`, calls(put(`${result},"status":"rejected"`)), 15] as const,
  ),
  ["an ignored abort", interval('"Output":1,"Status":"aborted"'), 0, "--ignore-field Status"],
  ["a status that repeats a refusal", calls(['{"kind":"cas","expected":1,"value":2}', 'false,"status":"failed"']), 0],
  ["a selected field beside a result", calls(['{"kind":"acquire"}', '"ok","won":false']), 15, "--result-field won"],
  ["a selected field inside it too", calls(['{"kind":"acquire"}', '{"won":true},"won":true']), 0, "--result-field won"],
  ["times that gain a digit", timed("S.5", 8, 9, 10, 11), 0],
  ...["170000000S.25", "08:00:0S.123", "2025-03-01 08:00:0S.1 +0000 UTC", "2025/03/01 08:00:0S"].flatMap((format) => [
    [`times like ${format} in order`, timed(format, 1, 2, 2, 4), 0] as const,
    [`times like ${format} out of order`, timed(format, 3, 4, 1, 2), 15] as const,
  ]),
  ["the same, in line order", timed("08:00:0S", 3, 4, 1, 2), 0, "--order lines"],
  ["a client that misses its own write at one instant", written + during(1, 20, 30, ...get("7")), 12],
  ["the same, in reverse lines", during(1, 20, 20, ...get("7")) + written, 12],
  ["the same, by another client", written + during(2, 20, 30, ...get("7")), 0],
  ["the same, by a client with overlaps", written + written + during(1, 20, 30, ...get("7")), 12],
  [
    "the same, with a later overlap",
    written + [20, 40, 45].map((at) => during(1, at, at + 10, ...get("7", at > 20 ? "1" : "null"))).join(""),
    12,
  ],
  ["the same, beside another read", written + during(1, 20, 25, ...get("7", "1")) + during(1, 20, 30, ...get("7")), 12],
  ["a client that misses a write that it overlaps", written + during(1, 19, 30, ...get("7")), 0],
  [
    "touching intervals that name no client",
    (written + during(1, 20, 30, ...get("7"))).replaceAll('"ClientId":1,', ""),
    0,
  ],
  ["a client that sees its own write at one instant", written + during(1, 20, 30, ...get("7", "1")), 0],
  ...["1", "null"].flatMap((value) => {
    const lines = [during(1, 20, 20, put()[0]), during(1, 20, 20, ...get("7", value))];
    return [lines, lines.toReversed()].map(
      (one) => [`a write and a read of ${value} at one instant`, one.join(""), 0] as const,
    );
  }),
  [
    "a stale read that follows two writes at one instant",
    during(1, 20, 20, put()[0]).repeat(2) + during(1, 20, 30, ...get("7")),
    12,
  ],
  ["a session that touches", appendThenRead, 12, "--isolation strong-session-snapshot-isolation"],
  ["the same, at a level without sessions", appendThenRead, 0, "--isolation serializable"],
  ["sums in Jepsen's records", wrappedSums(1, 2, 3), 0],
  ["the same, with a sum that falls back to the argument", wrappedSums(1, 2, 1), 12],
  ["the same, with the field selected", wrappedSums(1, 2, 1), 12, "--result-field value"],
  ["records that only repeat the argument", wrappedSums(1, 1, 1), 0],
  ["timestamps that reverse a session", rotated("time"), 151, sessions],
  ["indexes that reverse a session", rotated("index"), 151, "--isolation strong-session-snapshot-isolation"],
  ["a reversed session in time order", rotated("time"), 12, `${sessions} --order time`],
  ["a reversed session in line order", rotated("time"), 0, `${sessions} --order lines`],
  ["a reversed session at a level without sessions", rotated("time"), 0, "--isolation serializable"],
  ["sessions that are listed one after another", rotated("time", 1) + op("txn", "[[:append 8 1]]"), 0, sessions],
  ["a key beside `Input`", onNodes("a"), 0, "--key-field node"],
  ["the same, with a value from another key", onNodes("b"), 12, "--key-field node"],
];

it.each(['"0 errors"', '"wrote 3 bytes"', "1024", "[1,2]", '{"bytes":3}'])(
  "warns of the `output` %s",
  async (output) => {
    const history = renamed("output", calls(put(output)));
    expect(await runHistory(history, [])).toMatchObject({
      exit: 15,
      text: expect.stringMatching(/--ignore-field\s+output/),
    });
    expect((await runHistory(history, ["--ignore-field", "output"])).exit).toBe(0);
  },
);

it("does not list the selected field as ignored", async () => {
  expect((await runHistory(jepsenAdd(", :sum 1"), ["--result-field", "sum"])).text).not.toContain("ignored");
});

for (const [title, history, expected, options] of cases)
  it(title, async () => {
    const given = options?.split(" ") ?? [];
    const { exit, text } = await runHistory(history, given);
    expect(exit, text).toBe(expected);
    if (expected !== 15) return;
    const { output } = await runHistory(history, [...given, "--json"]);
    const [{ verdict, warnings }] = JSON.parse(output).results;
    expect([verdict, warnings]).toMatchObject(["unknown", [{ rule: "history-unchecked" }]]);
    expect(text).toContain("? h is not fully checked");
    expect((await runHistory(history, [...given, ...warnings[0].accept.split(" ")])).exit).toBe(0);
  });

const account = `theory T
type Value
type Info = { total: Int, holder: Option<Value> }
type Reply = Ok | Refused
object Account {
  state total: Int = 0
  op reset(given: Info): Reply { total := given.total; return Ok }
  op info(): Info { return { total: total, holder: None } }
}`;
const info = (result: string) => calls(['{"kind":"info"}', result]);
const reset = (given: string, result: string) => calls([`{"kind":"reset","given":${given}}`, result]);

it.each<readonly [history: string, expected: number, options?: string]>([
  [info('{"total":0,"holder":"bob"}'), 12],
  [info('{"total":0,"Holder":"bob"}'), 15],
  [info('{"total":0,"Holder":"bob"}'), 0, "--ignore-field Holder"],
  [info('{"total":0,"ok":true,"revision":4,"error":null}'), 0],
  [reset('{"total":1}', '{"kind":"ok"}'), 0],
  [reset('{"total":1}', '{"kind":"ok","total":99}'), 15],
  [reset('{"total":1,"owner":"bob"}', '"ok"'), 15],
])("warns of a field that the object's type lacks: %#", async (history, expected, options) => {
  const given = ["--object", "o.spec", "--strict", ...(options?.split(" ") ?? [])];
  const { exit, text } = await runHistory(history, given, { files: { "o.spec": account } });
  expect(exit, text).toBe(expected);
});
