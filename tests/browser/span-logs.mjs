/*! Generates one large log of spans in three formats. */

const SPANS = 100_000;

/** Traces of five calls in a chain through 20 services, as a collector writes them. */
export function otlp() {
  const hex = (n, digits) => ((BigInt(n + 1) * 0x9e3779b97f4a7c15f39cc0605cedc835n) % 16n ** BigInt(digits)).toString(16).padStart(digits, "0");
  const tag = (key, stringValue) => ({ key, value: { stringValue } });
  const services = Array.from({ length: 20 }, () => []);
  for (let span = 0; span < SPANS; span++) {
    const [trace, depth] = [Math.floor(span / 10), span % 10];
    const at = (micros) => String(1_700_000_000_000_000_000n + BigInt(trace * 3_000 + micros) * 1_000n);
    services[(trace + 3 * Math.ceil(depth / 2)) % services.length].push({
      traceId: hex(trace, 32),
      spanId: hex(span, 16),
      parentSpanId: depth ? hex(span - 1, 16) : "",
      name: `GET /orders/${trace % 50}`,
      kind: depth % 2 ? 2 : 3,
      startTimeUnixNano: at(depth * 470),
      endTimeUnixNano: at(10_000 - depth * 430),
      attributes: [tag("http.request.method", "GET"), tag("url.path", `/orders/${trace}`)],
      status: { code: 1 },
    });
  }
  const resource = (spans, nth) => ({ resource: { attributes: [tag("service.name", `service-${nth}`)] }, scopeSpans: [{ spans }] });
  return { resourceSpans: services.map(resource) };
}

/** The same spans, each with its service and in microseconds. */
function flat() {
  const micros = (nanos) => Number(BigInt(nanos) / 1_000n);
  return otlp().resourceSpans.flatMap(({ scopeSpans: [{ spans }] }, nth) =>
    spans.map((span) => ({
      ...span,
      serviceName: `service-${nth}`,
      kind: span.kind === 2 ? "server" : "client",
      timestamp: micros(span.startTimeUnixNano),
      duration: micros(span.endTimeUnixNano) - micros(span.startTimeUnixNano),
      tags: span.attributes.map(({ key, value }) => [key, value.stringValue]),
    })),
  );
}

export function jaeger() {
  const traces = {};
  for (const { traceId: traceID, spanId, parentSpanId, name, kind, serviceName, timestamp, duration, tags } of flat()) {
    const trace = (traces[traceID] ??= { traceID, spans: [], processes: {} });
    const processID = serviceName.replace("service-", "p");
    trace.processes[processID] = { serviceName, tags: [] };
    const references = parentSpanId ? [{ refType: "CHILD_OF", traceID, spanID: parentSpanId }] : [];
    const typed = [...tags, ["span.kind", kind]].map(([key, value]) => ({ key, type: "string", value }));
    trace.spans.push({ traceID, spanID: spanId, operationName: name, references, startTime: timestamp, duration, tags: typed, processID });
  }
  return { data: Object.values(traces) };
}

export function zipkin() {
  return flat().map(({ traceId, spanId: id, parentSpanId, name, kind, serviceName, timestamp, duration, tags }) => {
    const [parentId, localEndpoint] = [parentSpanId || undefined, { serviceName }];
    return { traceId, id, parentId, name, kind: kind.toUpperCase(), timestamp, duration, localEndpoint, tags: Object.fromEntries(tags) };
  });
}
