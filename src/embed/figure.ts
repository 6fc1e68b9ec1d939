import { langFromTag, pickByLang, type Lang } from '../base/lang.ts'
import type { Catalog } from '../i18n/catalog.ts'
import type { Call } from './api.d.ts'
import { Cover } from './cover.ts'
import { FrameConnection } from './frame-connection.ts'
import { buildEmbedIframeUrl, figureName, stillPath } from './frame-url.ts'
import { getLitName, watchLitName } from './lit-word.ts'
import { readPageStyle, watchPageStyle } from './page-style.ts'
import { prefetchEngine } from './prefetch-engine.ts'
import { PAGING_KEYS, type PageStyle, type SavedFigure } from './protocol.ts'
import { isSeen, reschedule, schedule, type Position, type ScheduledFigure } from './scheduler.ts'

const TEXTS = import.meta.glob<Catalog<'element'>>('../i18n/*/standalone.ts', {
  eager: true,
  import: 'element',
})

/** Calls with which the page takes charge of playback, so that the figure no longer starts by itself. */
const PLAYBACK_CALLS: readonly PendingCall['name'][] = ['play', 'pause', 'step', 'seek']

/** Other figures wait at most this long for one that is loading. */
const STALLED_MS = 6000

/** A call to the frame that has no response yet. It outlives a frame, and a figure, that goes away first. */
export interface PendingCall {
  readonly name: Call | 'showFailure' | 'press'
  readonly args: readonly unknown[]
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}

/**
 * The life of one `<etcd-scope>`, from when it joins the page until it leaves or names another figure. The scheduler
 * gives it a frame and takes it away, any number of times. In between, it keeps the frame's state and last picture.
 */
export class Figure implements ScheduledFigure {
  position: Position = 'away'
  arrivedMs = 0
  lastUsedMs = 0
  private readonly cover: Cover
  private readonly lifetime = new AbortController()
  private frame: FrameConnection | null = null
  /** How far the frame has come. It answers the page's calls while it is `live` or `saving`. */
  private phase: 'loading' | 'live' | 'saving' = 'loading'
  /** The state to resume from in the next frame, or null to start from the beginning. */
  private savedState: unknown = null
  private stalledFrame: FrameConnection | null = null
  private shouldAutoplay = true
  private failure: Error | null = null
  /** The page's style and language when they were last read, as JSON. */
  private knownStyle = ''
  /** The name of what the frame lights up. */
  private litName: string | null = null

  /**
   * @param site The URL of the folder that contains `etcd-scope.js`.
   * @param pendingCalls The element's calls, oldest first. The figure removes each one that it settles.
   */
  constructor(
    readonly element: HTMLElement,
    private readonly root: ShadowRoot,
    private readonly site: string,
    private readonly pendingCalls: Set<PendingCall>,
  ) {
    const name = figureName((attribute) => element.getAttribute(attribute))
    this.cover = new Cover(root, {
      texts: this.texts,
      title: this.title,
      stillUrl: name === null ? null : site + stillPath(this.lang, name),
      onPlay: () => this.call({ name: 'play', args: [], resolve: ignore, reject: ignore }),
      onPress: (x, y) => this.press(x, y),
    })
    this.cover.matchTextWidth()
    watchPageStyle(element, () => this.followPage(), this.lifetime.signal)
    watchLitName(() => this.sendLight(), this.lifetime.signal)
    schedule(this, this.lifetime.signal)
    for (const call of pendingCalls) this.call(call)
  }

  get isAlive(): boolean {
    return this.frame !== null
  }

  get isLoading(): boolean {
    return this.isAlive && this.phase === 'loading' && this.frame !== this.stalledFrame
  }

  get hasFailed(): boolean {
    return this.failure !== null
  }

  get isInUse(): boolean {
    return this.pendingCalls.size > 0 || this.hasFocus
  }

  /** Sends a call to the frame, after waking the figure if necessary. */
  call(call: PendingCall): void {
    if (this.failure !== null) return call.reject(this.failure)
    if (PLAYBACK_CALLS.includes(call.name)) this.shouldAutoplay = false
    this.lastUsedMs = performance.now()
    this.pendingCalls.add(call)
    if (this.frame !== null && this.phase !== 'loading') this.send(this.frame, call)
    else reschedule()
  }

