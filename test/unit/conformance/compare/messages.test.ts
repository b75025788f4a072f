/**
 * Tests messages with more fields than in the model. The code receives all fields, and the model sees the projection
 * defined by `messages`.
 */
import { lockstep, type Process, type Protocol } from "lockstep";
import { expect, it } from "vitest";

const sender: Process = {
  recover: () => ({ posted: 0 }),
  inputs: () => ["tea", "jam"].map((goods) => ({ type: "post", goods })),
  step: ({ posted }, { type, goods }) =>
    type === "post" ? { state: { posted: posted + 1 }, send: { type: "Parcel", to: "receiver", goods } } : undefined,
};
const receiver: Process = {
  recover: () => ({ goods: "" }),
  shows: { weight: ({ goods }) => goods.length },
  step: (_state, { type, goods }) => (type === "Parcel" ? { state: { goods } } : undefined),
};
const parcels: Protocol = {
  model: new URL("parcel.spec", import.meta.url),
  processes: { Sender: sender, Receiver: receiver },
  messages: { Parcel: ({ goods }) => ({ weight: goods.length }) },
};

it("distinguishes product states that differ only in a message's extra fields", async () => {
  expect(await lockstep({ ...parcels, grow: ["Parcels"] })).toMatchObject({ pairs: 5, never: [] });
});

it("checks the projection of a message against the model", async () => {
  const messages = { Parcel: () => ({ weight: 2 }) };
  await expect(lockstep({ ...parcels, messages })).rejects.toThrow("messages in flight");
});

it("rejects two in-flight messages that only the code can distinguish", async () => {
  await expect(lockstep({ ...parcels, set: { Parcels: 2 } })).rejects.toThrow(
    "two different Parcel messages in flight",
  );
});

it("rejects a projection for a message that the model does not have", async () => {
  await expect(lockstep({ ...parcels, messages: { Packet: () => ({}) } })).rejects.toThrow("no message Packet");
});

it("keeps the payload of a message that a crash left unsent, on a network that retains messages", async () => {
  const posted = { posted: true };
  const send = { type: "Parcel", to: "receiver", goods: "tea" };
  const Sender: Process = {
    recover: (disk) => ({ posted: false, ...disk }),
    step: (state, { type }) => (type === "post" && !state.posted ? { state: posted, store: posted, send } : undefined),
  };
  const model = new URL("kept-parcel.spec", import.meta.url);
  expect(await lockstep({ ...parcels, model }, { Sender })).toMatchObject({ never: [] });
});
