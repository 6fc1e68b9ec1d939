import { getCurrentScript } from '../../../embed/element/current-script.ts'
import { createStyleSheet, type RunnableDocsPage } from './runnable-page.ts'
import {
  findCodeBlocks,
  findFirstEtcdCommand,
  readDeclaredRelease,
  type CodeBlock,
} from './find-code-blocks.ts'
import { langFromTag, pickByLang, type Lang } from '../../../base/lang.ts'
import type { RunButtonMessages } from './messages.ts'

/**
 * Entry point of `etcd-run.js`, which adds a small Run button below each code block that has an etcd command.
 * Everything else loads on the first click.
 */

/** Paths of the lazily loaded scripts, injected by the build. */
declare const LATE_FILES: { readonly panels: string; readonly cluster: string }

const MESSAGES = import.meta.glob<RunButtonMessages>('../i18n/*/embed.ts', {
  eager: true,
  import: 'runButtonMessages',
})

const script = getCurrentScript()
const folder = new URL('./', script?.src ?? location.href).href

/**
 * Styles that place the button inside the block's bottom margin, so that adding it causes no layout shift. `--gap` is
 * the height of that margin.
 */
const STYLE = createStyleSheet(
  `:host{display:block;position:relative;margin:0!important}` +
    `button{padding:0 8px;border:0;background:none;color:inherit;font:inherit;font-size:13px;opacity:.78;cursor:pointer}` +
    `button:hover,button:focus-visible{opacity:1;text-decoration:underline}` +
    `#run{position:absolute;z-index:1;right:0;top:calc(-6px - var(--gap) + min(0px,var(--gap) - 17px));height:30px}` +
    `@media(pointer:coarse){#run{height:44px;min-width:56px;margin-top:-7px}}` +
    `@media print{button{display:none}}`,
)

let page: RunnableDocsPage | null = null
let lastPageKey = ''
let panels: Promise<unknown> | null = null

function load(file: string): Promise<unknown> {
  const element = document.createElement('script')
  element.src = folder + file
  return new Promise((done, fail) => {
    element.onload = done
    element.onerror = fail
    document.head.append(element)
  })
}

function scanPage(): void {
  // Changing the DOM before Docusaurus or VitePress has hydrated it would cause a hydration mismatch.
  const isHydrating =
    document.querySelector('html:not([data-has-hydrated=true]) #__docusaurus') ??
    ('__VP_HASH_MAP__' in self && !('__vue_app__' in (document.getElementById('app') ?? { __vue_app__: 1 })))
  if (isHydrating) return scheduleScan()
  const release = readDeclaredRelease(document, script)
  // Leave pages about an unsupported etcd release unchanged.
  const blocks = release === null || /^3\.[4-7](\.|$)/.test(release) ? findCodeBlocks(document, script) : []
  const lang = langFromTag(document.documentElement.lang)
  const pageKey = location.pathname + blocks.map(({ text }) => text).join()
  if (page === null || pageKey !== lastPageKey) {
    for (const host of page?.hosts.values() ?? []) host.remove()
    const hosts = new Map(
      blocks.flatMap((block, i) => (block.runnable ? [[i, createRunHost(block, i, lang)]] : [])),
    )
    page = { blocks, hosts, release, lang, folder, cluster: LATE_FILES.cluster, load }
    lastPageKey = pageKey
  }
  const placed = [...page.hosts].map(
    ([i, host]) => [findBlockWrapper((blocks[i] as CodeBlock).pre), host] as const,
  )
  for (const [frame, host] of placed) if (frame.nextSibling !== host) frame.after(host)
  // Match the block's width, and hide with it in an inactive tab. Read all styles before writing any, to avoid layout
  // thrashing.
  const hostStyles = placed.map(([frame, host]) => {
    const { marginBottom, maxWidth, display } = getComputedStyle(frame)
    return [
      host,
      `--gap:${marginBottom};max-width:${maxWidth};${display === 'none' ? 'display:none' : ''}`,
    ] as const
  })
  for (const [host, css] of hostStyles) host.style.cssText = css
}

let timer = 0
function scheduleScan(): void {
  timer ||= window.setTimeout(() => {
    timer = 0
    scanPage()
  }, 150)
}

/** Returns the outermost wrapper that the site's syntax highlighter put around a `<pre>`. */
function findBlockWrapper(pre: Element): Element {
  let frame = pre.closest('.lntable,.highlighttable,.highlight table') ?? pre
  for (let outer = frame.parentElement; outer !== null; outer = outer.parentElement) {
    const hasOtherBlocks = [...outer.querySelectorAll('pre')].some((one) => !frame.contains(one))
    if (
      hasOtherBlocks ||
      !/highlight|chroma|language-|code-?(block|hilite)|sourceCode/i.test(outer.className)
    ) {
      if (hasOtherBlocks || outer.parentElement?.matches('.highlight') !== true) break
    }
    frame = outer
  }
  return frame
}

function createRunHost({ text }: CodeBlock, block: number, lang: Lang): HTMLElement {
  const host = document.createElement('etcd-run')
  const root = host.attachShadow({ mode: 'open' })
  const button = document.createElement('button')
  const { run: label, failed } = pickByLang(MESSAGES, lang)
  root.adoptedStyleSheets = [STYLE]
  button.id = 'run'
  button.textContent = label
  button.ariaLabel = `${label} ${findFirstEtcdCommand(text) ?? ''}`
  button.onclick = () => {
    const currentPage = page as RunnableDocsPage
    button.textContent = label
    panels ??= load(LATE_FILES.panels)
    panels.then(
      () => globalThis.etcdscopeRun?.(currentPage, block),
      () => {
        panels = null
        button.textContent = failed
      },
    )
  }
  root.append(button)
  return host
}

function start(): void {
  scanPage()
  // Single-page sites replace their content without a page load.
  new MutationObserver(scheduleScan).observe(document.body, { childList: true, subtree: true })
  for (const event of ['click', 'resize']) addEventListener(event, scheduleScan)
}

if (document.readyState === 'loading') addEventListener('DOMContentLoaded', start)
else start()
