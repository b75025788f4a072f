// Exports spans to the server at ENDPOINT.
import { trace } from "@opentelemetry/api";
import { OTLPTraceExporter } from "@opentelemetry/exporter-trace-otlp-http";
import { HttpInstrumentation } from "@opentelemetry/instrumentation-http";
import { NodeSDK } from "@opentelemetry/sdk-node";

process.env.OTEL_EXPORTER_OTLP_ENDPOINT = `http://${process.env.ENDPOINT}`;
const sdk = new NodeSDK({ traceExporter: new OTLPTraceExporter(), instrumentations: [new HttpInstrumentation()] });
sdk.start();

export async function around(work) {
  await trace.getTracer("shop").startActiveSpan("work", async () => {
    await work();
    trace.getActiveSpan().end();
  });
  await sdk.shutdown();
}
