/** The shadow root of `<etcd-scope>`: all that the reader sees in place of a figure that is not running. */
import type { Catalog } from '../i18n/catalog.ts'
import { PROBE_CSS } from './page-style.ts'
import type { LastPicture, PageStyle } from './protocol.ts'
import { STARTS_AT_STILL } from './style-sheet.ts'

/** Matches the cover of a figure that is about to run. */
const WAITING = ':is([data-state=idle]:not([data-left-out]),[data-state=loading])'

/**
 * The bar has the height of the frame's control bar, and `etcd-scope.css` keeps a child image clear of it. A covered still
 * is only transparent, so that screen readers keep its alternative text. One without an opening picture is blurred.
 */
const SHADOW_CSS = `
#probe{display:none;${PROBE_CSS}}
#opening-picture{display:none}
#cover,#still,#last,iframe{position:absolute;inset:0}
#cover{outline:0;color:var(--etcdscope-text);background:var(--etcdscope-background);font-family:var(--etcdscope-font)}
iframe{width:100%;height:100%;border:0;color-scheme:normal}
iframe[inert]{opacity:0}
img{position:absolute;inset:0;width:100%;height:calc(100% - 44px)}
#last{bottom:44px;overflow:hidden;text-align:center;font-size:16px;line-height:22px}
canvas{display:block;width:100%;object-fit:contain}
#last p{margin:8px 12px}
#bar{position:absolute;inset:auto 0 0;display:flex;align-items:center;gap:8px;min-height:44px;font-size:14px;line-height:18px}
#bar p{margin:0}
a{color:inherit}
button{position:relative;flex:none;width:44px;height:44px;padding:6px;border:0;border-radius:50%;background:none;color:inherit;cursor:pointer}
button::before,button::after{content:'';position:absolute;inset:6px;border:2px solid;border-radius:50%}
button::before{inset:15px 14px 15px 18px;border:0;border-radius:0;background:currentColor;clip-path:polygon(0 0,100% 50%,0 100%);forced-color-adjust:none}
[data-state=loading] button::after{border-top-color:transparent}
[data-state=failed] button{display:none}
@media(prefers-reduced-motion:no-preference){[data-state=loading] button::after{animation:spin 1s linear infinite}}
@keyframes spin{to{rotate:1turn}}
@media screen{
${WAITING}:not(:has(#last)) #opening-picture{display:block}
:host(:not(${STARTS_AT_STILL})) ${WAITING}[data-has-still] #still:first-child{filter:blur(12px) grayscale(1) opacity(.6)}
${WAITING} #opening-picture~#still,[data-state=live] #still,#still:has(~#last){opacity:0}
[data-state=live] #bar,:is([data-state=live],#still:has(~#last)) ::slotted(:not(img,svg,picture)){visibility:hidden}}
@media print{#cover{color-scheme:light!important;background:none}#bar,[data-has-still] #last,[data-has-still]~iframe{display:none}}`

export type CoverState = 'idle' | 'loading' | 'live' | 'failed'

export interface CoverOptions {
  readonly texts: Catalog<'element'>
  /** The URL of the still to show if the element has no image as its child, or null. */
  readonly stillUrl: string | null
  readonly title: string
  readonly onPlay: () => void
  /** Reports a press on a picture that the frame will start with, in CSS pixels from the figure's corner. */
  readonly onPress: (x: number, y: number) => void
}

/** Shows a figure's still or its last picture, above a bar with a play button and a status. Leaves the light DOM alone. */
export class Cover {
  /** For `readPageStyle`. */
  readonly probe = create('div', { id: 'probe' })
  private readonly box = create('div', { id: 'cover', tabIndex: -1 })
  private readonly still = create('div', { id: 'still' })
  private readonly button = create('button', { type: 'button' })
  private readonly status = create('p', { role: 'status' })
  private readonly widthSheet = new CSSStyleSheet()
  private readonly last = create('div', { id: 'last' })
  private readonly canvas = create('canvas', { width: 0, role: 'img' })
  /** The last picture, compressed. */
  private png: Promise<Blob | null> | null = null
  private isNear = false

  constructor(
    private readonly root: ShadowRoot,
    private readonly options: CoverOptions,
  ) {
    const bar = create('div', { id: 'bar' })
    this.button.ariaLabel = options.texts.play
    this.box.onclick = (event) => this.handleClick(event)
    bar.append(this.button, this.status)
    this.box.append(this.still, bar)
    root.adoptedStyleSheets = [createStyleSheet(SHADOW_CSS), this.widthSheet]
    root.replaceChildren(this.probe, this.box)
    this.setState('idle')
    // While the document is being parsed, the element's children may not exist yet.
    this.still.append(create('slot'))
    if (document.readyState === 'loading') addEventListener('DOMContentLoaded', () => this.addStill())
    else this.addStill()
  }

