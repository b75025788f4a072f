/**
 * A strict parser for the subset of XML that reports use: elements, attributes, text, the five predefined entities and
 * numeric character references. It rejects whatever XML 1.0 rejects in this subset, so that tests catch output that a
 * CI server could not parse.
 */
export interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: readonly Element[];
  readonly text: string;
}

/** The characters that XML 1.0 allows (§2.2). */
const allowed = /^[\t\n\r\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]*$/u;
const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

export function readXml(text: string): Element {
  if (!allowed.test(text)) throw new Error("the text has a character that XML does not allow");
  const head = /^<\?xml version="1\.0" encoding="UTF-8"\?>\n/.exec(text);
  if (!head) throw new Error("the XML declaration is missing");
  let at = head[0].length;
  const root = element();
  if (text.slice(at).trim() !== "")
    throw new Error(`unexpected text after the root element: ${text.slice(at, at + 40)}`);
  return root;

  function take(pattern: RegExp): RegExpExecArray {
    const sticky = new RegExp(pattern.source, "uy");
    sticky.lastIndex = at;
    const match = sticky.exec(text);
    if (!match) throw new Error(`expected ${pattern} at ${at}: ${text.slice(at, at + 60)}`);
    at = sticky.lastIndex;
    return match;
  }

  function element(): Element {
    const [, name = ""] = take(/<([A-Za-z][\w-]*)/);
    const attributes: Record<string, string> = {};
    while (/\s/.test(text[at] ?? "") && /[A-Za-z]/.test(text.slice(at).trimStart()[0] ?? "")) {
      const [, key = "", value = ""] = take(/\s+([A-Za-z][\w-]*)="([^"<]*)"/);
      if (key in attributes) throw new Error(`duplicate attribute ${key}`);
      // §3.3.3: a parser normalizes these characters to spaces.
      attributes[key] = decode(value.replace(/[\t\n\r]/g, " "));
    }
    const children: Element[] = [];
    if (take(/\s*(\/?)>/)[1] === "/") return { name, attributes, children, text: "" };
    let content = "";
    while (!text.startsWith("</", at)) {
      if (text[at] === "<") children.push(element());
      else content += decode(take(/[^<]+/)[0]);
    }
    take(new RegExp(`</${name}>`));
    return { name, attributes, children, text: content };
  }
}

function decode(raw: string): string {
  if (raw.includes("]]>")) throw new Error("]]> is not allowed in text");
  return raw.replace(/&([^;]*);?/g, (whole, name: string) => {
    const code = /^#(\d+)$/.exec(name)?.[1];
    const meant = code === undefined ? entities[name] : String.fromCodePoint(Number(code));
    if (meant === undefined || !whole.endsWith(";")) throw new Error(`invalid entity reference: ${whole}`);
    return meant;
  });
}
