/**
 * The Model Context Protocol server. Checks run in child processes; the server keeps only the answers that it had to
 * truncate.
 */

import { Server } from "@modelcontextprotocol/sdk/server/index.js";
import { StdioServerTransport } from "@modelcontextprotocol/sdk/server/stdio.js";
import {
  CallToolRequestSchema,
  ErrorCode,
  ListResourcesRequestSchema,
  ListToolsRequestSchema,
  ReadResourceRequestSchema,
} from "@modelcontextprotocol/sdk/types.js";
import * as z from "zod/v4";
import type { Host } from "../../host/host.ts";
import { sizeText } from "../../host/text-limit.ts";
import { type ExitCode, exitCodes } from "../../output/report/index.ts";
import { skillText } from "../help/topics.ts";
import { compacted, listFields, type ToolAnswer, truncateAnswer } from "./answer.ts";
import { CallQueue, type ToolCall } from "./call.ts";
import { explainTopic } from "./explain.ts";
import { maxRequestBytes, requestLines } from "./request-lines.ts";
import { type AgentTool, agentTool, commandTools } from "./tools.ts";

const instructions = `Lockstep checks models of concurrent and distributed systems (.spec files), and checks code and logs against them. \`explore\` checks async code without a model. \
Before writing a model, call \`explain\` with the topic "language". The \`next\` field of every answer says what to do next. \
In edits, lines and columns start at 1 and the end is exclusive. Never weaken a property to make a check pass.`;

const skill = {
  uri: "lockstep://skill",
  name: "SKILL.md",
  description: "A two-page summary of the modelling language",
  mimeType: "text/markdown",
};

const maxStoredAnswers = 16;

class Answers {
  readonly #shortened = new Map<number, ToolAnswer>();
  #id = 1;

  short(answer: ToolAnswer): ToolAnswer {
    const whole = compacted(answer);
    const short = truncateAnswer(whole, this.#id);
    if (short.omitted !== whole.omitted) {
      this.#shortened.delete(this.#id - maxStoredAnswers);
      this.#shortened.set(this.#id++, whole);
    }
    return short;
  }

  readonly more = agentTool(
    {
      description:
        "Returns items that were omitted from an earlier answer. Pass an entry of that answer's `omitted` as the arguments.",
      input: z.strictObject({
        answer: z.int(),
        field: z.enum(listFields),
        from: z.int().min(0),
        count: z.int().min(1),
      }),
    },
    ({ answer, field, from, count }): ToolAnswer => {
      const items = this.#shortened.get(answer)?.[field]?.slice(from, from + count);
      if (!items) return { verdict: "rejected", next: "That answer has expired. Repeat the original call." };
      return truncateAnswer({ next: "Follow `next` in the original answer.", [field]: items }, answer, from);
    },
  );
}

/** Serves until the client closes stdin and all pending calls are answered. */
export async function serveMcp(host: Host): Promise<ExitCode> {
  const server = new Server(
    { name: "lockstep", version: host.version },
    { capabilities: { tools: {}, resources: {} }, instructions },
  );
  const calls = new CallQueue(host);
  registerTools(server, calls, host);
  server.setRequestHandler(ListResourcesRequestSchema, () => ({ resources: [skill] }));
  server.setRequestHandler(ReadResourceRequestSchema, ({ params: { uri } }) => {
    if (uri !== skill.uri) throw invalidParams(`the only resource is ${skill.uri}`);
    return { contents: [{ uri, mimeType: skill.mimeType, text: skillText(host) }] };
  });
  if (process.stdin.isTTY)
    host.errors.write("Waiting for an MCP client on stdin (see `lockstep explain tools/mcp`). Press Ctrl-D to exit.\n");
  const requests = requestLines((id) => {
    const message = `the request is larger than the limit of ${sizeText(maxRequestBytes)}; save the text in a file, and pass its path`;
    if (id === undefined) host.errors.write(`${message}\n`);
    else void transport.send({ jsonrpc: "2.0", id, error: { code: ErrorCode.InvalidRequest, message } });
  });
  const transport = new StdioServerTransport(requests, process.stdout, { maxBufferSize: maxRequestBytes });
  const closed = new Promise<void>((resolve) => {
    // Give the SDK one tick to dispatch the last request, and one to send the last answer.
    requests.once("end", () => setImmediate(() => calls.drained().then(() => setImmediate(resolve))));
    process.stdout.once("error", () => resolve());
    server.onclose = resolve;
  });
  await server.connect(transport);
  process.stdin.once("error", () => requests.end()).pipe(requests);
  await closed;
  process.stdin.destroy();
  calls.close();
  await server.close();
  return exitCodes.holds;
}

function registerTools(server: Server, calls: CallQueue, host: Host): void {
  const answers = new Answers();
  const explain = agentTool(
    {
      description:
        'Explains a topic: "language" (a two-page summary), a section of the reference ("networks", "faults", "fairness"), a keyword, the rule id of a diagnostic, a term ("representative states"), an option ("delays"), an exit code, or a page of the manual ("code/compare").',
      input: z.strictObject({ topic: z.string().default("language") }),
    },
    ({ topic }) => explainTopic(topic, host),
  );
  const tools = new Map(
    Object.entries<AgentTool<ToolCall | ToolAnswer>>({ ...commandTools, explain, more: answers.more }),
  );

  server.setRequestHandler(ListToolsRequestSchema, () => ({
    tools: [...tools].map(([name, { description, input, runsCode }]) => {
      const { $schema: _dialect, ...inputSchema } = z.toJSONSchema(input, { io: "input" });
      return { name, description, inputSchema, annotations: { readOnlyHint: !runsCode } };
    }),
  }));

  server.setRequestHandler(CallToolRequestSchema, async ({ params }, { signal, sendNotification }) => {
    const tool = tools.get(params.name);
    if (!tool) throw invalidParams(`unknown tool; the tools are ${[...tools.keys()].join(", ")}`);
    const progressToken = params._meta?.progressToken;
    let progress = 0;
    let last = Number.NEGATIVE_INFINITY;
    const onProgress = (message: string) => {
      if (progressToken === undefined || host.now() - last < 1000) return;
      last = host.now();
      // Ignore failures: the client has disconnected.
      sendNotification({
        method: "notifications/progress",
        params: { progressToken, progress: ++progress, message },
      }).catch(() => {});
    };
    const given = tool.input.safeParse(params.arguments ?? {});
    const request = given.success ? tool.use(given.data) : invalidArguments(given.error);
    const answer = answers.short("args" in request ? await calls.answer(request, signal, onProgress) : request);
    return {
      content: [{ type: "text", text: JSON.stringify(answer) }],
      structuredContent: { ...answer },
      isError: !given.success || answer.verdict === "failed",
    };
  });
}

const invalidArguments = ({ issues }: z.ZodError): ToolAnswer => ({
  verdict: "rejected",
  next: "Correct the arguments and call again.",
  diagnostics: issues.map(({ path, message }) => ({ rule: "usage", message: [...path, message].join(": ") })),
});

/**
 * Avoids `McpError`, which prefixes the message with its code. The client adds the same prefix, so it would appear
 * twice.
 */
const invalidParams = (message: string): Error => Object.assign(new Error(message), { code: ErrorCode.InvalidParams });
