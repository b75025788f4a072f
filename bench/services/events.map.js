/** The mapping of the generated logs, whose lines are already events. */
export const mapping = { read: (line) => line };
