/** Splits what a PostgreSQL client writes into requests, and describes requests and answers for traces. */
import { isUtf8 } from "node:buffer";
import { textOf } from "../core/bytes.ts";
import type { Frame, Framer, ReplyPart, StatementText, WireProtocol } from "../core/server.ts";
import {
  decodeAll,
  type Message,
  message,
  messagesIn,
  openingIn,
  parametersOf,
  sqlOf,
  statementNameOf,
} from "./messages.ts";
import { codeOf } from "./sql-text.ts";

const fatal = (code: string, text: string, file: string, routine: string): string =>
  message("E", `SFATAL\0VFATAL\0C${code}\0M${text}\0F${file}\0R${routine}\0\0`);

const lastMessages = {
  open: fatal("57P01", "terminating connection due to administrator command", "postgres.c", "ProcessInterrupts"),
  stopping: fatal("57P03", "the database system is shutting down", "postmaster.c", "ProcessStartupPacket"),
  starting: fatal("57P03", "the database system is starting up", "postmaster.c", "ProcessStartupPacket"),
};

class PostgresFramer implements Framer {
  readonly showsHandshake = false;
  /** The parameters of the startup message. */
  settings = "";
  readonly lastMessages = lastMessages;
  readonly #greeting: string;

  constructor(greeting: string) {
    this.#greeting = greeting;
  }

  /** A request ends where the client waits: at a Query, at a Sync, or at a Flush that nothing follows. */
  next(bytes: string): Frame | undefined {
    if (this.settings === "") return this.#open(bytes);
    for (const { type, end: length } of messagesIn(bytes)) {
      if (type === "X") return { length, reply: "", ends: true };
      if (type === "F")
        return { length, refusal: ["uses PostgreSQL's fast-path calls", "Call the function with SELECT."] };
      if (type === "Q" || type === "S" || (type === "H" && length === bytes.length)) return { length };
    }
    return undefined;
  }

  #open(bytes: string): Frame | undefined {
    const opening = openingIn(bytes);
    if (!opening) return undefined;
    const { length, kind } = opening;
    // The client then calls `tls.connect`, which leaves a virtual socket unencrypted.
    if (kind === "encrypt") return { length, reply: "S", isNegotiation: true };
    if (kind === "cancel")
      return { length, refusal: ["cancels a PostgreSQL query", "Use `statement_timeout` or `lock_timeout` instead."] };
    this.settings = bytes.slice(8, length);
    return { length, reply: this.#greeting };
  }
}

/** A value in the text format, as an SQL literal. */
const literal = (text: string | null): string =>
  text === null ? "null" : /^-?\d+(?:\.\d+)?$/.test(text) ? text : `'${text.replaceAll("'", "''")}'`;

function parameterText(bytes: string | null): string {
  const buffer = Buffer.from(bytes ?? "", "latin1");
  return literal(bytes && (isUtf8(buffer) && !buffer.includes(0) ? String(buffer) : `\\x${buffer.toString("hex")}`));
}

function describe(bytes: string, earlier: readonly string[]): StatementText {
  const messages = messagesIn(bytes);
  const statements = new Map<string, string>();
  let texts: string[] = [];
  for (const one of [...earlier.flatMap(messagesIn), ...messages]) {
    if (one === messages[0]) texts = [];
    if (one.type === "P") statements.set(statementNameOf(one), sqlOf(one)!);
    else if (one.type === "Q" || one.type === "B") texts.push(sqlOf(one) ?? statements.get(statementNameOf(one)) ?? "");
  }
  const isPreparation = !messages.some(({ type }) => "QBE".includes(type));
  const sql = (texts.length > 0 ? texts : messages.flatMap((one) => sqlOf(one) ?? [])).join("; ");
  return {
    text:
      textOf(sql)
        .replace(/^\s*--.*/gm, "")
        .replace(/\s+/g, " ")
        .trim() || (isPreparation ? "(sync)" : "(next rows)"),
    parameters: messages.flatMap((one) => (one.type === "B" ? parametersOf(one).map(parameterText) : [])),
    isPreparation,
  };
}

