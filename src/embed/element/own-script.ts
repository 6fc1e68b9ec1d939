/** The script that is running. Not `document.currentScript`: an `<img name="currentScript">` of somebody who may write markup hides that. */
export function ownScript(): HTMLScriptElement | null {
  return Reflect.get(Document.prototype, 'currentScript', document) as HTMLScriptElement | null
}
