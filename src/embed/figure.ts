import type { Lang } from '../base/lang.ts'
import type { Catalog } from '../i18n/catalog.ts'
import type { Call } from './api.d.ts'
import { Cover } from './cover.ts'
import { getElementLang, getElementTexts } from './element-texts.ts'
import { FrameConnection } from './frame-connection.ts'
import { buildEmbedIframeUrl, figureName, stillPath } from './frame-url.ts'
import { getLitName, watchLitName } from './lit-word.ts'
import { findOwnStill } from './own-stills.ts'
import { readPageStyle, watchPageStyle } from './page-style.ts'
import { LINK_BASE_PREFIX, PAGING_KEYS, type Gesture, type PageStyle } from './protocol.ts'
import { isSeen, reschedule, schedule, type Position, type ScheduledFigure } from './scheduler.ts'
import { prepareWorkers } from './shared-workers.ts'
import { fetchStoryFile, type StoryFile } from './story-file.ts'

/** Calls with which the page takes charge of playback, so that the figure no longer starts by itself. */
const PLAYBACK_CALLS: readonly PendingCall['name'][] = ['play', 'pause', 'step', 'seek']

/** Other figures wait at most this long for one that is loading. */
const STALLED_MS = 6000

/** A call to the frame that has no response yet. It outlives a figure that goes away first. */
export interface PendingCall {
  readonly name: Call | 'showFailure' | 'replayGesture'
  readonly args: readonly unknown[]
  readonly resolve: (value: unknown) => void
  readonly reject: (error: unknown) => void
}

/**
 * The life of one `<etcd-scope>`, from when it joins the page until it leaves or names another figure. It gets its frame when
 * the scheduler says so, and keeps it. The frame sleeps while it cannot be seen.
 */
export class Figure implements ScheduledFigure {
  readonly element: HTMLElement
  position: Position = 'away'
  phase: ScheduledFigure['phase'] = 'idle'
  readonly #root: ShadowRoot
  readonly #site: string
  readonly #pendingCalls: Set<PendingCall>
  readonly #cover: Cover
  readonly #lifetime = new AbortController()
  #frame: FrameConnection | null = null
  /** The request for the file that `src` names. It resolves to null if there is none, or if it has failed. */
  #storyRequest: Promise<StoryFile | null> | null = null
  #story: StoryFile | null = null
  /** Whether the story has a mistake. Playing it again would find the same one, and could take seconds. */
  #isStoryBroken = false
  #shouldAutoplay = true
  #failure: Error | null = null
  /** The page's style and language when they were last read, as JSON. */
  #knownStyle = ''
  /** The name of what the frame lights up. */
  #litName: string | null = null

