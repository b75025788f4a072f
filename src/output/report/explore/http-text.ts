/** Selects what a trace shows of HTTP requests and responses. It reads the text of their values, which may be cut off. */
import type { TraceAnswer, TraceCall } from "../../../explore/index.ts";

const quoted = String.raw`"(?:[^"\\]|\\.)*"`;
const fields = String.raw`(?:, headers: \{((?:${quoted}|[^"}])*)\}?)?(?:, body: (.*?))?(?: \}|(?<=…))$`;
const requestPattern = new RegExp(String.raw`^\{ method: "([\w-]+)"${fields}`);
const responsePattern = new RegExp(String.raw`^\{ status: (\d+)(?:, statusText: ${quoted})?${fields}`);
const laterPartPattern = /^\{(?:\}| body: (.*?)(?: \}|(?<=…)))$/;
/** The fields of such an error only repeat its message. */
const systemErrorPattern = /^(Error: \w+ ECONN\w+(?: \S+)?) \{/;
const headerPattern = new RegExp(String.raw`(?:${quoted}|\w+): (?:${quoted}|\[(?:${quoted}|, )*\])`, "g");

/** Clients add these to every request. Middleware adds all kinds to responses, so there only a few are shown. */
const routineRequestHeader = /^"?(?:accept[\w-]*|content-(?:type|length)|host|user-agent)"?:/;
const notableResponseHeader = /^"?(?:location|retry-after|set-cookie)"?:/;

const isHttp = ({ to, method }: TraceCall): boolean => method === (to === "http" ? "fetch" : "http:fetch");

function jsonText(value: unknown): string {
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(jsonText).join(", ")}]`;
  const parts = Object.entries(value).map(
    ([key, part]) => `${/^\w+$/.test(key) ? key : jsonText(key)}: ${jsonText(part)}`,
  );
  return parts.length === 0 ? "{}" : `{ ${parts.join(", ")} }`;
}

/** Shows a string that contains JSON as its data. */
function bodyText(body: string): string {
  try {
    return /^"[{[]/.test(body) ? jsonText(JSON.parse(JSON.parse(body))) : body;
  } catch {
    return body;
  }
}

function contentParts([, , headers, body]: RegExpExecArray, isShown: (header: string) => boolean): readonly string[] {
  const shown = headers?.match(headerPattern)?.filter(isShown) ?? [];
  const list = shown.map((header) => header.replace(/^"(.*?)"/, "$1")).join(", ");
  return [...(body ? [bodyText(body)] : []), ...(list ? [`(${list})`] : [])];
}

/** The method, URL, body and headers. Undefined for other calls. */
export function requestParts(call: TraceCall): readonly string[] | undefined {
  const [url = "", init = ""] = call.args;
  const match = isHttp(call) && requestPattern.exec(init);
  if (!match) return undefined;
  const content = contentParts(match, (header) => !routineRequestHeader.test(header));
  return [match[1]!, url.replace(/^"(?:https?:\/\/)?|"$/g, ""), ...content];
}

/** The status, body and headers, the body of a later part of a response, or a system error. Undefined for other answers. */
export function responseParts(call: TraceCall, answer: TraceAnswer): readonly string[] | undefined {
  const error = isHttp(call) && "error" in answer && systemErrorPattern.exec(answer.error);
  if (error) return [error[1]!];
  const value = (isHttp(call) && "value" in answer && answer.value) || "";
  const later = call.to !== "http" && laterPartPattern.exec(value);
  if (later) return [later[1] ?? "the end of the body"];
  const match = responsePattern.exec(value);
  return match ? [match[1]!, ...contentParts(match, (header) => notableResponseHeader.test(header))] : undefined;
}
