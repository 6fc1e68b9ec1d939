import type { Call, EtcdScopeAttributes } from './api.d.ts'
import { createEmbedCover, type EmbedCoverElements, EMBED_COVER_CSS } from './cover.ts'
import { buildEmbedIframeUrl, type EmbedUrlOptions } from './frame-url.ts'
import { langFromTag, pickByLang, type Lang } from '../base/lang.ts'
import type { Catalog } from '../i18n/catalog.ts'

/**
 * Defines `<etcd-scope scene="two-leaders">`, which embeds a cluster in any page. Built as `dist/etcd-scope.js`, a
 * classic script with no dependencies, next to the app that it loads in a frame. A cover (`cover.ts`) is shown until
 * the user starts it, and method calls are queued until the frame is ready.
 */

/** This script's element. User-supplied markup can clobber `document.currentScript` with `<img name="currentScript">`. */
const SCRIPT = Reflect.get(Document.prototype, 'currentScript', document) as HTMLScriptElement | null
const SCRIPT_URL = SCRIPT?.src ?? location.href
const SITE_URL = new URL('./', SCRIPT_URL).href
/** URL of the app. It names `index.html` explicitly, because some development servers do not serve directory indexes. */
const APP_URL = `${SITE_URL}index.html`
const OWN_ORIGIN = new URL(SITE_URL).origin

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

/** Default style for control buttons in the host page's text, since many sites reset button styles. */
const CONTROL_BUTTON_STYLE = `[data-etcdscope]{padding:0 .4em;border:0;border-radius:4px;background:#8883;color:inherit;font:inherit;cursor:pointer}`

const MESSAGES = import.meta.glob<Catalog<'element'>>('../i18n/*/standalone.ts', {
  eager: true,
  import: 'element',
})

/**
 * How long a newly revealed frame ignores clicks, so that the second half of a double click on the cover does not reach
 * it.
 */
const IGNORE_CLICKS_MS = 700

interface PendingCall {
  readonly call: string
  readonly args: readonly unknown[]
  readonly done: (value: unknown) => void
  readonly fail: (error: Error) => void
}

class EtcdScope extends HTMLElement {
  static readonly observedAttributes: readonly (keyof EtcdScopeAttributes)[] = [
    'scene',
    'lesson',
    'exercise',
    'step',
    'until',
    'demo',
    'playground',
    'view',
    'href',
    'src',
    'theme',
    'lang',
  ]

  private cover: EmbedCoverElements | null = null
  private frame: HTMLIFrameElement | null = null
  private isReady = false
  /** Whether the frame shows a notice that it failed to load, which the cover must not hide. */
  private hasNotice = false
  /** Whether the frame should replace the cover once it is ready. While false, the frame only preloads. */
  private isStarted = false
  /** Whether the user has pressed the cover. An embed may have started loading before that. */
  private isPressed = false
  /** Calls without a response, by request id, oldest first. They are sent to each frame that becomes ready. */
  private readonly pendingCalls = new Map<number, PendingCall>()
  /** Why `src` could not be fetched, or null. */
  private loadError: Error | null = null
  private lastCallId = 0
  private cleanups: readonly (() => void)[] = []

  connectedCallback(): void {
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' })
    root.adoptedStyleSheets = [createStyleSheet(EMBED_COVER_CSS)]
    this.cleanups = [this.listenToFrame(), this.watchHostTheme(), this.matchTextWidth()]
    const messages = pickByLang(MESSAGES, this.language)
    this.cover = createEmbedCover(this, {
      site: SITE_URL,
      lang: this.language,
      title: this.getAttribute('title') ?? messages.title,
      start: messages.start,
      onOpen: () => this.handleCoverClick(),
      onHover: () => this.createFrame(),
      onNoPoster: () => this.openWhenNear(),
    })
    root.replaceChildren(this.cover.figure)
    this.syncThemeAndLang()
    const when = this.getAttribute('load')
    if (when === 'now' || this.pendingCalls.size > 0) this.open()
    else if (when === 'near') this.openWhenNear()
  }

  disconnectedCallback(): void {
    for (const cleanup of this.cleanups) cleanup()
    this.frame = this.cover = this.loadError = null
    this.isReady = this.hasNotice = this.isStarted = this.isPressed = false
    // Moving the element disconnects it too, and its calls then go to its new frame.
    queueMicrotask(
      () => this.isConnected || this.failCalls(new Error('The element was removed from the page.')),
    )
  }

  attributeChangedCallback(name: string, before: string | null, after: string | null): void {
    if (this.cover === null || !this.isConnected || before === after) return
    if (name === 'theme' || name === 'lang') return this.syncThemeAndLang()
    // Start over with a new frame, because the old one could answer a call before it has seen the change.
    const wasStarted = this.isStarted
    this.disconnectedCallback()
    this.connectedCallback()
    if (wasStarted) this.open()
  }