  get hasFocus(): boolean {
    return this.root.activeElement === this.button
  }

  /** Takes the focus from the frame, and keeps the reader's place in the tab order. */
  holdFocus(): void {
    this.box.focus({ preventScroll: true })
  }

  /** A figure in view that gets no frame shows its key moment. */
  setLeftOut(isLeftOut: boolean): void {
    this.box.toggleAttribute('data-left-out', isLeftOut)
  }

  setState(state: CoverState): void {
    this.box.dataset.state = state
    this.status.textContent = state === 'loading' ? this.options.texts.loading : ''
  }

  /** Shows the still with one sentence, and a link that opens `url` in a new tab. */
  showFailure(sentence: string, url: string): void {
    this.showLastPicture(null)
    this.setState('failed')
    const link = create('a', { href: url, target: '_blank', rel: 'noopener' })
    link.append(this.options.texts.open)
    this.status.append(sentence, ' ', link)
  }

  /** Shows a picture in place of the still, or the still again. */
  showLastPicture(picture: LastPicture | null): void {
    const { canvas } = this
    this.png = null
    canvas.width = 0
    if (picture === null) return this.last.remove()
    const { pixels, height } = picture
    Object.assign(canvas, { width: pixels.width, height: pixels.height, ariaLabel: this.options.title })
    canvas.style.height = `${height}px`
    canvas.getContext('2d')?.putImageData(pixels, 0, 0)
    this.png = new Promise((resolve) => canvas.toBlob(resolve))
    if (!this.isNear) canvas.width = 0
    this.last.replaceChildren(this.canvas, create('p', { textContent: picture.caption }))
    this.still.after(this.last)
  }

  /** A picture takes megabytes once it is decoded, so it is painted only near the viewport. */
  setNear(isNear: boolean): void {
    if (isNear === this.isNear) return
    this.isNear = isNear
    void this.paintLastPicture()
  }

  /** An SVG still follows the color scheme of the element that shows it. */
  setTheme(theme: PageStyle['theme']): void {
    this.box.style.colorScheme = theme
  }

  /** Matches the maximum width of the surrounding paragraphs, which some sites keep narrower than the column. */
  matchTextWidth(): void {
    const text = this.root.host.parentElement?.querySelector(':scope>p')
    if (text != null) this.widthSheet.replaceSync(`:host{max-width:${getComputedStyle(text).maxWidth}}`)
  }

  private handleClick({ target, clientX, clientY }: MouseEvent): void {
    const showsStart = this.last.isConnected || this.root.host.matches(STARTS_AT_STILL)
    if (target === this.button || !showsStart) return this.options.onPlay()
    const { left, top, width } = this.box.getBoundingClientRect()
    // A slide deck scales its slides.
    const scale = width / this.box.offsetWidth
    this.options.onPress((clientX - left) / scale, (clientY - top) / scale)
  }

  /** Uses a canvas, because an `<img>` would need `blob:` in the page's CSP. */
  private async paintLastPicture(): Promise<void> {
    const { canvas, png } = this
    canvas.width = 0
    const blob = this.isNear ? await png : null
    if (blob === null) return
    const bitmap = await createImageBitmap(blob)
    if (png === this.png && this.isNear) {
      Object.assign(canvas, { width: bitmap.width, height: bitmap.height })
      canvas.getContext('2d')?.drawImage(bitmap, 0, 0)
    }
    bitmap.close()
  }

  private addStill(): void {
    const { stillUrl, title } = this.options
    const hasOwn = this.root.host.querySelector('img,svg') !== null
    this.box.toggleAttribute('data-has-still', hasOwn || stillUrl !== null)
    this.addOpening(hasOwn ? this.root.host.querySelector('img')?.src : stillUrl)
    if (hasOwn || stillUrl === null) return
    const image = create('img', { loading: 'lazy', alt: title, src: stillUrl })
    image.onerror = () => {
      image.remove()
      this.box.removeAttribute('data-has-still')
    }
    this.still.append(image)
  }

  /** Adds a story's first picture, which its still also holds, so that a figure does not show its ending and then rewind. */
  private addOpening(stillUrl: string | null | undefined): void {
    if (
      stillUrl == null ||
      this.root.host.matches(`${STARTS_AT_STILL},[step]`) ||
      !/\.svg(\?|$)/.test(stillUrl)
    )
      return
    const image = create('img', {
      id: 'opening-picture',
      loading: 'lazy',
      alt: '',
      src: `${stillUrl}#opening`,
    })
    image.onerror = () => image.remove()
    this.still.before(image)
  }
}

/** Creates a constructed style sheet, because a strict CSP on the host page would block a `<style>` element. */
export function createStyleSheet(css: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  return sheet
}

function create<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  properties: Partial<HTMLElementTagNameMap[K]> = {},
): HTMLElementTagNameMap[K] {
  return Object.assign(document.createElement(tag), properties)
}
