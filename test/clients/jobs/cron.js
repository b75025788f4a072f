/** A job that a package's timer runs, and a worker whose commands all go through one line. */
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "ioredis";
import { interval } from "rxjs";

export function count(url) {
  const redis = new Redis(url);
  interval(5000).subscribe(() => redis.incr("n"));
}

export async function charge(url) {
  const redis = new Redis(url);
  const command = (...words) => redis.call(...words);
  for (let polls = 0; ; polls++) {
    if (polls === 8 && !(await command("GET", "paid"))) {
      await command("INCR", "charges");
      await command("SET", "paid", "1");
    }
    for (const name of ["EXISTS", "LLEN", "TTL"]) await command(name, "queue");
    await sleep(1000);
  }
}

/** Like node-cron, it looks at the clock each second. */
export function schedule(url) {
  const redis = new Redis(url);
  interval(1000).subscribe(() => performance.now() === 300_000 && redis.incr("n"));
}
