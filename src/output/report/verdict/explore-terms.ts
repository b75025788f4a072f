/** Explanations of the refusals, the inconclusive verdicts and the omissions of `explore`. */
import type { Term } from "./term.ts";

const paragraphs = (...texts: readonly string[]): string => texts.join("\n\n");

/** A term that lists the values of a field of the outcome. Each value is also a name of the term. */
const listOf = (title: string, introduction: string, meanings: Readonly<Record<string, string>>): Term => ({
  aliases: Object.keys(meanings).map((value) => value.toLowerCase()),
  title,
  explanation: paragraphs(
    introduction,
    ...Object.entries(meanings).map(([value, meaning]) => `\`${value}\`: ${meaning}`),
  ),
});

const aboutCauses = "These are values of `outcome.cause`, and of `cause` with `--json`.";
const aboutKinds =
  "The verdict has one assumption for each kind that applies, which does not change the exit code. These are values of `kind` in the outcome's `omissions`.";

export const exploreTerms: Readonly<Record<string, Term>> = {
  "cannot be explored": {
    aliases: ["refusal", "refused", "has no verdict"],
    title: "`explore` refuses code that does something that the search cannot control",
    explanation: paragraphs(
      "Catching the error does not help. The message says what to change. See also the topics `real I/O`, `not deterministic`, `refused SQL`, `refused Redis commands` and `setup guard`.",
      "A store or a condition cannot wait. If a store's timer only imitates latency, remove it, since the search delays every call anyway. To let something expire, compare the current time with a stored time. If the store really has to wait, make it a node.",
      "A store cannot call a node back later. For subscriptions, use a node that calls the subscriber's methods.",
      "A store cannot use a package that has state of its own, such as an in-memory database. Use `postgres()` or `redis()`, or write an object with the methods that your code calls.",
      "Arguments and results are copied. Pass and return plain data, without cycles or streams.",
      "A node cannot end the process. Throw an error or return instead of calling `exit`.",
      "A node also cannot use a connected client, a server, a stream, an open file or a pending promise of the test or of another node. Create that object in the node, or get its module with `load`.",
      "Code is also refused if it runs too long without waiting for a call or a timer, or if one step has too many calls, timers, readings of the clock or combinations of `random`. Look for a loop that never waits.",
      "With database servers, Lockstep first checks whether a shorter run fails a condition, which can delay a refusal by minutes. Set `delays: 0` to see it sooner.",
    ),
  },
  "real I/O": {
    title: "A node of `explore` reaches outside the search",
    explanation: paragraphs(
      "A node can connect only to the HTTP servers of nodes, the store `http`, `postgres()` and `redis()`. It cannot look up a host name, or use UDP, HTTP/2, WebSockets, `CONNECT`, `Expect` or the package undici. The global `fetch` works. It cannot listen with a raw TCP or TLS server, or on a Unix socket.",
      "A node cannot start a process or a worker thread, use memory that threads share, register a module loader, or start a `PerformanceObserver` in your own code. Prisma's native engine, the server of Next.js and some native add-ons cannot run.",
      "Writes to files are discarded. So a node cannot read, list or test for a file that a node writes; keep that data in a store. It cannot rename, remove, copy or link a file, call `mkdtemp`, write source code or an SQLite file, or open a device or a pipe. If a folder for output is refused, create it before the search.",
      'The usual remedy is a stand-in: a replacement for a module that cannot run in a node, such as `standIns: { nodemailer: "noop" }`. Most of these messages name the package that made the call, and print a line for `standIns` that you can paste. See `lockstep explain code/applications`.',
    ),
  },
  "not deterministic": {
    title: "The same inputs gave `explore` two different results",
    explanation: paragraphs(
      "A node must do the same each time it gets the same inputs. State outside the node is the usual reason why it does not. Create all state inside the node, get its module with `load`, or keep it in a store.",
      "If a server gave two different results for the same requests, the message shows the first difference. If only the order differs, add an `ORDER BY`. Otherwise, leave out whatever reads the real server, such as `xmin` or the id of a process.",
    ),
  },
  "refused SQL": {
    title: "What `explore` cannot control in PostgreSQL, and what to use instead",
    explanation: paragraphs(
      "`COPY`: use `INSERT` and `SELECT`, or load the data in `setup`.",
      "`CREATE`, `ALTER` or `DROP` of a role, a database or another object of the whole server: do that in `setup`.",
      "`PREPARE TRANSACTION`: use an ordinary `COMMIT`.",
      "`pg_sleep()`: wait with a timer in the client.",
      "Another function that depends on the real server, such as `gen_salt()`, `pg_backend_pid()`, `pg_xact_status()`, `pg_terminate_backend()` or those for large objects: leave it out, or compute the value in the client.",
      "Statistics of the whole server, such as `pg_stat_database`: leave monitoring out of the explored code.",
      "`TABLESAMPLE`: add `REPEATABLE`, or use `ORDER BY random()`.",
      "A foreign table, the `CACHE` of a sequence, or the real clock in a default: remove it in `setup`.",
      "`CURRENT_TIMESTAMP`, `EXECUTE` or the like in a function or view of an extension: create the extension in `setup`, and redefine such a view there.",
      "`CURRENT_TIMESTAMP` or the like in dynamic SQL that Lockstep cannot rewrite, or the clock while `standard_conforming_strings` is off: use `now()`.",
      "Dynamic SQL within dynamic SQL: move the inner part into a function.",
      "The input function of a time, such as `date_in()`: use a cast.",
      "The end of a session by a timeout: raise that timeout, or set it to 0.",
      "A `lock_timeout` that a waiting function sets: set it with `set_config`, or with `SET LOCAL` before the statement.",
      "A timeout in an unusual spelling, such as `1_000`, or with a computed name in several statements: write `SET lock_timeout = '5s'`, or use `set_config`.",
      "A timeout that changes between the statements of a waiting query: send each statement by itself.",
      "A setting of the role `postgres` in a session of another role: set it for both roles in `setup`.",
      "`SHOW ALL` or `pg_show_all_settings()`: read `pg_settings`.",
      "The `source` of a timeout in `pg_settings`, or a timeout as the catalog stores it for a role, a database or a function: read only its value, with `current_setting`.",
      "`ON ERROR` for an invalid time in `JSON_VALUE` and its relatives: return text, and test it with `pg_input_is_valid`.",
      "A deadlock or a timeout in a function that may catch it: handle that error in the client.",
      "A deadlock that the server resolves by reordering a lock's queue: take the locks in one order.",
      "Cancelling a query: use `statement_timeout` or `lock_timeout`.",
      "Fast-path calls: call the function with `SELECT`.",
      "Replication: poll a table, or use `LISTEN`.",
      "`xmin` together with a transaction id: store `pg_current_xact_id()` in a column.",
      "The ids of several transactions in one query: send each `COMMIT` by itself.",
      "A snapshot while a transaction outlasts many others: use fewer transactions.",
      "A request that runs so long that the server is stopped: use less data, or end the statement's loop.",
    ),
  },
  "refused Redis commands": {
    title: "What `explore` cannot control in Redis, and what to use instead",
    explanation: paragraphs(
      "A command is also refused if a script sends it.",
      "`XCLAIM` or `XAUTOCLAIM` with an idle time: idle times follow the server's real clock. Use a minimum idle time of 0.",
      "`XPENDING` with a range, `XREADGROUP … CLAIM`, `XINFO CONSUMERS`, `XINFO STREAM FULL`: these use idle times too. Leave them out.",
      "`FCALL`, `FUNCTION`: use `EVAL`.",
      "`SORT … BY` on a set: sort a list or a sorted set.",
      "Subscribing inside `MULTI`: send the command on its own.",
      "Blocking on a subscribed connection: use a second client.",
      "`CONFIG`, `OBJECT`, `MEMORY`, `DUMP`, `RESTORE`, `WAIT`, `RESET`, most of `CLIENT`, and any command of the server that Lockstep does not know: leave it out of the explored code. This also rules out keyspace notifications and client-side caching.",
    ),
  },
  "setup guard": {
    title: "The `setup` of `postgres()` or `redis()` was kept away from your own databases",
    explanation: paragraphs(
      "The message has one of these phrases. See `lockstep explain code/database-setup`.",
      '"which is not the private server": `setup` tried to reach another server. Use the URL that it receives. If no data of yours is at risk, you can instead add the `allow` entry that the message prints.',
      '"a program that Lockstep cannot confine": A native program could reach any server. Make sure that it takes its address from `DATABASE_URL`, `REDIS_URL` or an argument, and add the `allow` entry that the message prints.',
      '"cannot tell which programs would run": A shell script computes its commands. Start the programs from `setup` itself, or check the script and add its `allow` entry.',
      '"which removes the guard": Do not use `env -i`, and keep `$NODE_OPTIONS` when you set that variable.',
      '"work that `setup` did not await was stopped": Await every query in `setup`.',
    ),
  },
  "unfinished search": listOf("`explore` is inconclusive, because it stopped early", aboutCauses, {
    maxStates: "The search reached its limit on states. Use fewer nodes or faults, set `delays`, or raise the limit.",
    maxTime: "The search reached its time limit. The same remedies apply.",
    maxMemory: "The search reached its memory limit. If Node's heap is full, raise `--max-old-space-size`.",
    maxDepth:
      "One run has too many steps, usually because the code polls or retries without end. Set `until`. If the loop has no timer, limit the loop itself, or set `mergeIdle`.",
    interrupted: "Ctrl-C or `signal` stopped the search. Run it again.",
    modelBudget:
      "The model was too large to accept or reject a change. Let `as` return more of its variables, or change its size with `config` or `set`.",
  }),
  "vacuous search": listOf("`explore` is inconclusive, because it tested nothing", aboutCauses, {
    nothingHappened:
      "No call arrived, and no timer fired. Let a node use the handles in its argument: `({ db }) => run(db)`.",
    checkReadsNothing:
      "A condition never read its argument. Write `({ db }) => …`, and do not use your own variable `db`.",
    noEnd:
      "No run came to an end, so `atEnd` was never checked. Use `until` and `atUntil`, or let the code clear its timers.",
    projectionNeverChanges:
      "The values that `as` returns never changed. Make sure that `as` reads what the code writes, and that the nodes get as far as writing it.",
    allRejected:
      "Every request failed or was rejected before it reached a store. With `operations`, one of the operations never succeeds. Check the port, path, body and credentials. Check also that the server accepts its node's name as the host.",
    neverListened:
      "A node never listened, so its requests went to the store `http`. Start the server with `load(path, { main: true })`. If the requests are meant for `http`, rename the node.",
    invalidUrl:
      "A node uses a URL that cannot be parsed, and catches the error. Set the missing variable in `env`. If the URL is meant to be invalid, test it with `URL.canParse` first.",
  }),
  "unreliable search": listOf("`explore` is inconclusive, because a pass could be wrong", aboutCauses, {
    unfinishedRun:
      "`until` has cut a run in which `atEnd` is not yet true. Or the run may be a deadlock, because a node still waits, and only `unref`ed timers could end its wait. If `atEnd` must be true by then, rename it to `atUntil` to see that run. Otherwise raise `until`.",
    sharedState:
      "The nodes write and read a variable that they all share, or leave a function in a shared collection. Use `load`, or keep the state in the node or in a store. If the variable is a global, later searches in the same process report it too, so start with the first test that reports it.",
    timerData:
      "Some data was not compared, because both an operation and a timer that never stops change it. Set the `until` that the verdict prints.",
    exceededSize:
      "A value of the code exceeds a size of the model. List the parameters that only keep the model small in `grow`. With `grow: []`, every size is a rule.",
    weakenedModel:
      "The model was enlarged to fit your values, and an invariant or an action may now allow too much. Change the limit or the type that the verdict names.",
    staleReplay:
      "The saved steps are no longer possible. Search without `replay`, and delete the saved failure if that passes.",
    unsoundMerge:
      "`mergeIdle` merged two states that then behaved differently. Keep all of the node's state in the object that it returns, or remove `mergeIdle`.",
  }),
  omissions: listOf(
    "What the code uses, and a pass of `explore` has left out",
    `${aboutKinds} See also the topics \`database omissions\` and \`operations omissions\`.`,
    {
      unrefTimer:
        "A run ended before a timer with `unref` that Node would still fire. So the work of that timer was not tested.",
      timeout:
        "Your code sets a timer together with a call, and the call always wins, because calls take no time. So the code that handles the timeout never ran. The fault `late` tests it.",
      clockInStep:
        "Your code tests the time twice within one step, as with a cache's `has` and `get`. The search never lets time pass between the two. With `stalls`, any two readings of the clock get this line.",
      longLease:
        "With `late`, a call does not outlast a lease that lasts longer than `maxPause`, or that ends far ahead. Add a time longer than the lease to `stalls`.",
      slowWait: "A large exhaustive search misses a race that needs both a slow short wait and a further delay.",
      importInStep:
        "Nothing else runs during an `import()` in a file that did not come from `load`, so races around it are missed.",
      signal:
        "Signals such as `SIGTERM` are never sent. To test a listener, return it as a method of the node, and call it from another node.",
      shortBody:
        "An HTTP body of the test is too short to break halfway. If it is longer in production, test with a longer one.",
      downtime:
        "The longest restart of an HTTP server ends before a client gives up. To test what the client does then, raise `refusals`.",
      longOutage: "The longest outage ends before a client gives up. Raise `refusals` here too.",
      sampledState: "Shared data is too large to compare after every step, so a change can be missed.",
      largeGlobal: "A shared global variable is too large to watch completely.",
      builtInState: "Shared data in a built-in object, as in `Math.cache`, is not watched.",
      sampledCopies:
        "A node may change a variable that a condition uses. A large search checks only some runs for that, so it can miss a rare change.",
      ambiguousClass:
        "Two classes have the same name, so `instanceof` can confuse the copies of their instances. If your code tests for one of them, rename it.",
      addon: "An asynchronous function of a native add-on really runs, and the search does not see its side effects.",
    },
  ),
  "database omissions": listOf("What a pass of `explore` has left out of PostgreSQL or Redis", aboutKinds, {
    severalRows:
      'The search misses a deadlock between requests that each write several rows. `overlap: "rows"` finds it.',
    oldSnapshot:
      'Nothing commits between a statement\'s read and its write, as in `update totals set n = (select sum(n) from items)`. `overlap: "rows"` tries that.',
    severalReads: "Nothing commits between the reads of one function, or of one query with several statements.",
    queryLocks:
      "No other request runs while one statement takes its locks. This concerns a `select … for update` of several rows, `skip locked` under `REPEATABLE READ`, and a lock outside a transaction.",
    repeatedConflict:
      "On a real server under `SERIALIZABLE`, an immediate retry can get error 40001 again and again, until the other transaction's commit finishes. The search does not try that, so retry several times, with a wait.",
    secondIndex:
      "On a real server, two concurrent `insert … on conflict (id)` can both pass the check of `id`. One of them then gets error 23505 from another unique index. The search does not try that.",
    sessionLock:
      "A session that holds an advisory lock never ends, so the holder never loses the lock. The fault `outage` tries that.",
    tie: "If rows are equal in the columns of `ORDER BY`, the search does not try each of their orders.",
    collation: "Text is sorted by its bytes, and production's order of text could differ.",
    statistics: "A statistics view shows no real counts or ages.",
    clientTime:
      "The code compares `now()` with `new Date()`. The search tries neither clock skew nor a mix of fast and slow requests.",
    loading:
      "After an outage, Redis never answers with the error `LOADING`, as a real server does while it reads its data. This does not matter if the client waits for the data, as ioredis does.",
  }),
  "operations omissions": listOf("What `operations` has not compared, so that a race there is missed", aboutKinds, {
    fileWrite: "Writes to files are not compared.",
    standInCall: "Calls of a stand-in are not compared. If one must not be repeated, record it in a store.",
    storeWithoutData: "A call such as `send` is not compared if its store or node records nothing of it.",
    harmlessEffect:
      "Requests for OAuth tokens, telemetry, and the signals of job queues to their workers are assumed to be harmless.",
    requestOrder: "The order and the headers of requests to other hosts are not compared.",
    timeInKey:
      "A repeated request counts once, because both copies have the same idempotency key. But that key contains the current time, so a real clock would give two keys.",
    repeatedEffect: "Repetitions of a request or a message are counted only up to a limit.",
    endlessTimer:
      "Once a timer only repeats itself, it fires only at a few later times, so its later work can be missed. Set `until`.",
    refusedTimer:
      "A run ends before a timer does something that is refused, such as an hourly backup that starts a process.",
    timerData: "Data that a timer changes each time it fires, as in `beats++`, is not compared. Set `until`.",
  }),
};
