/**
 * Words the steps of a model's trace for the step table. In paragraphs, a message is spelled out where it is sent, and
 * later steps refer to that step: `on Vote from s2 #3`.
 */
import type { Row } from "../../../checker/counterexample/index.ts";
import type { Paint } from "../text/paint.ts";
import { type Piece, type Step, type StepLayout, stepTable } from "../text/step-table.ts";
import { displayWidth } from "../text/width.ts";
import type { CounterexampleOptions } from "./counterexample-options.ts";

type Message = Row["messages"][number];

/** Lays out the `shown` rows. The whole trace decides which columns there are, so that every selection has the same. */
export function modelSteps(
  all: readonly Row[],
  shown: readonly Row[],
  { paint, width, trace }: CounterexampleOptions,
): StepLayout {
  const messages = all.flatMap((row) => row.messages);
  const hasHistory = all.some((row) => row.history?.length);
  const isNarrow = width < 110;
  const messagesFit = hasHistory ? width >= 140 : !isNarrow || messages.every(({ text }) => displayWidth(text) <= 26);
  const firstShown = shown[0]?.number ?? 0;
  const briefly = ({ text, brief }: Message) => (brief && brief.sentIn >= firstShown ? brief.text : text);
  const hasReferences = shown.some((row) => row.messages.some((message) => briefly(message) !== message.text));
  const headings = {
    number: "#",
    actor: "process",
    event: "action",
    extra: hasHistory ? "history" : undefined,
    changes: messages.length > 0 && !messagesFit ? "what changed, messages" : "what changed",
    messages: messages.length > 0 && messagesFit ? "messages" : undefined,
    paragraphNote: hasReferences ? "#N: sent in step N" : undefined,
  };
  const steps = shown.map(
    (row): Step => ({
      number: String(row.number),
      actor: row.process,
      event: { text: row.action, maxWidth: isNarrow ? narrowLabelWidth(row.action) : 60 },
      extra: { pieces: row.history ?? [], stacked: true, maxWidth: isNarrow ? 20 : 40 },
      changes: { pieces: [...(row.picks ?? []), ...row.changes], placeholder: "–" },
      messages: row.messages.map(({ text }) => text),
      paragraph: paragraphOf(row, briefly, paint),
    }),
  );
  return stepTable({ headings, steps, fallback: trace.full ? undefined : { layout: "paragraphs" } }, paint, width);
}

/** On a narrow terminal a step's label wraps at 22 columns, but it may take 32 so that a word such as `timeout(job1)` stays whole. */
const narrowLabelWidth = (label: string): number =>
  Math.min(32, Math.max(22, ...label.split(" ").map((word, at) => displayWidth(word) + (at > 0 ? 2 : 0))));

function paragraphOf(row: Row, briefly: (message: Message) => string, paint: Paint): Step["paragraph"] {
  let title = row.action;
  const taken: Piece[] = [];
  const sent: string[] = [];
  for (const message of row.messages) {
    const text = briefly(message);
    // The handler's name already says what was received.
    const handler = text.replace(/^received/, "on");
    if (handler.startsWith(`${row.action} from `)) title = handler;
    else if (message.kind === "sent" || message.kind === "dropped") sent.push(text);
    else taken.push({ text, paint: paint.message });
  }
  return { title, lead: [...taken, ...(row.history ?? []).map((text) => ({ text }))], messages: sent };
}
