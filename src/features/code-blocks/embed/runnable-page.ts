import type { CodeBlock } from './find-code-blocks.ts'
import type { Lang } from '../../../base/lang.ts'

/** State that `etcd-run.js` collects about the host page and passes to the script that loads on the first click. */
export interface RunnableDocsPage {
  readonly blocks: readonly CodeBlock[]
  /** The `<etcd-run>` element after each runnable block, by block index. Its shadow root contains the Run button. */
  readonly hosts: ReadonlyMap<number, HTMLElement>
  readonly release: string | null
  readonly lang: Lang
  /** URL of the folder that etcdscope is served from. */
  readonly folder: string
  /** Path of the cluster's script, relative to `folder`. */
  readonly cluster: string
  /** Loads a script from `folder` into the page. */
  readonly load: (file: string) => Promise<unknown>
}

declare global {
  /** Runs a code block. Undefined until the script for the output panels has loaded. */
  var etcdscopeRun: ((page: RunnableDocsPage, block: number) => void) | undefined
  /** The cluster's end of the message channel, set when the cluster cannot run in a worker. */
  var etcdscopePort: MessagePort | undefined
}

/** Creates a constructed style sheet, because a strict CSP on the host page would block a `<style>` element. */
export function createStyleSheet(css: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  return sheet
}
