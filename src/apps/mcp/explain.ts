/** The tool `explain`: returns the explanation of a topic, with the full text of its page or section. */
import type { Host } from "../../host/host.ts";
import { closestTopic, explanationOf, topicNames } from "../help/topics.ts";
import { reportLines, type ToolAnswer } from "./answer.ts";

export function explainTopic(topic: string, host: Host): ToolAnswer {
  const found = explanationOf(topic, host);
  if (!found) {
    const near = closestTopic(topic, host);
    const next = `Unknown topic. Call again with ${near ? `\`${near}\`, or ` : ""}one of the topics in \`report\`.`;
    return { verdict: "rejected", next, report: topicNames(host) };
  }
  const { rule, meanings, definitions, page } = found;
  const texts = [
    ...(rule ? [`${rule.title}\n${rule.explanation}`] : []),
    ...meanings.map(({ usage, doc }) => `${usage}  // ${doc}`),
    ...definitions.map(({ usage, doc }) => `${usage}\n${doc}`),
    ...(page ? [page.text()] : []),
  ];
  return { next: "Write or edit the model, then call `check`.", report: texts.flatMap(reportLines) };
}
