// Reports to the server at ENDPOINT.
import * as Sentry from "@sentry/node";

const integrations = process.env.BARE ? { defaultIntegrations: false } : {};
Sentry.init({ ...integrations, dsn: `http://key@${process.env.ENDPOINT}/1`, tracesSampleRate: 1 });

export async function around(work) {
  await Sentry.startSpan({ name: "work" }, () => Sentry.withScope(work));
  Sentry.captureException(new Error("reported"));
  await Sentry.flush(2000);
}
