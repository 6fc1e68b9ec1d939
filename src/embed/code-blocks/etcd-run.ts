import { ownScript } from '../element/own-script.ts'
import { sheetOf, type RunPage } from './handover.ts'
import { blocksOf, commandOf, releaseOf, type FoundBlock } from './page-blocks.ts'

/** `etcd-run.js`: a quiet *Run* below each block of the page that asks etcd something. All else is loaded by the first press. */

/** By the build. */
declare const LATE_FILES: { readonly panels: string; readonly cluster: string }

const script = ownScript()
const folder = new URL('./', script?.src ?? location.href).href

/** The button takes no room: it lies in the block's own margin, so no text moves when it comes. `--gap`: how high that is. */
const STYLE = sheetOf(
  `:host{display:block;position:relative;margin:0!important}` +
    `button{padding:0 8px;border:0;background:none;color:inherit;font:inherit;font-size:13px;opacity:.78;cursor:pointer}` +
    `button:hover,button:focus-visible{opacity:1;text-decoration:underline}` +
    `#run{position:absolute;z-index:1;right:0;top:calc(-6px - var(--gap) + min(0px,var(--gap) - 17px));height:30px}` +
    `@media(pointer:coarse){#run{height:44px;min-width:56px;margin-top:-7px}}` +
    `@media print{button{display:none}}`,
)

let page: RunPage | null = null
let known = ''
let panels: Promise<unknown> | null = null

function load(file: string): Promise<unknown> {
  const late = document.createElement('script')
  late.src = folder + file
  return new Promise((done, fail) => {
    late.onload = done
    late.onerror = fail
    document.head.append(late)
  })
}

function look(): void {
  // A page that is still being brought to life must be as its server made it.
  const isWaking =
    document.querySelector('html:not([data-has-hydrated=true]) #__docusaurus') ??
    ('__VP_HASH_MAP__' in self && !('__vue_app__' in (document.getElementById('app') ?? { __vue_app__: 1 })))
  if (isWaking) return lookSoon()
  const release = releaseOf(document, script)
  // Pages about a release that is not here stay as they are.
  const blocks = release === null || /^3\.[4-7](\.|$)/.test(release) ? blocksOf(document, script) : []
  const isChinese = /^zh/i.test(document.documentElement.lang)
  const now = location.pathname + blocks.map(({ text }) => text).join()
  if (page === null || now !== known) {
    for (const host of page?.hosts.values() ?? []) host.remove()
    const hosts = new Map(
      blocks.flatMap((block, i) => (block.runs ? [[i, hostOf(block, i, isChinese)]] : [])),
    )
    page = { blocks, hosts, release, isChinese, folder, cluster: LATE_FILES.cluster, load }
    known = now
  }
  const placed = [...page.hosts].map(([i, host]) => [frameOf((blocks[i] as FoundBlock).pre), host] as const)
  for (const [frame, host] of placed) if (frame.nextSibling !== host) frame.after(host)
  // As wide as its block, and hidden with it in a tab that is not chosen. All is read before anything is written.
  const looks = placed.map(([frame, host]) => {
    const { marginBottom, maxWidth, display } = getComputedStyle(frame)
    return [
      host,
      `--gap:${marginBottom};max-width:${maxWidth};${display === 'none' ? 'display:none' : ''}`,
    ] as const
  })
  for (const [host, css] of looks) host.style.cssText = css
}

let timer = 0
function lookSoon(): void {
  timer ||= window.setTimeout(() => {
    timer = 0
    look()
  }, 150)
}

/** The block with all that its site has put around it. */
function frameOf(pre: Element): Element {
  let frame = pre.closest('.lntable,.highlighttable,.highlight table') ?? pre
  for (let outer = frame.parentElement; outer !== null; outer = outer.parentElement) {
    const holdsMore = [...outer.querySelectorAll('pre')].some((one) => !frame.contains(one))
    if (holdsMore || !/highlight|chroma|language-|code-?(block|hilite)|sourceCode/i.test(outer.className)) {
      if (holdsMore || outer.parentElement?.matches('.highlight') !== true) break
    }
    frame = outer
  }
  return frame
}

function hostOf({ text }: FoundBlock, block: number, isChinese: boolean): HTMLElement {
  const host = document.createElement('etcd-run')
  const root = host.attachShadow({ mode: 'open' })
  const button = document.createElement('button')
  const word = isChinese ? '运行' : 'Run'
  root.adoptedStyleSheets = [STYLE]
  button.id = 'run'
  button.textContent = word
  button.ariaLabel = `${word} ${commandOf(text) ?? ''}`
  button.onclick = () => {
    const pressed = page as RunPage
    button.textContent = word
    panels ??= load(LATE_FILES.panels)
    panels.then(
      () => globalThis.etcdscopeRun?.(pressed, block),
      () => {
        panels = null
        button.textContent = isChinese ? '加载失败，再试一次' : 'Could not load. Try again'
      },
    )
  }
  root.append(button)
  return host
}

function start(): void {
  look()
  // Some sites change their pages without loading them.
  new MutationObserver(lookSoon).observe(document.body, { childList: true, subtree: true })
  for (const event of ['click', 'resize']) addEventListener(event, lookSoon)
}

if (document.readyState === 'loading') addEventListener('DOMContentLoaded', start)
else start()
