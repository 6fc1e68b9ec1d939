/**
 * Normalizes an endpoint to `host:port`, so that `http://127.0.0.1:2379/`, `localhost:2379`, `:2379` and
 * `127.0.0.1:2379` compare equal.
 */
export function normalizeHostPort(url: string): string {
  return url
    .trim()
    .replace(/^https?:\/\//, '')
    .replace(/\/.*$/, '')
    .replace(/^localhost$|^(?:localhost|0\.0\.0\.0)?(?=:\d)/, '127.0.0.1')
}