  moveTo(position: Position): void {
    const hasReturned = this.position === 'away' && position !== 'away'
    if (isSeen(position) && this.position !== 'inView') this.arrivedMs = performance.now()
    // Out of sight, the frame would still get the reader's keys, and could never be unloaded.
    if (isSeen(this.position) && !isSeen(position) && this.hasFocus) {
      this.frame?.iframe.blur()
      this.cover.holdFocus()
    }
    this.position = position
    this.cover.setNear(position !== 'away')
    if (hasReturned) {
      // The failure may have been the network's, so each visit tries again.
      this.failure = null
      this.followPage()
    }
    this.sendVisibility()
    this.autoplay()
    this.sendLight()
  }

  setLeftOut(isLeftOut: boolean): void {
    this.cover.setLeftOut(isLeftOut)
  }

  load(): void {
    prefetchEngine(this.site)
    const frame: FrameConnection = new FrameConnection(this.buildUrl(location.origin), {
      onStart: () => void this.open(frame),
      onEvent: (name, detail) => {
        // The page has already had the events that lead up to a saved state.
        if (this.savedState !== null) return
        this.element.dispatchEvent(new CustomEvent(`etcdscope:${name}`, { bubbles: true, detail }))
      },
      onPagingKey: (key) => {
        const init = { key, code: key, keyCode: PAGING_KEYS[key], bubbles: true, composed: true }
        this.element.dispatchEvent(new KeyboardEvent('keydown', init))
      },
      // A frame that is on show reports a missing file itself, and keeps the reader's work.
      onFailure: (error) => this.phase === 'loading' && this.fail(error, this.texts.failed),
    })
    Object.assign(frame.iframe, { inert: true, title: this.title })
    this.frame = frame
    this.phase = 'loading'
    this.lastUsedMs = performance.now()
    this.cover.setState('loading')
    this.root.append(frame.iframe)
    setTimeout(() => {
      if (this.frame !== frame || this.phase !== 'loading') return
      this.stalledFrame = frame
      reschedule()
    }, STALLED_MS)
  }

  unload(): void {
    if (this.phase === 'loading') this.closeFrame()
    else if (this.phase === 'live' && this.frame !== null) void this.saveAndClose(this.frame)
  }

  /** Ends the figure, and leaves its pending calls to the element. */
  dispose(): void {
    this.lifetime.abort()
    this.closeFrame()
  }

  private get lang(): Lang {
    return langFromTag(this.element.closest('[lang]')?.getAttribute('lang') ?? navigator.language)
  }

  private get texts(): Catalog<'element'> {
    return pickByLang(TEXTS, this.lang)
  }

  private get title(): string {
    const number = [...document.querySelectorAll(this.element.localName)].indexOf(this.element) + 1
    return this.element.title || (number > 1 ? `${this.texts.title} (${number})` : this.texts.title)
  }

  private get hasFocus(): boolean {
    return this.frame !== null && this.root.activeElement === this.frame.iframe
  }

  private readStyle(): PageStyle {
    return readPageStyle(this.element, this.cover.probe)
  }

  private buildUrl(allow: string): string {
    return buildEmbedIframeUrl(`${this.site}embed.html`, {
      attribute: (name) => this.element.getAttribute(name),
      theme: this.readStyle().theme,
      lang: this.lang,
      allow,
    })
  }

  /** Brings a frame that has started to where the reader left it, and only then reveals it. */
  private async open(frame: FrameConnection): Promise<void> {
    this.phase = 'loading'
    try {
      await Promise.all([frame.call('ready'), this.sendStyle(frame, this.readStyle())])
    } catch (error) {
      return this.fail(error as Error, this.texts.storyMissing)
    }
    if (this.savedState !== null) await frame.call('restore', this.savedState).catch(console.warn)
    this.savedState = null
    this.phase = 'live'
    frame.iframe.inert = false
    // The play button is about to disappear. The frame takes the focus in no other case.
    const passesFocus = this.cover.hasFocus
    this.sendVisibility()
    this.autoplay()
    if (passesFocus) frame.iframe.focus({ preventScroll: true })
    this.cover.setState('live')
    this.cover.showLastPicture(null)
    this.litName = null
    this.sendLight()
    for (const call of this.pendingCalls) this.send(frame, call)
    reschedule()
    const frameTitle = await frame.call('frameTitle').catch(ignore)
    if (this.element.title === '' && typeof frameTitle === 'string')
      frame.iframe.title = `etcd: ${frameTitle}`
  }