function isBegin(bytes: string): boolean {
  const { text, isPreparation } = describe(bytes, []);
  return !isPreparation && /^(?:begin|start transaction)[\w ,]*;?$/i.test(text);
}

/** The first of several rows. */
function firstPartOf(answer: string): string | undefined {
  const [first, second] = messagesIn(answer).filter(({ type }) => type === "D");
  return second && answer.slice(0, first!.end);
}

const noticeFields: Readonly<Record<string, string>> = {
  C: "code",
  M: "message",
  D: "detail",
  H: "hint",
  W: "context",
};

function partsOf(answer: string): ReplyPart[] {
  let columns: readonly { readonly name: string }[] = [];
  return messagesIn(answer).flatMap((one): ReplyPart | [] => {
    const single = (kind: string, value: string): ReplyPart => ({ kind, fields: [["", value]] });
    if (one.type === "T") columns = decodeAll("T", [one])[0]!.fields;
    if (one.type === "C") return single("status", decodeAll("C", [one])[0]!.text);
    if (one.type === "A") return single("notification", summaryOf([one]).replace("notification ", ""));
    if (one.type === "E" || one.type === "N") {
      const fields = textOf(one.body).split("\0");
      return {
        kind: one.type === "E" ? "error" : "notice",
        fields: fields.flatMap((field) =>
          noticeFields[field[0]!] ? [[noticeFields[field[0]!]!, field.slice(1)]] : [],
        ),
      };
    }
    if (one.type !== "D") return [];
    const { fields } = decodeAll("D", [one])[0]!;
    return {
      kind: "row",
      fields: fields.map((field, at) => [columns[at]?.name ?? `column ${at + 1}`, literal(field)]),
    };
  });
}

/** Matches the values of the real server. `xmax = 0` only tells an insert from an update. */
const serverValue = /\b(?:xmin|xmax(?![=<>!]+0)|pid(?=.*\bpg_(?:locks|stat_activity)\b)|relfilenode)\b/;

function adviceOnDifference(text: string, reordered: string | undefined): string | undefined {
  if (reordered) return reordered === "row" ? "Add an ORDER BY that leaves no ties" : undefined;
  const name = serverValue.exec(codeOf(text))?.[0];
  return name && `It reads \`${name}\`, whose values on the real server differ between runs. Leave that out`;
}

export const postgresProtocol: WireProtocol = {
  rejectsInRestart: true,
  firstPartOf,
  partsOf,
  adviceOnDifference,
  createFramer: (greeting) => new PostgresFramer(greeting),
  describe,
  isDeferrable: isBegin,
};

const maxRows = 5;
const booleanType = 16;

/** The error, rows or notifications in an answer. */
export function summaryOf(messages: readonly Message[]): string {
  const [error] = decodeAll("E", messages);
  if (error) return `${error.message} (${error.code})`;
  const last = messages.slice(
    Math.max(
      0,
      messages.findLastIndex(({ type }) => type === "T"),
    ),
  );
  const columns = decodeAll("T", last)[0]?.fields ?? [];
  const rows = last.filter(({ type }) => type === "D");
  const fieldText = (field: string | null, at: number) => {
    const { name = "?column?", dataTypeID } = columns[at] ?? {};
    const value = dataTypeID === booleanType && field !== null ? String(field === "t") : literal(field);
    return name === "?column?" ? value : `${name}: ${value}`;
  };
  return [
    ...decodeAll("D", rows.slice(0, maxRows)).map(({ fields }) => `(${fields.map(fieldText).join(", ")})`),
    ...(rows.length > maxRows ? [`… ${rows.length} rows`] : []),
    ...(rows.length === 0 && decodeAll("C", last).at(-1)?.text.endsWith(" 0") ? ["no rows"] : []),
    ...decodeAll("A", messages).map(({ channel, payload }) => `notification ${channel} ${literal(payload)}`),
  ].join(", ");
}
