/** Ties the manual's table of limits to the constants in the source. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { maxRequestBytes } from "../../../src/apps/mcp/request-lines.ts";
import {
  exceededLimit,
  maxLinkBytes,
  maxLinkFiles,
  packContent,
  unpackContent,
} from "../../../src/apps/web/app/link.ts";
import { maxCells } from "../../../src/checker/engine/limits.ts";
import { maxLoadClients } from "../../../src/conformance/cluster/clients/load-arguments.ts";
import { maxValueSize } from "../../../src/conformance/cluster/network/channel.ts";
import { defaultQuotas } from "../../../src/conformance/cluster/network/node-server.ts";
import { maxMessageSize } from "../../../src/conformance/cluster/node/data-limit.ts";
import { maxAnswerDepth } from "../../../src/conformance/compare/program/program-channel.ts";
import { maxDataDepth } from "../../../src/conformance/protocol/runtime/plain-data.ts";
import { maxAnswerLength } from "../../../src/host/coprocess.ts";
import { maxTextBytes } from "../../../src/host/text-limit.ts";
import { maxProcessMembers } from "../../../src/language/ir/declarations/declare.ts";
import { maxParts } from "../../../src/language/ir/model/extent.ts";
import { maxMembers } from "../../../src/language/ir/names/type-nodes.ts";
import { maxBracketDepth, maxChainLength, maxFileSize, maxNesting } from "../../../src/language/syntax/lexer/limits.ts";
import { inputLimits } from "../../../src/traces/input/index.ts";

const megabytes = (bytes: number): number => Math.round(bytes / 2 ** 20);

it("the table has the numbers of the source", () => {
  const page = readFileSync("docs/reference/commands.md", "utf8");
  const section = page.split(/^## /m).find((one) => one.startsWith("Limits on input"))!;
  const rows = section.match(/^\| .*/gm)!.slice(1);
  const numbersIn = (row: string) => (row.match(/\d[\d,]*/g) ?? []).map((text) => Number(text.replaceAll(",", "")));
  expect(rows.map(numbersIn)).toEqual([
    [Math.floor(maxFileSize / 1e6)],
    [maxBracketDepth],
    [maxNesting],
    [maxChainLength],
    [],
    [maxParts],
    [maxProcessMembers],
    [maxMembers],
    [maxCells],
    [megabytes(maxTextBytes)],
    [megabytes(inputLimits.lineLength)],
    [megabytes(inputLimits.recordLength), inputLimits.depth, 100 * inputLimits.heapShare],
    [megabytes(inputLimits.copiedBytes)],
    [megabytes(inputLimits.gzipRatioFrom), inputLimits.gzipRatio],
    [maxDataDepth],
    [megabytes(maxAnswerLength), maxAnswerDepth],
    [megabytes(maxRequestBytes)],
    [megabytes(maxLinkBytes), maxLinkFiles],
    [maxValueSize.client / 1024],
    [maxMessageSize(1, 1), megabytes(maxMessageSize(Number.POSITIVE_INFINITY, 1))],
    [defaultQuotas.clients],
    [maxLoadClients],
  ]);
});

it.each([
  [0, undefined],
  [1, "1 MB"],
])("a link is offered exactly if it can be opened: %i bytes over the limit", async (excess, limit) => {
  const files = new Map([["a", "x".repeat(maxLinkBytes - '{"files":[["a",""]]}'.length + excess)]]);
  expect(exceededLimit({ files })).toBe(limit);
  const opened = await unpackContent({ v: "2", file: "a", text: await packContent({ files }) });
  expect(typeof opened).toBe(limit ? "string" : "object");
});
