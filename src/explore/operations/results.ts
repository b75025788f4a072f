/** Turns what an operation returns or throws into plain data. This runs inside the operation's node. */

import { STATUS_CODES } from "node:http";
import { tagOf, truncate } from "../../base/support/index.ts";
import { assertionIn, messageOf } from "../outcome/violations.ts";
import {
  attempt,
  bodyErrorsOf,
  currentActivity,
  decode,
  encodeData,
  type LastResponse,
  watchResponses,
} from "../runtime/index.ts";
import type { OperationResult } from "./outcome.ts";

const maxDetailLength = 200;

const isStatus = (value: unknown): value is number =>
  typeof value === "number" && value >= 200 && value in STATUS_CODES;

function statusOf(value: unknown): { readonly status?: number } {
  const { status, statusCode, response } = Object(value);
  const found = [value, status, statusCode, response?.status].find(isStatus);
  return found === undefined ? {} : { status: found };
}

export const isResponse = (value: unknown): value is Response => tagOf(value) === "Response";

async function bodyOf(value: unknown): Promise<unknown> {
  if (isResponse(value)) {
    const isEndless = value.headers.get("content-type")?.startsWith("text/event-stream");
    const text = value.bodyUsed || value.body?.locked || isEndless ? "" : await value.text();
    const parsed = attempt((): unknown => JSON.parse(text));
    return parsed.ok ? parsed.value : text || undefined;
  }
  const field = ["body", "data"].find((name) => name in Object(value));
  return field && "status" in statusOf(value) ? Object(value)[field] : value;
}

/** An instance, such as a row of an ORM, is copied as its JSON. Throws if that fails too. */
function copyOf(value: unknown): unknown {
  const data = encodeData(value);
  return data === undefined ? JSON.parse(JSON.stringify(value) ?? "null") : decode(data);
}

/** If the operation has read the body itself, or has only the status or the `error` of a client, `last` has the errors. */
function bodyErrorOf(value: unknown, body: unknown, last: LastResponse | undefined): { readonly bodyError?: string } {
  const { status } = statusOf(value);
  if (status !== undefined && status >= 400) return {};
  const own = [body, value].map(bodyErrorsOf).find(({ length }) => length > 0);
  const isOfLast = status === undefined ? Object(value).error && Number(last?.status) < 400 : status === last?.status;
  const errors = own ?? (isOfLast ? last!.errors! : []);
  const texts = errors.map(({ protocol, code }) => `${protocol} error ${code}`.trim());
  return texts.length > 0 ? { bodyError: texts.sort().join(" and ") } : {};
}

/** The HTTP status that says what a result says. An error in a body is the server's own unless its code says otherwise. */
export function impliedStatusOf({ status, error, bodyError }: OperationResult): number {
  if (bodyError === undefined) return status ?? (error === undefined ? 200 : 500);
  if (/conflict|\b409\b/i.test(bodyError)) return 409;
  return /internal|-32603|error(?:$| and)/i.test(bodyError.replace(/_error/gi, "")) ? 500 : 400;
}

/** A body that cannot be copied is left out, unless it `isCompared`. */
export async function resultOf(value: unknown, isCompared: boolean, last?: LastResponse): Promise<OperationResult> {
  const given = await bodyOf(value);
  const body = attempt(() => copyOf(given));
  if (!body.ok && isCompared)
    throw new Error(`the result cannot be compared; return plain data (${messageOf(body.error).split("\n")[0]})`);
  return {
    ...statusOf(value),
    ...bodyErrorOf(value, given, last),
    ...(body.ok && body.value !== undefined && { body: body.value }),
  };
}

/** Rejects only for a failed assertion, or a result that cannot be compared. */
export async function settle(run: () => unknown, comparesBody: boolean): Promise<OperationResult> {
  const last = watchResponses(currentActivity()!.node!);
  let value: unknown;
  try {
    value = await run();
    // Reading a response can fail like its request.
    if (isResponse(value)) return await resultOf(value, comparesBody, last);
  } catch (error) {
    if (assertionIn("", error)) throw error;
    // A client attaches a successful response to the error that it has found in the body.
    const { status = 200 } = statusOf(error);
    return { ...(status >= 300 ? { status } : bodyErrorOf({ error }, error, last)), error: messageOf(error) };
  }
  return resultOf(value, comparesBody, last);
}

/** Completes a sentence about an operation that has failed. Undefined if it has succeeded. */
export function failureOf({ status = 200, error, bodyError, body }: OperationResult): string | undefined {
  if (error === undefined && bodyError === undefined && status < 400) return undefined;
  const detail = error ?? (typeof body === "object" ? JSON.stringify(body) : body === status ? "" : String(body ?? ""));
  const ending = error === undefined ? `returns ${bodyError ? `a ${bodyError}` : status}` : "throws";
  return truncate(`${ending} ${detail}`.replace(/\s+/g, " ").trim(), maxDetailLength);
}
