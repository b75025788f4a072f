/** The honest implementation of `rumour.spec`. */
import type { Process } from "../../../../src/index.ts";

export const server: Process = {
  recover: () => ({ value: 1 }),
  step: ({ value }, { type, from }) => (type === "Ask" ? { send: { type: "Value", value, to: from } } : undefined),
};

/** A reader that believes a value once `enough` servers have reported it. */
export const reader = (enough: number): Process => ({
  recover: (disk) => ({ asked: false, answers: { s1: null, s2: null, s3: null }, believed: null, ...disk }),
  step(state, { type, from, value }, { nodes }) {
    const keep = (changes: object) => ({ state: { ...state, ...changes }, store: changes });
    if (type === "ask" && !state.asked) return { ...keep({ asked: true }), send: { type: "Ask", to: nodes.Server } };
    if (type !== "Value" || state.answers[from] !== null) return undefined;
    const answers = { ...state.answers, [from]: value };
    const isSure = Object.values(answers).filter((answer) => answer === value).length >= enough;
    return keep({ answers, believed: state.believed ?? (isSure ? value : null) });
  },
});