  /** Starts the embed if necessary and calls a `window.etcdscope` method in the frame once it is ready. */
  call(call: string, args: readonly unknown[]): Promise<unknown> {
    if (this.loadError !== null) return Promise.reject(this.loadError)
    this.open()
    return this.sendCall(call, args)
  }

  private sendCall(call: string, args: readonly unknown[]): Promise<unknown> {
    return new Promise((done, fail) => {
      const id = ++this.lastCallId
      this.pendingCalls.set(id, { call, args, done, fail })
      if (this.isReady) this.post(id, call, args)
    })
  }

  private post(id: number, call: string, args: readonly unknown[]): void {
    try {
      this.frame?.contentWindow?.postMessage({ etcdscope: 1, id, call, args }, '*')
    } catch (error) {
      // The arguments cannot be cloned.
      this.settleCall(id, null, String(error))
    }
  }

  private failCalls(error: Error): void {
    for (const { fail } of this.pendingCalls.values()) fail(error)
    this.pendingCalls.clear()
  }

  private get language(): Lang {
    const lang =
      this.getAttribute('lang') ?? this.closest('[lang]')?.getAttribute('lang') ?? navigator.language
    return langFromTag(lang)
  }

  private get theme(): string {
    return this.getAttribute('theme') ?? (isInDarkTheme(this) ? 'dark' : 'light')
  }

  private buildFrameUrl(story: string | null): string {
    const options: EmbedUrlOptions = {
      attribute: (name) => this.getAttribute(name),
      theme: this.theme,
      lang: this.language,
      allow: location.origin,
      story,
    }
    return buildEmbedIframeUrl(APP_URL, options)
  }

  /**
   * Matches the max width of the surrounding paragraphs, which some sites keep narrower than the column. Returns a
   * cleanup function.
   */
  private matchTextWidth(): () => void {
    const update = (): void => {
      const text = this.parentElement?.querySelector(':scope>p')
      this.style.setProperty(
        '--most',
        (text && getComputedStyle(text).maxWidth.replace('none', '')) || '100%',
      )
    }
    update()
    addEventListener('resize', update)
    return () => removeEventListener('resize', update)
  }

  private handleCoverClick(): void {
    if (this.isPressed) return
    this.isPressed = true
    this.open()
    this.frame?.toggleAttribute('data-new', true)
    // A story waits for Next, but a clip, a demo and a playground start to move at once.
    const plays = ['until', 'demo', 'playground'].some((name) => this.hasAttribute(name))
    if (plays && !matchMedia('(prefers-reduced-motion: reduce)').matches)
      void this.call('play', []).catch(() => undefined)
  }

  private open(): void {
    if (this.isStarted || this.cover === null) return
    this.isStarted = true
    this.cover?.button.setAttribute('aria-busy', 'true')
    this.createFrame()
    this.reveal()
  }

  private reveal(): void {
    const { frame, cover } = this
    if (frame === null || !(this.isReady || this.hasNotice) || !this.isStarted || !frame.inert) return
    frame.inert = false
    frame.toggleAttribute('data-ready', true)
    setTimeout(() => frame.removeAttribute('data-new'), IGNORE_CLICKS_MS)
    if (this.shadowRoot?.activeElement === cover?.button) frame.focus()
    cover?.figure.setAttribute('data-over', '')
  }

  /** Sets the frame's URL, after fetching the story from `src` if there is one. Ignores a frame replaced meanwhile. */
  private async navigateFrame(frame: HTMLIFrameElement): Promise<void> {
    const src = this.getAttribute('src')
    try {
      const story = src === null ? null : await fetchEncodedStory(src)
      if (frame === this.frame) frame.src = this.buildFrameUrl(story)
    } catch (error) {
      if (frame !== this.frame) return
      console.warn(error, this)
      this.cover?.button.replaceWith(pickByLang(MESSAGES, this.language).missing)
      this.loadError = error as Error
      return this.failCalls(this.loadError)
    }
    frame.onload = () => this.post(0, 'ready', [])
  }

  private createFrame(): void {
    if (this.frame !== null || !this.isConnected) return
    const frame = document.createElement('iframe')
    frame.inert = true
    frame.title = this.getAttribute('title') ?? pickByLang(MESSAGES, this.language).title
    // A cross-origin frame can safely keep its own origin: it keeps its cache and still cannot access the host page.
    if (OWN_ORIGIN !== location.origin)
      frame.setAttribute(
        'sandbox',
        'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads',
      )
    this.frame = frame
    void this.navigateFrame(frame)
    this.shadowRoot?.append(frame)
  }

