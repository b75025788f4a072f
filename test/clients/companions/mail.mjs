// Sends mail through the server at ENDPOINT.
import nodemailer from "nodemailer";

const transport = nodemailer.createTransport(`smtps://${process.env.ENDPOINT}`);

export async function around(work) {
  await work();
  await transport.sendMail({ to: "ann@example.invalid", text: "Done" });
}
