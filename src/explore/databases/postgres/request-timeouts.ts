/**
 * Works out the timeouts of a request that waits for a lock, when the server cannot be asked. In
 * `set lock_timeout = 10; update …; reset lock_timeout`, only the second statement can wait, so the timeout is 10 ms.
 */
import { syntaxOf, tokensOf } from "./lexer.ts";
import { timeoutsSetBy } from "./sql-text.ts";
import { durationOf, type Timeouts } from "./timeouts.ts";

export interface KnownTimeouts {
  /** At the start of the request, of its transaction, and of the session. */
  readonly current: Timeouts;
  readonly committed: Timeouts;
  readonly defaults: Timeouts;
}

function statementsIn(sql: string): string[] {
  const ends = tokensOf(sql).flatMap((token) => (syntaxOf(token) === ";" ? token.end : []));
  return [0, ...ends]
    .map((start, at) => sql.slice(start, ends[at]))
    .filter((text) => tokensOf(text).some((token) => syntaxOf(token) !== ";"));
}

/** The timeouts under which a request may be waiting, if at least `finished` of its statements have ended. */
export function possibleTimeoutsOf(sql: string, finished: number, known: KnownTimeouts): Timeouts[] {
  const possible: Timeouts[] = [];
  // The earlier requests of the transaction may or may not have said LOCAL, and may have done so after a savepoint.
  for (const isLocal of [false, true]) {
    let { current, committed } = known;
    let afterCommit = isLocal ? committed : current;
    for (const [at, statement] of statementsIn(sql).entries()) {
      const words = tokensOf(statement).map(syntaxOf);
      const [command = "", second] = words;
      const earlier = current;
      if (["set", "reset", "do"].includes(command))
        for (const { name, value, isLocal } of timeoutsSetBy(statement)) {
          const change = { [name]: value === undefined ? known.defaults[name as keyof Timeouts] : durationOf(value) };
          current = { ...current, ...change };
          if (!isLocal) afterCommit = { ...afterCommit, ...change };
        }
      // A COMMIT can wait for a deferred constraint. A statement keeps the `statement_timeout` with which it has started.
      const mayWait = !["set", "reset", "show", "begin", "start", "savepoint", "rollback", "abort"].includes(command);
      if ((mayWait || second === "constraints") && at >= finished)
        possible.push({ ...current, statement_timeout: earlier.statement_timeout });
      if (command === "reset" && second === "all") current = afterCommit = known.defaults;
      else if (command === "commit" || command === "end") current = committed = afterCommit;
      else if ((command === "rollback" || command === "abort") && (isLocal || !words.includes("to")))
        current = afterCommit = committed;
    }
  }
  return possible.length > 0 ? possible : [known.current];
}
