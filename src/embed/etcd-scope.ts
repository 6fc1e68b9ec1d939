/**
 * Defines `<etcd-scope demo="election">`, which embeds a figure in any page. Built as `dist/etcd-scope.js`, a classic
 * script with no dependencies, next to the `embed.html` that it loads in a frame.
 */
import type { Call, EtcdScopeAttributes } from './api.d.ts'
import { createStyleSheet } from './cover.ts'
import { Figure, type PendingCall } from './figure.ts'
import { FIGURE_ATTRIBUTES } from './frame-url.ts'
import { buildElementStyleSheet, STYLE_SHEET_MARKER } from './style-sheet.ts'

/** This script's element. User-supplied markup can clobber `document.currentScript` with `<img name="currentScript">`. */
const SCRIPT = Reflect.get(Document.prototype, 'currentScript', document) as HTMLScriptElement | null
const SITE_URL = new URL('./', SCRIPT?.src ?? location.href).href
const FALLBACK_SHEET = createStyleSheet(buildElementStyleSheet())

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
    addMissingStyleSheet(this)
    this.#figure?.dispose()
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' })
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

  /** Calls a `window.etcdscope` method in the frame, once that is loaded and ready. */
  call(name: Call, args: readonly unknown[]): Promise<unknown> {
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
  const { act, seek, play, scene } = button.dataset
  const calledMethods: readonly (readonly [Call, readonly unknown[]])[] = [
    ...(scene === undefined ? [] : [['load', [{ scene }]] as const]),
    ...(seek === undefined ? [] : [['seek', [seek]] as const]),
    ...(act === undefined ? [] : [['act', [act, { watch: true }]] as const]),
    ...(play === undefined ? [] : [[play === 'pause' ? 'pause' : 'play', []] as const]),
  ]
  /** Logs a failed call to the browser console, where the page's author can find a typo. */
  const warn = (problem: unknown): void => console.warn(problem, button)
  for (const [call, args] of calledMethods)
    embed.call(call, args).then((result) => {
      const { stderr = '' } = (result ?? {}) as { stderr?: string }
      if (stderr !== '') warn(stderr)
    }, warn)
})

/** Supplies the rules of `etcd-scope.css` if the page does not link to it, or if it failed to load. */
function addMissingStyleSheet(element: HTMLElement): void {
  if (!element.isConnected || getComputedStyle(element).getPropertyValue(STYLE_SHEET_MARKER) !== '') return
  const { adoptedStyleSheets } = element.getRootNode() as Document | ShadowRoot
  if (!adoptedStyleSheets.includes(FALLBACK_SHEET)) adoptedStyleSheets.push(FALLBACK_SHEET)
}

if (customElements.get('etcd-scope') === undefined) customElements.define('etcd-scope', EtcdScope)
