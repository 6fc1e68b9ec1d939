import type { FoundBlock } from './page-blocks.ts'

/** What the first script has found and made, for the one that comes with the first press. */
export interface RunPage {
  readonly blocks: readonly FoundBlock[]
  /** By the place of its block: what stands behind it, with *Run* in its shadow. */
  readonly hosts: ReadonlyMap<number, HTMLElement>
  readonly release: string | null
  readonly isChinese: boolean
  /** Address of etcdscope's folder. */
  readonly folder: string
  /** Under it: the cluster's script. */
  readonly cluster: string
  /** Loads a script of the folder into the page. */
  readonly load: (file: string) => Promise<unknown>
}

declare global {
  /** Runs a block; there once the answers' script has come. */
  var etcdscopeRun: ((page: RunPage, block: number) => void) | undefined
  /** The cluster's end of a channel, where it cannot be a worker. */
  var etcdscopePort: MessagePort | undefined
}

/** Not a `<style>`, which a strict policy of the page refuses. */
export function sheetOf(css: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  return sheet
}
