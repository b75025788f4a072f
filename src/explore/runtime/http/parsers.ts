/**
 * Returns Node's native HTTP parsers to their pool within a step. The search drops instances in the middle of requests,
 * and a parser that is in use is never collected, nor is the instance that it refers to.
 */
import type { ClientRequest } from "node:http";
import { withoutNodeWarning } from "../../../instrumentation/interception/index.ts";
import { outsideActivity } from "../step/activity.ts";

interface Parser {
  readonly onIncoming: unknown;
  readonly maxHeaderPairs: unknown;
  readonly joinDuplicateHeaders: unknown;
  initialize(type: number, resource: object, maxHeaderSize: number): void;
}

interface HttpCommon {
  readonly HTTPParser: { readonly RESPONSE: number };
  readonly parsers: { alloc(): Parser };
  freeParser(parser: unknown, request: object | undefined, socket: object): void;
}

let loaded: HttpCommon | undefined;

function httpCommon(): HttpCommon {
  loaded ??= outsideActivity(() => withoutNodeWarning(() => process.getBuiltinModule("_http_common") as HttpCommon));
  return loaded;
}

/** The pool changes, but the parsers in it hold nothing of a request. */
export const isParserPool = (value: object): boolean => value === httpCommon().parsers;

export const releaseParser = (socket: object, request?: ClientRequest): void =>
  httpCommon().freeParser(Reflect.get(socket, "parser"), request, socket);

/** Releases the parser of a request that has no response yet. The returned function gives it another one. */
export function suspendParser(socket: object, request: ClientRequest): () => void {
  const { onIncoming, maxHeaderPairs, joinDuplicateHeaders }: Parser = Reflect.get(socket, "parser");
  releaseParser(socket, request);
  return () => {
    const { parsers, HTTPParser } = httpCommon();
    const parser = parsers.alloc();
    parser.initialize(HTTPParser.RESPONSE, {}, Reflect.get(request, "maxHeaderSize") ?? 0);
    Object.assign(parser, { socket, outgoing: request, onIncoming, maxHeaderPairs, joinDuplicateHeaders });
    for (const owner of [socket, request]) Object.assign(owner, { parser });
  };
}
