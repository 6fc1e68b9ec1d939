import type { Call, EtcdScopeAttributes } from './api.d.ts'
import { STYLE } from './cover-style.ts'
import { coverOf, ownPicture, type CoverParts } from './cover.ts'
import { frameAddress, leastHeight, type FrameWishes } from './frame-address.ts'
import { ownScript } from './own-script.ts'
import { looksDark } from './page-colours.ts'
import { storyAt } from './story-file.ts'

/**
 * `<etcd-scope scene="two-leaders">`: a cluster in a paragraph of somebody's page. A classic script without dependencies, built as
 * `dist/etcd-scope.js` beside the page that it opens. Until a reader wants to play, a cover stands there (`cover.ts`); what is asked of the
 * element before its frame is ready waits.
 */

const HERE = ownScript()?.src ?? location.href
const SITE = new URL('./', HERE).href
/** With its name: neither a folder of files nor every server that authors try their pages with finds it by the folder's. */
const PAGE = `${SITE}index.html`
const OWN_ORIGIN = new URL(SITE).origin

/** Calls of `window.etcdscope`, which the element has too: the compiler asks for each. */
const CALLS: Readonly<Record<Call, 1>> = {
  ready: 1,
  state: 1,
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

/** Sites take a button's looks away: in a text it has to be seen. */
const PROSE = `[data-etcdscope]{padding:0 .4em;border:0;border-radius:4px;background:#8883;color:inherit;font:inherit;cursor:pointer}`

const WORDS = {
  en: {
    start: 'Try it live',
    title: 'An etcd cluster, running in this page',
    missing: 'The story could not be loaded.',
  },
  zh: { start: '动手试试', title: '在这个页面里运行的 etcd 集群', missing: '故事没能加载。' },
} as const

/** For so long after it has appeared the frame takes no press: the second of a double click was meant for the cover. */
const DEAF_MS = 700

interface Waiting {
  readonly done: (value: unknown) => void
  readonly fail: (error: Error) => void
}

class EtcdScope extends HTMLElement {
  static readonly observedAttributes: readonly (keyof EtcdScopeAttributes)[] = [
    'scene',
    'bug',
    'lesson',
    'exercise',
    'step',
    'href',
    'src',
    'theme',
    'lang',
  ]

  private cover: CoverParts | null = null
  private frame: HTMLIFrameElement | null = null
  private isReady = false
  /** It takes the cover's place once it is ready. Until then it only loads. */
  private isWanted = false
  /** Of `src`, as a link carries it. */
  private story: string | null = null
  /** Calls that wait for the frame, then for its answer, by their number. */
  private readonly asked = new Map<number, Waiting>()
  private queue: readonly (() => void)[] = []
  private calls = 0
  private stops: readonly (() => void)[] = []

  connectedCallback(): void {
    const hadRoom = this.shadowRoot === null && ownPicture(this) !== undefined ? this.room : null
    const root = this.shadowRoot ?? this.attachShadow({ mode: 'open' })
    root.adoptedStyleSheets = [sheetOf(STYLE)]
    const ratio = this.getAttribute('ratio')
    if (ratio !== null && /^[\d.]+(\s*\/\s*[\d.]+)?$/.test(ratio)) this.style.setProperty('--ratio', ratio)
    const parts = new URLSearchParams(this.address.split('#')[1]).get('embed')
    this.style.setProperty('--least', `${leastHeight(parts ?? '')}px`)
    this.stops = [this.hearFrame(), this.followPage(), this.followText()]
    const words = WORDS[this.language]
    this.cover = coverOf(this, {
      site: SITE,
      lang: this.language,
      title: this.getAttribute('title') ?? words.title,
      start: words.start,
      onOpen: () => this.press(),
      onNear: () => this.makeFrame(),
      onBare: () => this.openWhenNear(),
    })
    root.replaceChildren(this.cover.figure)
    this.dress()
    const when = this.getAttribute('load')
    if (hadRoom !== null) this.keepRoom(hadRoom)
    if (when === 'now') this.open()
    else if (when === 'near') this.openWhenNear()
  }

  disconnectedCallback(): void {
    for (const stop of this.stops) stop()
    this.frame = null
    this.isReady = this.isWanted = false
    for (const { fail } of this.asked.values()) fail(new Error('The picture was taken out of the page.'))
    this.asked.clear()
  }

  attributeChangedCallback(name: string, before: string | null, after: string | null): void {
    if (this.frame === null || before === after) return
    if (name === 'theme' || name === 'lang') this.dress()
    else void this.point(this.frame)
  }

  /** One of the calls of `window.etcdscope`: it waits until the frame can take it. */
  call(call: string, args: readonly unknown[]): Promise<unknown> {
    this.open()
    return this.ask(call, args)
  }

  private ask(call: string, args: readonly unknown[]): Promise<unknown> {
    return new Promise((done, fail) => {
      const id = ++this.calls
      this.asked.set(id, { done, fail })
      const send = (): void => this.frame?.contentWindow?.postMessage({ etcdscope: 1, id, call, args }, '*')
      if (this.isReady) send()
      else this.queue = [...this.queue, send]
    })
  }

  private get language(): 'en' | 'zh' {
    const lang =
      this.getAttribute('lang') ?? this.closest('[lang]')?.getAttribute('lang') ?? navigator.language
    return lang.toLowerCase().startsWith('zh') ? 'zh' : 'en'
  }

  private get theme(): string {
    return this.getAttribute('theme') ?? (looksDark(this) ? 'night' : 'paper')
  }

  private get address(): string {
    const wishes: FrameWishes = {
      attribute: (name) => this.getAttribute(name),
      theme: this.theme,
      lang: this.language,
      allow: location.origin,
      story: this.story,
    }
    return frameAddress(PAGE, wishes)
  }

  /** How high what holds it is. */
  private get room(): number {
    return this.parentElement?.getBoundingClientRect().height ?? 0
  }

  /** The page may have been painted with the picture and the words as they stand between the tags: the cover takes just their room. */
  private keepRoom(before: number): void {
    const { figure } = this.cover as CoverParts
    this.style.setProperty('--margin', '0 0 1em')
    const { width, height } = figure.getBoundingClientRect()
    if (width === 0) return
    this.style.setProperty('--kept', `${width}/${Math.max(1, height + before - this.room)}`)
    figure.toggleAttribute('data-kept', true)
  }

  /** Some sites keep their paragraphs narrower than their column. */
  private followText(): () => void {
    const look = (): void => {
      const text = this.parentElement?.querySelector(':scope>p')
      this.style.setProperty(
        '--most',
        (text && getComputedStyle(text).maxWidth.replace('none', '')) || '100%',
      )
    }
    look()
    addEventListener('resize', look)
    return () => removeEventListener('resize', look)
  }

  private press(): void {
    if (this.hasAttribute('ratio')) this.style.removeProperty('--kept')
    this.open()
    this.frame?.toggleAttribute('data-new', true)
  }

  private open(): void {
    if (this.isWanted || !this.isConnected) return
    this.isWanted = true
    this.cover?.figure.removeAttribute('data-kept')
    this.cover?.button.setAttribute('aria-busy', 'true')
    this.makeFrame()
    this.reveal()
  }

  private reveal(): void {
    const { frame, cover } = this
    if (frame === null || !this.isReady || !this.isWanted || !frame.inert) return
    frame.inert = false
    frame.toggleAttribute('data-ready', true)
    setTimeout(() => frame.removeAttribute('data-new'), DEAF_MS)
    if (this.shadowRoot?.activeElement === cover?.button) frame.focus()
    cover?.figure.setAttribute('data-over', '')
  }

  /** Gives the frame its address, once the story of `src` has come. */
  private async point(frame: HTMLIFrameElement): Promise<void> {
    const src = this.getAttribute('src')
    this.isReady = false
    try {
      this.story = src === null ? null : await storyAt(src)
    } catch (error) {
      console.warn(error, this)
      this.cover?.button.replaceWith(WORDS[this.language].missing)
      for (const { fail } of this.asked.values()) fail(error as Error)
      return
    }
    frame.src = this.address
    this.askUntilReady()
  }

  private makeFrame(): void {
    if (this.frame !== null || !this.isConnected) return
    const frame = document.createElement('iframe')
    frame.inert = true
    frame.title = this.getAttribute('title') ?? WORDS[this.language].title
    // On another origin the frame may be itself: it keeps its cache, and still reaches nothing of this page.
    if (OWN_ORIGIN !== location.origin)
      frame.setAttribute(
        'sandbox',
        'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads',
      )
    this.frame = frame
    void this.point(frame)
    this.shadowRoot?.append(frame)
  }

  /** A page that is still loading hears nothing: it is asked again until it answers. */
  private askUntilReady(): void {
    if (this.frame === null || this.isReady) return
    this.frame.contentWindow?.postMessage({ etcdscope: 1, id: 0, call: 'ready' }, '*')
    setTimeout(() => this.askUntilReady(), 250)
  }

  private openWhenNear(): void {
    const watch = new IntersectionObserver(
      (entries) => {
        if (entries.some(({ isIntersecting }) => isIntersecting)) this.open()
      },
      { rootMargin: '400px' },
    )
    watch.observe(this)
    this.stops = [...this.stops, () => watch.disconnect()]
  }

  private hearFrame(): () => void {
    const hear = ({ source, data }: MessageEvent<unknown>): void => {
      if (this.frame === null || source !== this.frame.contentWindow) return
      const said = data as {
        etcdscope?: 1
        id?: number
        result?: unknown
        error?: string
        event?: string
        data?: unknown
      }
      if (said.etcdscope !== 1) return
      if (said.event !== undefined) this.tell(said.event, said.data)
      else if (said.id === 0) this.begin()
      else this.answered(said.id ?? 0, said.result, said.error)
    }
    addEventListener('message', hear)
    return () => removeEventListener('message', hear)
  }

  private tell(event: string, detail: unknown): void {
    this.dispatchEvent(new CustomEvent(`etcdscope:${event}`, { bubbles: true, detail }))
  }

  private answered(id: number, result: unknown, error: string | undefined): void {
    const waiting = this.asked.get(id)
    this.asked.delete(id)
    if (error === undefined) waiting?.done(result)
    else waiting?.fail(new Error(error))
  }

  private begin(): void {
    if (this.isReady) return
    this.isReady = true
    this.reveal()
    this.dress()
    const { queue } = this
    this.queue = []
    for (const send of queue) send()
  }

  /** Theme and language of the page around. A picture between the tags that knows both themes follows, too. */
  private dress(): void {
    this.cover?.figure.style.setProperty('color-scheme', looksDark(this) ? 'dark' : 'light')
    if (this.isReady)
      void this.ask('show', [{ theme: this.theme, lang: this.language }]).catch(() => undefined)
  }

  /** Sites switch their theme by a class or an attribute of the page's root. */
  private followPage(): () => void {
    let shown = this.theme
    const look = (): void => {
      if (this.theme === shown) return
      shown = this.theme
      this.dress()
    }
    const watch = new MutationObserver(() => setTimeout(look, 50))
    for (const root of [document.documentElement, document.body]) watch.observe(root, { attributes: true })
    const dark = matchMedia('(prefers-color-scheme: dark)')
    dark.addEventListener('change', look)
    return () => {
      watch.disconnect()
      dark.removeEventListener('change', look)
    }
  }
}

for (const name in CALLS)
  Object.defineProperty(EtcdScope.prototype, name, {
    value(this: EtcdScope, ...args: readonly unknown[]) {
      return this.call(name, args)
    },
  })

/** Words and buttons of the text drive a picture: `<button data-etcdscope="#one" data-act="crash leader">`. */
document.addEventListener('click', (event) => {
  const button =
    event.target instanceof Element ? event.target.closest<HTMLElement>('[data-etcdscope]') : null
  if (button === null) return
  const picture = document.querySelector(button.dataset.etcdscope ?? '')
  if (!(picture instanceof EtcdScope)) {
    console.warn(`There is no <etcd-scope> at "${button.dataset.etcdscope ?? ''}"`, button)
    return
  }
  event.preventDefault()
  const { act, seek, play, scene } = button.dataset
  const asked: readonly (readonly [string, readonly unknown[]])[] = [
    ...(scene === undefined ? [] : [['load', [{ scene }]] as const]),
    ...(seek === undefined ? [] : [['seek', [seek]] as const]),
    ...(act === undefined ? [] : [['act', [act, { watch: true }]] as const]),
    ...(play === undefined ? [] : [[play === 'pause' ? 'pause' : 'play', []] as const]),
  ]
  /** An author who has mistyped something finds it in the browser's console. */
  const warn = (problem: unknown): void => console.warn(problem, button)
  for (const [call, args] of asked)
    picture.call(call, args).then((answer) => {
      const { stderr = '' } = (answer ?? {}) as { stderr?: string }
      if (stderr !== '') warn(stderr)
    }, warn)
})

/** Not a `<style>`, which a strict policy of the page around refuses. */
function sheetOf(css: string): CSSStyleSheet {
  const sheet = new CSSStyleSheet()
  sheet.replaceSync(css)
  return sheet
}

document.adoptedStyleSheets.push(sheetOf(PROSE))
if (customElements.get('etcd-scope') === undefined) customElements.define('etcd-scope', EtcdScope)
