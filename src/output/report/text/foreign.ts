/**
 * Texts that others have written, made harmless for the place where they are shown: messages of models, names of clients,
 * files and nodes, values of logs, errors of the system. Whatever a report takes from outside goes through one of these; for
 * the terminal, `paint.ts` and `width.ts` do it with every text that they touch, and `CommandContext` with all that is left.
 */

/** What moves a terminal's cursor, changes its colours, or shows a text in another order than it has. */
const hidden = String.raw`\p{Cc}\p{Cs}\p{Bidi_Control}\u2028\u2029`;
const unprintable = new RegExp(String.raw`[${hidden}\ufffd]`, "gu");
const unprintableButLines = new RegExp(String.raw`(?![\n\t])[${hidden}]`, "gu");

/** For one line of a terminal: tabs become a space, whatever else is no sign that can be seen `·`. */
export const printable = (text: string): string => text.replace(/\t/g, " ").replace(unprintable, "·");

/** The same for several lines. */
export const printableLines = (text: string): string => text.replace(unprintableButLines, "·");

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" };

/** Inside HTML and SVG, attributes too. Control characters can't be part of XML at all. */
export const escapeMarkup = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => entities[sign] ?? sign).replace(unprintableButLines, "�");

/** As XML 1.0 can hold it (§2.2, §2.4, §3.3.3): attributes would turn line breaks into spaces. */
export const escapeXml = (text: string, isContent = false): string =>
  text
    .replace(new RegExp(String.raw`(?![\t\n\r])[${hidden}]|[\ufffe\uffff]`, "gu"), "\ufffd")
    .replace(isContent ? /[&<>]/g : /[&<>"]/g, (sign) => entities[sign] ?? sign)
    .replace(isContent ? /\r/g : /[\t\n\r]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/** Inside a line or a cell of Markdown: what is written as a reference is no markup, and no HTML. */
export const escapeMarkdown = (text: string): string =>
  printable(text).replace(/&(?=[#\w])|[<>"[\]|`*_~\\]/g, (sign) => entities[sign] ?? `&#${sign.charCodeAt(0)};`);

/** The target of a link to a file: no scheme, no end of the link, no HTML. */
export const linkTo = (path: string): string =>
  path
    .replaceAll("\\", "/")
    .split("/")
    .map((part) =>
      encodeURIComponent(part.replace(/\p{Cs}/gu, "\ufffd")).replace(
        /[!'()*]/g,
        (sign) => `%${sign.charCodeAt(0).toString(16)}`,
      ),
    )
    .join("/");

/** A document for programs, which is often looked at in a terminal. JSON leaves some characters as they are. */
export const jsonText = (value: unknown, indent?: number): string =>
  JSON.stringify(value, undefined, indent).replace(
    new RegExp(String.raw`(?!\n)[${hidden}]`, "gu"),
    (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