  /** Keeps only the last press, because an impatient second one would switch a member back on. */
  private press(x: number, y: number): void {
    for (const call of this.pendingCalls) if (call.name === 'press') this.pendingCalls.delete(call)
    this.call({ name: 'press', args: [x, y], resolve: ignore, reject: ignore })
  }

  private sendVisibility(): void {
    if (this.phase !== 'loading') this.frame?.call('setHidden', !isSeen(this.position)).catch(ignore)
  }

  private send(frame: FrameConnection, call: PendingCall): void {
    void frame
      .call(call.name, ...call.args)
      .then(call.resolve, call.reject)
      .then(() => {
        this.pendingCalls.delete(call)
        reschedule()
      })
  }

  /** Plays the figure the first time that it is in view. After that, the frame sleeps whenever it cannot be seen. */
  private autoplay(): void {
    if (!this.shouldAutoplay || this.phase !== 'live' || this.position !== 'inView') return
    this.shouldAutoplay = false
    // A reader who has already used the figure may have paused it.
    if (!this.hasFocus && !matchMedia('(prefers-reduced-motion: reduce)').matches)
      this.frame?.call('play').catch(ignore)
  }

  /** Passes the lit word on to a running figure in view. Unlike a call, this wakes nothing. */
  private sendLight(): void {
    const name = isSeen(this.position) ? getLitName() : null
    if (this.phase === 'loading' || name === this.litName) return
    this.litName = name
    this.frame?.call('light', name).catch(console.warn)
  }

  private async saveAndClose(frame: FrameConnection): Promise<void> {
    this.phase = 'saving'
    const { lastUsedMs } = this
    const saved = (await frame.call('save').catch(() => null)) as SavedFigure | null
    // A call that came meanwhile may have changed the state.
    if (this.isInUse || this.lastUsedMs !== lastUsedMs) {
      this.phase = 'live'
      return reschedule()
    }
    this.savedState = saved?.state ?? null
    this.shouldAutoplay ||= saved === null
    this.cover.showLastPicture(saved?.picture ?? null)
    this.closeFrame()
  }

  private closeFrame(): void {
    this.frame?.close()
    this.frame = null
    this.phase = 'loading'
    this.cover.setState('idle')
    reschedule()
  }

  /** Tells the reader `sentence`, and gives the details in `error` to the page's author. */
  private fail(error: Error, sentence: string): void {
    console.warn(error, this.element)
    this.closeFrame()
    this.failure = error
    this.cover.showFailure(sentence, this.buildUrl(''))
    for (const { reject } of this.pendingCalls) reject(error)
    this.pendingCalls.clear()
  }

  /** Applies the page's style and language if they have changed. A figure that is far away and unloaded catches up later. */
  private followPage(): void {
    if (this.position === 'away' && this.frame === null) return
    this.cover.matchTextWidth()
    const style = this.readStyle()
    if (!this.noteStyle(style)) return
    // The picture has the old colors.
    this.cover.showLastPicture(null)
    if (this.frame !== null) void this.sendStyle(this.frame, style)
  }

  /** Remembers the page's style, and returns whether it has changed. */
  private noteStyle(style: PageStyle): boolean {
    const before = this.knownStyle
    this.knownStyle = JSON.stringify([style, this.lang])
    this.cover.setTheme(style.theme)
    return this.knownStyle !== before
  }

  /** A frame does not trust a host page that is a local file, and then keeps its own style. */
  private async sendStyle(frame: FrameConnection, style: PageStyle): Promise<void> {
    this.noteStyle(style)
    const { theme } = style
    await Promise.allSettled([frame.call('show', { theme, lang: this.lang }), frame.call('adopt', style)])
  }
}

function ignore(): void {}
