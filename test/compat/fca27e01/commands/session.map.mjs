export const mapping = { read: ({ id, seconds }) => ({ key: id, time: seconds, node: "server", action: "open" }), lag: 0 };
