/** Whether `enableInboxRoutes()` works with an HTTP adapter of this type. */
export function isSupportedPlatform(type: string): boolean {
  return ['express', 'fastify', 'node'].includes(type);
}

/** Advice for any other adapter. It names the limit, because senders do not retry a body that is refused as too large. */
export function adviseRawBody(maxBodyBytes: number): string {
  return `Configure the HTTP adapter to accept bodies of up to ${maxBodyBytes} bytes, and to keep them as a Buffer in request.rawBody.`;
}
