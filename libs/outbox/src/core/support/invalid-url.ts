/** If a client could not parse the URL in an option, makes its error say so. Node's error has the URL with its password. */
export function explainInvalidUrl(user: string, option: string, error: unknown): unknown {
  const thrown: { name?: unknown; code?: unknown; message?: unknown; input?: unknown } = Object(error);
  if (thrown.code !== 'ERR_INVALID_URL' && thrown.name !== 'URIError') return error;
  delete thrown.input;
  thrown.message = `${user}: "${option}" is not a valid URL. Check its host and port, and percent-encode its user and password.`;
  return error;
}