  private openWhenNear(): void {
    const observer = new IntersectionObserver(
      (entries) => {
        if (entries.some(({ isIntersecting }) => isIntersecting)) this.open()
      },
      { rootMargin: '400px' },
    )
    observer.observe(this)
    this.cleanups = [...this.cleanups, () => observer.disconnect()]
  }

  private listenToFrame(): () => void {
    const onMessage = ({ source, data }: MessageEvent<unknown>): void => {
      if (this.frame === null || source !== this.frame.contentWindow) return
      const message = data as {
        etcdscope?: 1
        id?: number | null
        result?: unknown
        error?: string
        event?: string
        data?: unknown
      }
      if (message.etcdscope !== 1) return
      if (message.event !== undefined) this.emit(message.event, message.data)
      else if (message.id === 0) this.handleFrameReady()
      else if (message.id === null) this.handleFrameNotice()
      else this.settleCall(message.id ?? 0, message.result, message.error)
    }
    addEventListener('message', onMessage)
    return () => removeEventListener('message', onMessage)
  }

  private emit(event: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(`etcdscope:${event}`, { bubbles: true, detail }))
  }

  private settleCall(id: number, result: unknown, error: string | undefined): void {
    const pendingCall = this.pendingCalls.get(id)
    this.pendingCalls.delete(id)
    if (error === undefined) pendingCall?.done(result)
    else pendingCall?.fail(new Error(error))
  }

  private handleFrameNotice(): void {
    this.hasNotice = true
    this.reveal()
  }

  private handleFrameReady(): void {
    if (this.isReady) return
    this.isReady = true
    this.reveal()
    for (const [id, { call, args }] of this.pendingCalls) this.post(id, call, args)
    this.syncThemeAndLang()
  }

  /** Applies the host page's theme and language to the frame, and its color scheme to the cover and its image. */
  private syncThemeAndLang(): void {
    this.cover?.figure.style.setProperty('color-scheme', isInDarkTheme(this) ? 'dark' : 'light')
    if (this.isReady)
      void this.sendCall('show', [{ theme: this.theme, lang: this.language }]).catch(() => undefined)
  }

  /**
   * Watches for theme changes, which sites make through a class or attribute on the root element. Returns a cleanup
   * function.
   */
  private watchHostTheme(): () => void {
    let appliedTheme = this.theme
    const update = (): void => {
      if (this.theme === appliedTheme) return
      appliedTheme = this.theme
      this.syncThemeAndLang()
    }
    const observer = new MutationObserver(() => setTimeout(update, 50))
    for (const root of [document.documentElement, document.body]) observer.observe(root, { attributes: true })
    const dark = matchMedia('(prefers-color-scheme: dark)')
    dark.addEventListener('change', update)
    return () => {
      observer.disconnect()
      dark.removeEventListener('change', update)
    }
  }
}

for (const name in API_METHODS)
  Object.defineProperty(EtcdScope.prototype, name, {
    get(this: EtcdScope) {
      return (...args: readonly unknown[]) => this.call(name, args)
    },
    // `step` and `load` are also attributes, which React and Vue assign as properties if the element has them.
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
  const calledMethods: readonly (readonly [string, readonly unknown[]])[] = [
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

/** Creates a constructed style sheet, because a strict CSP on the host page would block a `<style>` element. */
function createStyleSheet(css: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  return sheet
}

document.adoptedStyleSheets.push(createStyleSheet(CONTROL_BUTTON_STYLE))
if (customElements.get('etcd-scope') === undefined) customElements.define('etcd-scope', EtcdScope)

/**
 * Returns whether the element is in a dark theme, judging by the brightness of its text color. This works however the
 * site implements theming.
 */
function isInDarkTheme(element: Element): boolean {
  const canvas = document.createElement('canvas').getContext('2d')
  if (canvas === null) return false
  canvas.fillStyle = getComputedStyle(element).color
  canvas.fillRect(0, 0, 1, 1)
  const [red = 0, green = 0, blue = 0] = canvas.getImageData(0, 0, 1, 1).data
  return 0.299 * red + 0.587 * green + 0.114 * blue > 140
}

/**
 * Fetches the Markdown story at `src` and encodes it for `#story=` (deflate, then base64url). Rejects if the request
 * fails.
 */
async function fetchEncodedStory(src: string): Promise<string> {
  const { ok, status, body } = await fetch(src)
  if (!ok || body === null) throw new Error(`<etcd-scope> could not load the story at "${src}": ${status}`)
  const packed = await new Response(body.pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer()
  const base64 = btoa(Array.from(new Uint8Array(packed), (byte) => String.fromCharCode(byte)).join(''))
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}
