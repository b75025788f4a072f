/** Finds the answers in which Lockstep's changes to the server would show, so that no client gets them. */
import type { ServerEvent } from "./instrumentation.ts";
import type { Message } from "./messages.ts";
import { refusalText } from "./sql-text.ts";
import { redirectedSettings } from "./timeouts.ts";

/** Matches a redirected setting as the catalog shows it, in `proconfig` or `pg_get_functiondef()` for example. */
const storedRedirection = new RegExp(`lockstep\\.(${redirectedSettings.join("|")})[="]`);

/** The message if a request has got an answer that a plain server would not give. */
export function refusalOfAnswer(
  answer: readonly Message[],
  events: readonly ServerEvent[],
  code: string,
): string | undefined {
  const source = events.find(([kind]) => kind === "settingSource");
  if (source) return refusalText(`the \`source\` of \`${source[1]}\` in \`pg_settings\``, "select other columns");
  for (const { type, body } of /config|functiondef|\*|\btable\b|json_/.test(code) ? answer : []) {
    const stored = type === "D" && storedRedirection.exec(body)?.[1];
    if (stored) return refusalText(`\`${stored}\` as the catalog stores it`, "read it with `current_setting`");
    const isTimeInput = type === "E" && /lockstep\.\w+_in\(/.test(body);
    if (isTimeInput && /\bjson_(?:value|query|table)\(/.test(code) && !code.includes("error on error"))
      return refusalText("ON ERROR for an invalid time in JSON", "return text, and test it with `pg_input_is_valid`");
  }
  return undefined;
}