  /**
   * @param site The URL of the folder that contains `etcd-scope.js`.
   * @param pendingCalls The element's calls, oldest first. The figure removes each one that it settles.
   */
  constructor(element: HTMLElement, root: ShadowRoot, site: string, pendingCalls: Set<PendingCall>) {
    this.element = element
    this.#root = root
    this.#site = site
    this.#pendingCalls = pendingCalls
    this.#cover = new Cover(root, {
      texts: this.#texts,
      onPlay: () => this.#play(),
      onGesture: (gesture) => this.#replay(gesture),
    })
    this.#cover.matchTextWidth()
    this.#showStill()
    // Even a figure that is never scrolled to needs its title and its still, for print.
    if (this.#src !== null) void this.#requestStory(this.#src)
    watchPageStyle(element, () => this.#followPage(), this.#lifetime.signal)
    watchLitName(() => this.#sendLight(), this.#lifetime.signal)
    schedule(this, this.#lifetime.signal)
    for (const call of pendingCalls) this.call(call)
  }

  get isCalled(): boolean {
    return this.#pendingCalls.size > 0
  }

  /** Sends a call to the frame, after loading the figure if necessary. */
  call(call: PendingCall): void {
    if (this.#failure !== null) return call.reject(this.#failure)
    if (PLAYBACK_CALLS.includes(call.name)) this.#shouldAutoplay = false
    this.#pendingCalls.add(call)
    if (this.#frame !== null && this.phase === 'live') this.#send(this.#frame, call)
    else reschedule()
  }

  moveTo(position: Position): void {
    const hasReturned = this.position === 'away' && position !== 'away'
    // Out of sight, the frame would still get the reader's keys.
    if (isSeen(this.position) && !isSeen(position) && this.#hasFocus) {
      this.#frame?.iframe.blur()
      this.#cover.holdFocus()
    }
    this.position = position
    // The failure may have been the network's, so each visit tries again.
    if (hasReturned && this.phase === 'failed' && !this.#isStoryBroken) {
      this.phase = 'idle'
      this.#failure = null
    }
    if (hasReturned) this.#followPage()
    this.#sendVisibility()
    this.#autoplay()
    this.#sendLight()
  }

  load(): void {
    prepareWorkers(this.#site)
    this.phase = 'loading'
    this.#cover.setState('loading')
    setTimeout(() => {
      if (this.phase !== 'loading') return
      this.phase = 'stalled'
      reschedule()
    }, STALLED_MS)
    if (this.#src === null) return this.#addFrame()
    void this.#requestStory(this.#src).then((story) => story !== null && this.#addFrame())
  }

  /** Ends the figure, and leaves its pending calls to the element. */
  dispose(): void {
    this.#lifetime.abort()
    this.#frame?.close()
    this.#frame = null
  }

  get #src(): string | null {
    return this.element.getAttribute('src')
  }

  get #lang(): Lang {
    return getElementLang(this.element)
  }

  get #texts(): Catalog<'element'> {
    return getElementTexts(this.element)
  }

  get #title(): string {
    const number = [...document.querySelectorAll(this.element.localName)].indexOf(this.element) + 1
    const fallback = number > 1 ? `${this.#texts.title} (${number})` : this.#texts.title
    return this.element.title || (this.#story?.title ?? fallback)
  }

  get #hasFocus(): boolean {
    return this.#frame !== null && this.#root.activeElement === this.#frame.iframe
  }

  #readStyle(): PageStyle {
    return readPageStyle(this.element, this.#cover.probe)
  }

  /** @param isFramed False for a link that opens the figure by itself. */
  #buildUrl(isFramed: boolean): string {
    return buildEmbedIframeUrl(`${this.#site}embed.html`, {
      attribute: (name) => this.element.getAttribute(name),
      theme: isFramed ? this.#readStyle().theme : null,
      lang: this.#lang,
      allow: isFramed ? location.origin : '',
      story: this.#story?.encoded,
    })
  }

  #showStill(): void {
    const name = figureName((attribute) => this.element.getAttribute(attribute))
    const path =
      this.#src === null ? name && stillPath(this.#lang, name) : this.#story && findOwnStill(this.#story.text)
    this.#cover.showStill({ url: path && this.#site + path, title: this.#title, link: this.#buildUrl(false) })
  }

  /** Fetches the story, unless that has been done and has not failed. */
  #requestStory(src: string): Promise<StoryFile | null> {
    const { signal } = this.#lifetime
    return (this.#storyRequest ??= fetchStoryFile(src, signal).then((result) => {
      if (signal.aborted) return null
      if (typeof result === 'string') {
        const sentence = this.#texts[result]({ file: src })
        this.#storyRequest = null
        this.#fail(new Error(sentence), sentence)
        return null
      }
      this.#story = result
      this.#showStill()
      return result
    }))
  }

  #addFrame(): void {
    if (this.#lifetime.signal.aborted) return
    const frame: FrameConnection = new FrameConnection(this.#buildUrl(true), {
      onStart: () => void this.#open(frame),
      onEvent: (name, detail) =>
        this.element.dispatchEvent(new CustomEvent(`etcdscope:${name}`, { bubbles: true, detail })),
      onPagingKey: (key) => {
        const init = { key, code: key, keyCode: PAGING_KEYS[key], bubbles: true, composed: true }
        this.element.dispatchEvent(new KeyboardEvent('keydown', init))
      },
      // A frame that is on show reports a missing file itself, and keeps the reader's work.
      onFailure: (error) =>
        this.phase !== 'live' && this.#fail(error, this.#texts.failed, this.#buildUrl(false)),
    })
    Object.assign(frame.iframe, { inert: true, title: this.#title })
    if (this.#story !== null) frame.iframe.name = LINK_BASE_PREFIX + document.baseURI
    this.#frame = frame
    this.#root.append(frame.iframe)
  }

  /** Reveals a frame that has started, once it has its story and the page's style. */
  async #open(frame: FrameConnection): Promise<void> {
    if (this.phase !== 'stalled') this.phase = 'loading'
    try {
      await Promise.all([frame.call('ready'), this.#sendStyle(frame, this.#readStyle())])
    } catch (thrown) {
      const error = thrown as Error
      // Any other error, such as a worker's that has stopped, is not the story's fault.
      this.#isStoryBroken = /^line \d/.test(error.message)
      const file = this.#src ?? this.#texts.thisStory
      if (this.#isStoryBroken)
        return this.#fail(error, this.#texts.fileBroken({ file, problem: error.message }))
      const sentence = this.#src === null ? this.#texts.storyMissing : this.#texts.failed
      return this.#fail(error, sentence, this.#buildUrl(false))
    }
    this.phase = 'live'
    frame.iframe.inert = false
    // The play button is about to disappear. The frame takes the focus in no other case.
    const passesFocus = this.#cover.hasFocus
    this.#sendVisibility()
    this.#autoplay()
    if (passesFocus) frame.iframe.focus({ preventScroll: true })
    this.#cover.setState('live')
    this.#litName = null
    this.#sendLight()
    for (const call of this.#pendingCalls) this.#send(frame, call)
    reschedule()
    const frameTitle = await frame.call('frameTitle').catch(ignore)
    if (this.element.title === '' && typeof frameTitle === 'string')
      frame.iframe.title = `etcd: ${frameTitle}`
  }

  #play(): void {
    this.call({ name: 'play', args: [], resolve: ignore, reject: ignore })
  }

  /** Has the frame carry out a press or a drag on the cover. One that meets no control plays the figure. */
  #replay(gesture: Gesture): void {
    const resolve = (isUsed: unknown): unknown => isUsed === true || this.#play()
    this.call({ name: 'replayGesture', args: [gesture], resolve, reject: ignore })
  }

  #sendVisibility(): void {
    if (this.phase !== 'live') return
    if (isSeen(this.position)) this.#cover.markSeen()
    this.#frame?.call('setHidden', !isSeen(this.position)).catch(ignore)
  }

  #send(frame: FrameConnection, call: PendingCall): void {
    void frame
      .call(call.name, ...call.args)
      .then(call.resolve, call.reject)
      .then(() => this.#pendingCalls.delete(call))
  }

  /** Plays the figure the first time that it is in view. After that, the frame sleeps whenever it cannot be seen. */
  #autoplay(): void {
    if (!this.#shouldAutoplay || this.phase !== 'live' || this.position !== 'inView') return
    this.#shouldAutoplay = false
    // A reader who has already used the figure may have paused it.
    if (!this.#hasFocus && !matchMedia('(prefers-reduced-motion: reduce)').matches)
      this.#frame?.call('play').catch(ignore)
  }

  /** Passes the lit word on to a running figure in view. Unlike a call, this loads nothing. */
  #sendLight(): void {
    const name = isSeen(this.position) ? getLitName() : null
    if (this.phase !== 'live' || name === this.#litName) return
    this.#litName = name
    this.#frame?.call('light', name).catch(console.warn)
  }

  /** Tells the reader `sentence`, with a link to `url` if any, and gives the details in `error` to the page's author. */
  #fail(error: Error, sentence: string, url?: string): void {
    console.warn(error, this.element)
    this.#frame?.close()
    this.#frame = null
    this.phase = 'failed'
    this.#failure = error
    this.#cover.showFailure(sentence, url)
    for (const { reject } of this.#pendingCalls) reject(error)
    this.#pendingCalls.clear()
    reschedule()
  }

  /** Applies the page's style and language if they have changed. A figure that is far away and has no frame catches up later. */
  #followPage(): void {
    if (this.position === 'away' && this.#frame === null) return
    this.#cover.matchTextWidth()
    const style = this.#readStyle()
    if (this.#noteStyle(style) && this.#frame !== null) void this.#sendStyle(this.#frame, style)
  }

  /** Remembers the page's style, and returns whether it has changed. */
  #noteStyle(style: PageStyle): boolean {
    const before = this.#knownStyle
    this.#knownStyle = JSON.stringify([style, this.#lang])
    this.#cover.setTheme(style.theme)
    return this.#knownStyle !== before
  }

  /** A frame does not trust a host page that is a local file, and then keeps its own style. */
  async #sendStyle(frame: FrameConnection, style: PageStyle): Promise<void> {
    this.#noteStyle(style)
    const { theme } = style
    await Promise.allSettled([frame.call('show', { theme, lang: this.#lang }), frame.call('adopt', style)])
  }
}

function ignore(): void {}
