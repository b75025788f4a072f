/** Parses Markdown as GitHub does, and renders it with highlighting and with the buttons for the playground. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { slug } from "github-slugger";
import { createMarkdownRenderer } from "vitepress";

export const grammarFile = join(import.meta.dirname, "../../editors/lockstep.tmLanguage.json");

/** The elements that a page may contain. Any other tag, as in `Set<Node>`, is shown as text. */
const elements = new Set(
  `a b blockquote br code dd del details div dl dt em h1 h2 h3 h4 h5 h6 hr i img ins kbd li ol p pre s samp span strong
  sub summary sup table tbody td tfoot th thead tr ul var`.split(/\s+/),
);

const plainHtml = (html) =>
  html
    .replace(/<!--[\s\S]*?-->/g, "")
    .replace(/<(\/?([\w-]*))/g, (tag, rest, name) => (elements.has(name) ? tag : `&lt;${rest}`));

export async function createMarkdown(base) {
  const options = {
    anchor: { slugify: (heading) => slug(heading) },
    // On GitHub, braces after a word are text.
    attrs: { disable: true },
    // By default, a busy machine leaves the rest of a line in one colour.
    codeTransformers: [{ preprocess: (_code, settings) => void Object.assign(settings, { tokenizeTimeLimit: 0 }) }],
    languages: [{ ...JSON.parse(readFileSync(grammarFile, "utf8")), name: "spec" }],
    languageAlias: { edn: "clojure" },
    theme: { light: "github-light-default", dark: "github-dark-default" },
  };
  // The only warning is that a language, such as TLA+, is shown without highlighting.
  const md = await createMarkdownRenderer(".", options, base, { warn() {} });
  const { rules } = md.renderer;
  const { fence } = rules;
  rules.fence = (tokens, at, settings, env, renderer) => {
    const token = tokens[at];
    // The words after the language are for the tests.
    token.info = token.info.trim().split(/\s/)[0];
    const code = fence(tokens, at, settings, env, renderer);
    const button = env.buttons.get(token.map[0] + 1);
    if (!button) return code;
    const [href, label] = [`${base}playground/${button.fragment}`, button.label].map(md.utils.escapeHtml);
    return `<div class="model"><a class="playground" href="${href}" target="_blank">${label}</a>${code}</div>`;
  };
  // `pages.js` has already given each link its final address.
  rules.link_open = (tokens, at, settings, _env, renderer) => renderer.renderToken(tokens, at, settings);

  /** The class of each pair of colours. Inline styles would triple the size of a listing. */
  const classes = new Map();
  const classOf = (style) => classes.get(style) ?? classes.set(style, `c${classes.size}`).get(style);

  return {
    parse(text) {
      // Front matter becomes empty lines, so that the line numbers stay.
      const body = text.replace(/^---\n[\s\S]*?\n---\n/, (matter) => matter.replace(/.+/g, ""));
      const tokens = md.parse(body, {});
      for (const token of tokens.flatMap((block) => block.children ?? block))
        if (token.type.startsWith("html_")) token.content = plainHtml(token.content);
      return tokens;
    },
    /** `buttons` maps the line of a block's opening fence to its button. */
    render: (tokens, buttons) =>
      md.renderer
        .render(tokens, md.options, { buttons })
        .replace(/<span style="(--shiki[^"]*)">/g, (_, style) => `<span class="${classOf(style)}">`),
    /** Returns the style sheet for all that has been rendered. */
    colours: () => [...classes].map(([style, name]) => `.vp-code .${name} { ${style} }\n`).join(""),
  };
}
