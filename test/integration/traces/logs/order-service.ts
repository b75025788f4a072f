/** Runs two replicas of the order service on a private PostgreSQL server, under concurrent requests. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { Cluster } from "../../../../src/explore/databases/postgres/cluster.ts";
import { bucketOf } from "../../../sample.ts";

const pg = createRequire(resolve("test/clients/package.json"))("pg");

const schema = `create table orders (
  id uuid primary key default gen_random_uuid(), status text not null default 'pending', total int not null,
  captured int not null default 0, refunded int not null default 0, version int not null default 1)`;
const damagedRows = "select id from orders where (status = 'cancelled' and captured > 0) or refunded > captured";
const clients = 24;

interface Traffic {
  readonly orders: number;
  readonly seed: number;
  readonly hasRaces?: boolean;
  /** Whether a replica is killed between committing the payment of one further order and logging it. */
  readonly hasCrash?: boolean;
}

/** Returns the logs, the ids of the damaged rows, and a lag that no request exceeded. */
export async function runOrderService(folder: string, { orders, seed, hasRaces, hasCrash }: Traffic) {
  const cluster = await Cluster.of({ env: process.env, bin: process.env.LOCKSTEP_SERVERS });
  const database = await cluster.copy("template0");
  const connection = {
    host: cluster.server.folder,
    port: 5432,
    user: "postgres",
    password: cluster.server.password,
    database,
  };
  const admin = new pg.Client(connection);
  const logs = ["a", "b"].map((name) => join(folder, `${database}-${name}.log`));
  const replicas = logs.map((log) =>
    startReplica(log, { DATABASE: JSON.stringify(connection), RACES: hasRaces ? "1" : "" }),
  );
  try {
    const ports = await Promise.all(replicas.map(async (replica) => (await once(replica, "message"))[0]));
    await admin.connect();
    await admin.query(schema);
    let [draws, lag, left] = [0, 0, orders];
    const below = (limit: number) => bucketOf(`${seed} ${draws++}`, limit);
    const post = async (route: string, fields: object, replica = below(2)) => {
      const [started, body] = [Date.now(), JSON.stringify({ ...fields, delay: below(20) })];
      const response = await fetch(`http://127.0.0.1:${ports[replica]}/${route}`, { method: "POST", body });
      lag = Math.max(lag, Date.now() - started + 1);
      return response.text();
    };
    const client = async () => {
      while (left-- > 0) {
        const cents = 499 + below(2_500_000);
        const id = await post("create", { cents });
        await Promise.all([below(4) === 0 && post("cancel", { id }), post("pay", { id, cents }), post("ship", { id })]);
        const refunds = below(3) === 0 ? [1 + below(cents), 1 + below(cents)] : [];
        await Promise.all([post("ship", { id }), ...refunds.map((cents) => post("refund", { id, cents }))]);
      }
    };
    await Promise.all(Array.from({ length: clients }, client));
    const crashed = hasCrash ? await post("create", { cents: 4999 }) : undefined;
    if (crashed) {
      await Promise.allSettled([post("pay", { id: crashed, cents: 4999, crashes: true }, 0)]);
      await post("ship", { id: crashed }, 1);
    }
    const damaged: string[] = (await admin.query(damagedRows)).rows.map(({ id }) => id).sort();
    return { logs, damaged, lag, crashed };
  } finally {
    await Promise.all(replicas.map((replica) => replica.kill() && once(replica, "exit")));
    await admin.end();
    await cluster.drop(database);
  }
}

function startReplica(log: string, env: Record<string, string>): ChildProcess {
  const output = openSync(log, "w");
  const replica = fork("test/fixtures/order-service/service.mjs", {
    env,
    execArgv: [],
    stdio: ["ignore", output, "inherit", "ipc"],
  });
  closeSync(output);
  return replica;
}
