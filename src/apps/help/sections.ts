/** Splits a page of the manual into its sections. */

export interface Section {
  /** 1 for the page's title. */
  readonly level: number;
  readonly title: string;
  /** The names in comments such as `<!-- topic: database-setup -->`, directly above or below the heading. */
  readonly topics: readonly string[];
  /** Starts with the heading, and includes the subsections. */
  readonly text: string;
}

const topicComment = String.raw`<!-- topic: .*? -->\s*\n`;
/** Matches a fenced block too, so that a `#` in it is not taken for a heading. */
const headingOrFence = new RegExp(
  String.raw`^(\`{3,})[\s\S]*?^\1|^(?:${topicComment})*(#+) (.*)\s*?\n(?:${topicComment}(?!(?:${topicComment})*#))*`,
  "gm",
);

export const withoutComments = (text: string): string => text.replace(/^<!--.*?-->\r?\n|<!--[\s\S]*?-->/gm, "");

export function sectionsOf(page: string): readonly Section[] {
  const headings = [...page.matchAll(headingOrFence)].filter(([, fence]) => !fence);
  return headings.map(({ 0: lines, 2: marks = "", 3: title = "", index }, at) => {
    const next = headings.slice(at + 1).find((other) => other[2]!.length <= marks.length);
    return {
      level: marks.length,
      title,
      topics: [...lines.matchAll(/<!-- topic: (.*?) -->/g)].map(([, name]) => name!),
      text: withoutComments(page.slice(index, next?.index)),
    };
  });
}
