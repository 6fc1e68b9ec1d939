/**
 * Returns the running script element. Avoids `document.currentScript`, which user-supplied markup can clobber with
 * `<img name="currentScript">`.
 */
export function getCurrentScript(): HTMLScriptElement | null {
  return Reflect.get(Document.prototype, 'currentScript', document) as HTMLScriptElement | null
}
