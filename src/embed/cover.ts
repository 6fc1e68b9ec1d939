/** The shadow root of `<etcd-scope>`: all that the reader sees in place of a figure that is not running. */
import type { Catalog } from '../i18n/catalog.ts'
import { PROBE_CSS } from './page-style.ts'
import type { Gesture, PageStyle } from './protocol.ts'
import { STARTS_AT_STILL } from './style-sheet.ts'

/** Matches the cover of a figure that is about to run. */
const WAITING = ':is([data-state=idle],[data-state=loading])'
/** Matches the cover of a figure that prints its frame. One that has only loaded shows a first caption that is not true yet. */
const PRINTS_FRAME = '[data-state=live][data-was-seen]:not([data-has-still=current])'
/** A pointer that moves this many CSS pixels drags, and a press this near to an earlier one repeats it. */
const SLOP_PX = 10

/**
 * The bar has the height of the frame's control bar, and `etcd-scope.css` keeps a child image clear of it. Under a frame, the
 * still is only transparent, so that screen readers keep its alternative text. One without an opening picture is blurred.
 * A browser would parse and paint the stills of several screens at once, just when a figure is loading, hence `content-visibility`.
 * In print, a figure is its still, or else its frame, or else its title.
 */
const SHADOW_CSS = `
#probe{display:none;${PROBE_CSS}}
#first{display:none}
#cover,#still,#first,#title,iframe{position:absolute;inset:0}
#cover{outline:0;touch-action:pan-y pinch-zoom;color:var(--etcdscope-text);background:var(--etcdscope-background);font-family:var(--etcdscope-font)}
iframe{width:100%;height:100%;border:0;color-scheme:normal}
iframe[inert]{opacity:0}
img{position:absolute;inset:0;width:100%;height:calc(100% - 44px)}
#title{display:none;place-content:center;padding:1em;border:1px solid #888;text-align:center}
#bar{position:absolute;inset:auto 0 0;display:flex;align-items:center;gap:8px;min-height:44px;font-size:14px;line-height:18px}
#bar p{margin:0;overflow-wrap:anywhere}
[data-state=failed]:not([data-has-still]) #bar{top:0;justify-content:center;padding:1em;border:1px dashed #888;border-radius:8px;font-size:16px;line-height:22px}
a{color:inherit}
button{position:relative;flex:none;width:44px;height:44px;padding:6px;border:0;border-radius:50%;background:none;color:inherit;cursor:pointer}
button::before,button::after{content:'';position:absolute;inset:6px;border:2px solid;border-radius:50%}
button::before{inset:15px 14px 15px 18px;border:0;border-radius:0;background:currentColor;clip-path:polygon(0 0,100% 50%,0 100%);forced-color-adjust:none}
${WAITING}{user-select:none;-webkit-user-select:none}
[data-state=loading] button::after{border-top-color:transparent}
[data-state=failed] button{display:none}
@media(prefers-reduced-motion:no-preference){[data-state=loading] button::after{animation:spin 1s linear infinite}}
@keyframes spin{to{rotate:1turn}}
@media screen{
#still,#first{content-visibility:auto}
${WAITING} #first{display:block}
:host(:not(${STARTS_AT_STILL})) ${WAITING}[data-has-still] #first:empty~#still{filter:blur(12px) grayscale(1) opacity(.6)}
${WAITING} #first:not(:empty)~#still{content-visibility:hidden;opacity:0}
[data-state=live] #still{opacity:0}
[data-state=live] #bar,[data-state=live] ::slotted(:not(img,svg,picture)){visibility:hidden}}
@media print{#cover{color-scheme:light!important;background:none}
#bar,#cover:not(${PRINTS_FRAME})~iframe,${PRINTS_FRAME} #still{display:none!important}
#cover:not([data-has-still],${PRINTS_FRAME}) #title{display:grid}}`

export type CoverState = 'idle' | 'loading' | 'live' | 'failed'

export interface CoverOptions {
  readonly texts: Catalog<'element'>
  readonly onPlay: () => void
  /** Reports a drag, or a press on a picture that the frame will start with. */
  readonly onGesture: (gesture: Gesture) => void
}

export interface CoverStill {
  /** The picture to show if the element has no image as its child, or null. */
  readonly url: string | null
  readonly title: string
  /** The URL that opens the figure by itself. */
  readonly link: string
}

/** Shows a figure's still, above a bar with a play button and a status. Leaves the light DOM alone. */
export class Cover {
  /** For `readPageStyle`. */
  readonly probe = create('div', { id: 'probe' })
  readonly #root: ShadowRoot
  readonly #options: CoverOptions
  readonly #box = create('div', { id: 'cover', tabIndex: -1 })
  readonly #opening = create('div', { id: 'first' })
  readonly #still = create('div', { id: 'still' })
  readonly #button = create('button', { type: 'button' })
  readonly #status = create('p', { role: 'status' })
  readonly #widthSheet = new CSSStyleSheet()
  readonly #title = create('a', { id: 'title' })
  /** Where the pointer went down, until it is released. */
  #pressedAt: Gesture['from'] | null = null
  #lastPress: Gesture['from'] | null = null

