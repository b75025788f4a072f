/** Matches the comment `// lockstep-ignore RULE, RULE: reason`. Its groups are the rules and the reason, which may be empty. */
export const ignoreDirective = /^\/\/+\s*lockstep-ignore(?![\w-])([^:]*):?(.*)/;
