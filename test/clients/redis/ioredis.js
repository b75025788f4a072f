import Redis from "ioredis";

export const client = new Redis(process.env.REDIS_URL, { protocol: Number(process.env.RESP ?? 3) });
client.on("error", () => {});

export async function increment() {
  const count = await client.get("count");
  await client.set("count", Number(count) + 1, "PX", 5000);
}

export async function incrementWatched() {
  await client.watch("count");
  const next = Number(await client.get("count")) + 1;
  if (!(await client.multi().set("count", next).exec())) await incrementWatched();
}

export async function subscribe(channel, listener) {
  const subscriber = client.duplicate().on("message", (_, message) => listener(message));
  await subscriber.subscribe(channel);
  return subscriber;
}
