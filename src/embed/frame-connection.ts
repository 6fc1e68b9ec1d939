import { FRAME_COPY } from './frame-url.ts'
import { FRAME_STARTED, isPagingKey, type PagingKey } from './protocol.ts'

/**
 * How long after its `load` event a frame may stay silent. The app posts `FRAME_STARTED` before that event, so this only
 * covers the message's delivery, and does not depend on the network.
 */
const SILENCE_MS = 2000

/** A link in the caption of the author's own story leads to a page of the host's, in the same tab. */
const SANDBOX =
  'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox allow-downloads allow-top-navigation-by-user-activation'

/** Whether the site has redirected a frame to another folder, so that all frames load `FRAME_COPY`. */
let isRedirected = false

export interface FrameListener {
  /** The app has started and accepts calls. It starts again if the reader reloads the frame. */
  onStart(): void
  onEvent(name: string, detail: unknown): void
  onPagingKey(key: PagingKey): void
  /** The frame was blocked, shows some other page, or lacks one of its files. */
  onFailure(error: Error): void
}

interface FrameMessage {
  readonly etcdscope?: 1
  /** Null if a file of the site failed to load. */
  readonly id?: number | null
  readonly result?: unknown
  readonly error?: string
  readonly event?: string
  readonly data?: unknown
  readonly key?: string
}

/** Creates an iframe for a file of the site. It starts to load when it is added to the page. */
export function createFrame(url: string): HTMLIFrameElement {
  const iframe = document.createElement('iframe')
  // A cross-origin frame can safely keep its own origin: it keeps its cache and still cannot access the host page.
  if (new URL(url).origin !== location.origin) iframe.setAttribute('sandbox', SANDBOX)
  iframe.src = url
  return iframe
}

/** An iframe with the app in it, and the calls to it over `postMessage`. */
export class FrameConnection {
  readonly iframe: HTMLIFrameElement
  readonly #listener: FrameListener
  readonly #replyHandlers = new Map<number, (reply: FrameMessage) => void>()
  readonly #listening = new AbortController()
  #lastId = 0
  #hasStarted = false

  /** The frame starts to load when `iframe` is added to the page. */
  constructor(url: string, listener: FrameListener) {
    this.#listener = listener
    const { signal } = this.#listening
    const copy = new URL(FRAME_COPY + new URL(url).hash, url).href
    const iframe = (this.iframe = createFrame(isRedirected ? copy : url))
    addEventListener('message', (event) => this.#handleMessage(event), { signal })
    // Browsers also fire `load` for an error page, and for a response that forbids framing.
    const onLoad = (): void => {
      if (this.#hasStarted || iframe.src === copy || !this.#hasLeftFolder()) return this.#expectStart()
      isRedirected = true
      iframe.src = copy
    }
    iframe.addEventListener('load', onLoad, { signal })
    // Not all of them do for a frame that the page's own policy blocks.
    const onViolation = ({ disposition, effectiveDirective, blockedURI }: SecurityPolicyViolationEvent) => {
      if (disposition === 'enforce' && effectiveDirective === 'frame-src' && url.startsWith(blockedURI))
        this.#expectStart()
    }
    addEventListener('securitypolicyviolation', onViolation, { signal })
  }

  /** Calls a method in the frame, and rejects with its error. The promise never settles if the frame is closed first. */
  call(call: string, ...args: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastId
      this.iframe.contentWindow?.postMessage({ etcdscope: 1, id, call, args }, '*')
      this.#replyHandlers.set(id, ({ result, error }) =>
        error === undefined ? resolve(result) : reject(new Error(error)),
      )
    })
  }

  /** Removes the frame, which ends its run. */
  close(): void {
    this.#listening.abort()
    this.iframe.remove()
  }

  /** Returns false for a frame on a separate host, whose URL cannot be read. */
  #hasLeftFolder(): boolean {
    const { contentDocument, src } = this.iframe
    const shown = contentDocument?.URL ?? ''
    return shown.startsWith('http') && new URL('./', shown).href !== new URL('./', src).href
  }

  #expectStart(): void {
    setTimeout(() => {
      if (this.#hasStarted || this.#listening.signal.aborted) return
      this.#listener.onFailure(new Error(`${this.iframe.src.split('#')[0]} is missing or blocked.`))
    }, SILENCE_MS)
  }

  #handleMessage({ source, data }: MessageEvent<unknown>): void {
    if (source !== this.iframe.contentWindow) return
    if (data === FRAME_STARTED) {
      this.#hasStarted = true
      return this.#listener.onStart()
    }
    const message = (data ?? {}) as FrameMessage
    if (message.etcdscope !== 1) return
    if (message.event !== undefined) this.#listener.onEvent(message.event, message.data)
    else if (message.key !== undefined && isPagingKey(message.key)) this.#listener.onPagingKey(message.key)
    else if (message.id == null) this.#listener.onFailure(new Error(message.error))
    else {
      this.#replyHandlers.get(message.id)?.(message)
      this.#replyHandlers.delete(message.id)
    }
  }
}
