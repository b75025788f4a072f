import { createClient, WatchError } from "redis";

export const client = createClient({ url: process.env.REDIS_URL, RESP: Number(process.env.RESP ?? 3) });
client.on("error", () => {}).connect();

export async function increment() {
  const count = await client.get("count");
  await client.set("count", Number(count) + 1, { PX: 5000 });
}

export async function incrementWatched() {
  await client.watch("count");
  const next = Number(await client.get("count")) + 1;
  try {
    await client.multi().set("count", next).exec();
  } catch (error) {
    if (!(error instanceof WatchError)) throw error;
    await incrementWatched();
  }
}

export async function subscribe(channel, listener) {
  const subscriber = await client.duplicate().connect();
  await subscriber.subscribe(channel, listener);
  return subscriber;
}