  constructor(root: ShadowRoot, options: CoverOptions) {
    this.#root = root
    this.#options = options
    const bar = create('div', { id: 'bar' })
    this.#button.ariaLabel = options.texts.play
    this.#button.onclick = options.onPlay
    this.#box.onpointerdown = (event) => this.#handlePointerDown(event)
    this.#box.onpointerup = (event) => this.#handlePointerUp(event)
    this.#box.onlostpointercapture = () => (this.#pressedAt = null)
    // The browser would drag the still away.
    this.#box.ondragstart = (event) => event.preventDefault()
    bar.append(this.#button, this.#status)
    this.#still.append(create('slot'))
    this.#box.append(this.#opening, this.#still, this.#title, bar)
    root.adoptedStyleSheets = [createStyleSheet(SHADOW_CSS), this.#widthSheet]
    root.replaceChildren(this.probe, this.#box)
    this.setState('idle')
  }

  get hasFocus(): boolean {
    return this.#root.activeElement === this.#button
  }

  /** Takes the focus from the frame, and keeps the reader's place in the tab order. */
  holdFocus(): void {
    this.#box.focus({ preventScroll: true })
  }

  /** Sets the still. Only the last call may have its `url`. */
  showStill(still: CoverStill): void {
    Object.assign(this.#title, { textContent: still.title, href: still.link })
    // While the document is being parsed, the element's children may not exist yet.
    if (document.readyState === 'loading') addEventListener('DOMContentLoaded', () => this.#addStill(still))
    else this.#addStill(still)
  }

  setState(state: CoverState): void {
    this.#box.dataset.state = state
    this.#status.textContent = state === 'loading' ? this.#options.texts.loading : ''
  }

  /** Notes that the reader has seen the figure run. */
  markSeen(): void {
    this.#box.toggleAttribute('data-was-seen', true)
  }

  /** Shows the still with one sentence, and a link that opens `url` in a new tab, if any. */
  showFailure(sentence: string, url?: string): void {
    this.setState('failed')
    this.#status.append(sentence)
    if (url === undefined) return
    const link = create('a', { href: url, target: '_blank', rel: 'noopener' })
    link.append(this.#options.texts.open)
    this.#status.append(' ', link)
  }

  /** An SVG still follows the color scheme of the element that shows it. */
  setTheme(theme: PageStyle['theme']): void {
    this.#box.style.colorScheme = theme
  }

  /** Matches the maximum width of the surrounding paragraphs, which some sites keep narrower than the column. */
  matchTextWidth(): void {
    const text = this.#root.host.parentElement?.querySelector(':scope>p')
    if (text != null) this.#widthSheet.replaceSync(`:host{max-width:${getComputedStyle(text).maxWidth}}`)
  }

  #handlePointerDown(event: PointerEvent): void {
    const isForControl = (event.target as Element).closest('button,a') !== null
    if (event.button !== 0 || isForControl || this.#box.dataset.state === 'failed') return
    this.#pressedAt = this.#locate(event)
    // The frame may appear over the cover in the middle of a drag.
    this.#box.setPointerCapture(event.pointerId)
  }

  #handlePointerUp(event: PointerEvent): void {
    const [from, to] = [this.#pressedAt, this.#locate(event)]
    if (from === null) return
    const isNear = (point: Gesture['from'] | null): boolean =>
      point !== null && Math.hypot(point.x - from.x, point.y - from.y) < SLOP_PX
    if (!isNear(to)) return this.#options.onGesture({ from, to })
    const showsStart = this.#opening.hasChildNodes() || this.#root.host.matches(STARTS_AT_STILL)
    if (!showsStart) return this.#options.onPlay()
    // An impatient second press would switch a member back on.
    if (!isNear(this.#lastPress)) this.#options.onGesture({ from, to: null })
    this.#lastPress = from
  }

  /** Returns a pointer's position in CSS pixels from the figure's corner. */
  #locate({ clientX, clientY }: PointerEvent): Gesture['from'] {
    const { left, top, width } = this.#box.getBoundingClientRect()
    // A slide deck scales its slides.
    const scale = width / this.#box.offsetWidth
    return { x: (clientX - left) / scale, y: (clientY - top) / scale }
  }

  #addStill({ url, title }: CoverStill): void {
    const own = this.#root.host.querySelector('img,svg')
    const hasOwn = own !== null
    // An author's own story may have outgrown its `<img>`, unless that is the still of its current text.
    const mayBeStale = hasOwn && this.#root.host.hasAttribute('src') && (own as HTMLImageElement).src !== url
    if (hasOwn || url !== null) this.#box.dataset.hasStill = mayBeStale ? '' : 'current'
    this.#opening.replaceChildren()
    if (own instanceof HTMLImageElement) this.#addOpening(own.src, own.alt)
    if (hasOwn || url === null) return
    this.#addOpening(url, title)
    const image = create('img', { loading: 'lazy', alt: title, src: url })
    image.onerror = () => {
      image.remove()
      this.#box.removeAttribute('data-has-still')
    }
    this.#still.append(image)
  }

  /** Adds a story's first picture, which its still also holds, so that a figure does not show its ending and then rewind. */
  #addOpening(stillUrl: string, alt: string): void {
    if (this.#root.host.matches(`${STARTS_AT_STILL},[step]`) || !/\.svg(\?|$)/.test(stillUrl)) return
    const image = create('img', { loading: 'lazy', alt, src: `${stillUrl}#opening` })
    image.onerror = () => image.remove()
    this.#opening.append(image)
  }
}

/** Creates a constructed style sheet, because a strict CSP on the host page would block a `<style>` element. */
export function createStyleSheet(css: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  return sheet
}

export function create<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  properties: Partial<HTMLElementTagNameMap[K]> = {},
): HTMLElementTagNameMap[K] {
  return Object.assign(document.createElement(tag), properties)
}
