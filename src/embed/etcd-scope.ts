/**
 * Defines `<etcd-scope demo="election">`, which embeds a figure in any page. Built as `dist/etcd-scope.js`, a classic
 * script with no dependencies, next to the `embed.html` that it loads in a frame.
 */
import type { Call, EtcdScopeAttributes, PrintedLine } from './api.d.ts'
import { isBrowserSupported } from './browsers.ts'
import { createStyleSheet } from './cover.ts'
import { Figure, type PendingCall } from './figure.ts'
import { FIGURE_ATTRIBUTES } from './frame-url.ts'
import { describeOldBrowser, showStillOnly } from './old-browser.ts'
import { buildElementStyleSheet, STYLE_SHEET_MARKER } from './style-sheet.ts'

/** This script's element. User-supplied markup can clobber `document.currentScript` with `<img name="currentScript">`. */
const SCRIPT = Reflect.get(Document.prototype, 'currentScript', document) as HTMLScriptElement | null
const SITE_URL = new URL('./', SCRIPT?.src ?? location.href).href
let fallbackSheet: CSSStyleSheet | undefined

/**
 * The `window.etcdscope` methods that the element forwards. A record, so that the compiler checks that the list is
 * complete.
 */
const API_METHODS: Readonly<Record<Call, 1>> = {
  ready: 1,
  state: 1,
  drawn: 1,
  act: 1,
  play: 1,
  pause: 1,
  step: 1,
  undo: 1,
  show: 1,
  seek: 1,
  load: 1,
  recording: 1,
  traceHash: 1,
  link: 1,
}

/** Its fields are `#private`, because React and Vue assign an attribute as a property if the element has one of that name. */
class EtcdScope extends HTMLElement {
  /** The figure follows `theme` and `lang` without starting over, as it does the page's. */
  static readonly observedAttributes: readonly (keyof EtcdScopeAttributes)[] = FIGURE_ATTRIBUTES

  /** Null while the element is not in a page. */
  #figure: Figure | null = null
  readonly #pendingCalls = new Set<PendingCall>()

  connectedCallback(): void {
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' })
    if (!isBrowserSupported()) return showStillOnly(this, root, SITE_URL)
    addMissingStyleSheet(this)
    this.#figure?.dispose()
    this.#figure = new Figure(this, root, SITE_URL, this.#pendingCalls)
  }

  disconnectedCallback(): void {
    this.#figure?.dispose()
    this.#figure = null
    // Moving the element disconnects it too, and its calls then go to its new frame.
    queueMicrotask(() => {
      if (this.isConnected) return
      for (const { reject } of this.#pendingCalls) reject(new Error('The element was removed from the page.'))
      this.#pendingCalls.clear()
    })
  }

  /** Starts over with a new frame, because the old one could answer a call before it has seen the change. */
  attributeChangedCallback(_name: string, before: string | null, after: string | null): void {
    if (this.#figure !== null && before !== after) this.connectedCallback()
  }

  /** Calls a method in the frame, once that is loaded and ready. */
  call(name: PendingCall['name'], args: readonly unknown[]): Promise<unknown> {
    if (!isBrowserSupported()) return Promise.reject(new Error(describeOldBrowser(this)))
    return new Promise((resolve, reject) => {
      const call = { name, args, resolve, reject }
      if (this.#figure === null) this.#pendingCalls.add(call)
      else this.#figure.call(call)
    })
  }
}

for (const name of Object.keys(API_METHODS) as Call[])
  Object.defineProperty(EtcdScope.prototype, name, {
    get(this: EtcdScope) {
      return (...args: readonly unknown[]) => this.call(name, args)
    },
    // `step` is also an attribute, which React and Vue assign as a property.
    set(this: EtcdScope, value?: string | number | null) {
      if (value == null) this.removeAttribute(name)
      else this.setAttribute(name, String(value))
    },
  })

/** Lets elements in the host page control an embed: `<button data-etcdscope="#one" data-act="crash leader">`. */
document.addEventListener('click', (event) => {
  const button =
    event.target instanceof Element ? event.target.closest<HTMLElement>('[data-etcdscope]') : null
  // Every HTML snippet has a script tag, and only the first copy of this script defines the element.
  if (button === null || customElements.get('etcd-scope') !== EtcdScope) return
  const embed = document.querySelector(button.dataset.etcdscope ?? '')
  if (!(embed instanceof EtcdScope)) {
    console.warn(`There is no <etcd-scope> at "${button.dataset.etcdscope ?? ''}"`, button)
    return
  }
  event.preventDefault()
  if (button instanceof HTMLAnchorElement) {
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches
    embed.scrollIntoView({ block: 'nearest', behavior: isStill ? 'instant' : 'smooth' })
  }
  // The page's author can find a typo in the browser console.
  runButton(embed, button.dataset).catch((problem: unknown) => console.warn(problem, button))
})

/** Space presses a link that has the role of a button. Unlike a `<button>`, a link can wrap with the text. */
document.addEventListener('keydown', (event) => {
  const { key, target, repeat, defaultPrevented } = event
  if (key !== ' ' || defaultPrevented || !(target instanceof HTMLElement)) return
  if (!target.matches('a[data-etcdscope][role=button]')) return
  event.preventDefault()
  if (!repeat) target.click()
})

/** Makes the calls that a button's attributes ask for, and rejects at the first that fails. */
async function runButton(embed: EtcdScope, { scene, seek, act, play }: DOMStringMap): Promise<void> {
  if (scene !== undefined) await embed.call('load', [{ scene }])
  if (seek !== undefined) await embed.call('seek', [seek])
  if (act !== undefined) {
    const { stderr, exit } = (await embed.call('act', [act, { watch: true }])) as PrintedLine
    // The reader has interrupted the line, as by scrubbing back.
    if (exit !== 0 && stderr === '') return
    if (exit !== 0) {
      await embed.call('showFailure', [act, stderr])
      throw new Error(stderr)
    }
  }
  if (play !== undefined) await embed.call(play === 'pause' ? 'pause' : 'play', [])
}

/** Supplies the rules of `etcd-scope.css` if the page does not link to it, or if it failed to load. */
function addMissingStyleSheet(element: HTMLElement): void {
  if (!element.isConnected || getComputedStyle(element).getPropertyValue(STYLE_SHEET_MARKER) !== '') return
  const { adoptedStyleSheets } = element.getRootNode() as Document | ShadowRoot
  fallbackSheet ??= createStyleSheet(buildElementStyleSheet())
  if (!adoptedStyleSheets.includes(fallbackSheet)) adoptedStyleSheets.push(fallbackSheet)
}

if (customElements.get('etcd-scope') === undefined) customElements.define('etcd-scope', EtcdScope)
