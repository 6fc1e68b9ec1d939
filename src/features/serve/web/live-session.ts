import { parseHashParams } from '../../../base/hash-params.ts'
import { err, ok } from '../../../base/result.ts'
import { CTRL_C, CTRL_D, CTRL_Z } from '../../../model/input/client-name.ts'
import type { WorkerRequest, WorkerResult } from '../../../model/protocol/messages.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { formatUserError } from '../../../model/recording/user-error-text.ts'
import { tryLoadTranslations } from '../../../i18n/texts.ts'
import type { LiveActionKind, LiveRunSource } from '../../../web/session/live-run.ts'
import type { Session } from '../../../web/session/session.ts'
import { serveTexts } from '../i18n/serve-texts.ts'
import { LIVE_URL_KEY } from '../model/constants.ts'
import type { ActionOutcome, MessageToPage, PageAction } from '../model/socket-messages.ts'
import { LiveConsole } from './live-console.ts'
import { LiveFollower } from './live-follower.ts'
import { LiveSocket, type LiveSocketListener, type SocketEnd } from './live-socket.ts'
import { useLiveStore } from './live-store.ts'
import { isRemoteTraffic } from '../../../model/input/remote-traffic.ts'
import { PHONE_MEDIA_QUERY } from '../../../web/ui/kit/breakpoints.ts'

type Extension = Extract<MessageToPage, { readonly kind: 'extend' }>

/** Connects the page to the `etcdscope serve` that served it, with the token in its URL. */
export async function followLiveSession(session: Session): Promise<void> {
  const { lang } = session.store.getState().view
  session.setView({ panel: 'task' })
  session.pause()
  await tryLoadTranslations(lang)
  new LiveSession(session, parseHashParams(location.hash).get(LIVE_URL_KEY) ?? '').connect()
}

/** Feeds the socket's inputs to the worker, and sends the user's actions the other way. */
class LiveSession implements LiveRunSource, LiveSocketListener {
  private readonly socket: LiveSocket
  private readonly follower: LiveFollower
  private readonly console = new LiveConsole()
  private hasClient = false
  private start: Recording | null = null
  /** The extensions that wait for the worker to start, or null once it has. */
  private early: Extension[] | null = []

  constructor(
    private readonly session: Session,
    token: string,
  ) {
    this.socket = new LiveSocket(token, this)
    this.follower = new LiveFollower(session)
  }

  connect(): void {
    this.socket.connect()
  }

  onMessage(message: Parameters<LiveSocketListener['onMessage']>[0]): void {
    if (message.kind === 'output') return this.console.receive(message)
    if (message.kind === 'start') {
      this.start = message.recording
      return useLiveStore.setState({ connection: 'open' })
    }
    this.extend(message)
    // The first extension says where the present is.
    if (this.start !== null && this.early?.length === 1) void this.open(this.start)
  }

  onDisconnect(): void {
    useLiveStore.setState({ connection: 'disconnected' })
    this.console.fail(this.texts.notConnected)
  }

  onEnd(why: SocketEnd): void {
    const { session, texts } = this
    const text = texts[why === 'ended' ? 'endedNotice' : why]
    useLiveStore.setState({ connection: 'ended' })
    this.console.fail(texts.notConnected)
    if (this.early?.length === 0) session.live.fail(text)
    else session.showNotice(why === 'ended' ? 'info' : 'error', text)
  }

  readConsole() {
    return this.console.read()
  }

  async perform(request: WorkerRequest<LiveActionKind>): Promise<WorkerResult<LiveActionKind>> {
    if (request.kind === 'line') return this.runLines(request)
    if (request.kind === 'act') {
      const outcome = await this.apply({ kind: 'act', input: request.input })
      return outcome.ok ? ok(outcome.value.pos) : outcome
    }
    const { goal } = request
    if (goal.kind !== 'add-member' && goal.kind !== 'remove-member' && goal.kind !== 'storage')
      return err({ why: 'live-run' })
    const outcome = await this.apply({ kind: 'plan', goal })
    if (!outcome.ok) return outcome
    const { pos, obstacle } = outcome.value
    return ok(
      obstacle ? { kind: 'impossible', obstacle } : { kind: 'planned', start: pos, steps: [], whatIf: null },
    )
  }

  private async open(start: Recording): Promise<void> {
    const { session, follower } = this
    await session.live.open(start, this)
    const early = this.early ?? []
    this.early = null
    for (const extension of early) this.extend(extension)
    useLiveStore.setState({
      percent: 0,
      controls: { goLive: () => void follower.goLive(), leave: () => follower.leave() },
    })
    await follower.goLive()
  }

  private extend(extension: Extension): void {
    if (this.early !== null) return void this.early.push(extension)
    const { now, refusedCalls, isTooLong, endpoints } = extension.status
    if (!this.hasClient && extension.inputs.some(({ input }) => isRemoteTraffic(input)))
      this.handleFirstClient()
    this.follower.extend(extension, now)
    useLiveStore.setState({ refusedCalls, isTooLong, endpoints: endpoints.join(',') })
  }

  /** On a narrow screen, closes the panel that said how to connect, because the stage needs its room. */
  private handleFirstClient(): void {
    this.hasClient = true
    if (matchMedia(PHONE_MEDIA_QUERY).matches && this.session.store.getState().view.panel === 'task')
      this.session.setView({ isDetailsOpen: false })
  }

  /** Has the cluster apply an action, and then shows it from its start. */
  private async apply(action: PageAction): Promise<ActionOutcome> {
    const outcome = await this.socket.request(action)
    if (outcome === null) return err({ why: 'message', text: this.texts.notConnected })
    if (outcome.ok && outcome.value.obstacle === undefined) await this.follower.goLive(outcome.value.pos)
    return outcome
  }

  /** Runs console input, whose output goes to the console, or a script's line, whose output is the response. */
  private async runLines({
    line: lines,
    at,
    typed = false,
  }: WorkerRequest<'line'>): Promise<WorkerResult<'line'>> {
    let output = { stdout: '', stderr: '', exit: 0 }
    for (const text of lines.split('\n')) {
      if (text.startsWith(CTRL_C)) {
        const line = text === CTRL_C ? this.console.newestRunning() : Number(text.slice(1))
        if (line !== undefined) await this.socket.request({ kind: 'interrupt', line })
      } else if (![CTRL_D, CTRL_Z, ''].includes(text.trim())) {
        const { line, ended } = this.console.add(text, at)
        const outcome = await this.apply({ kind: 'line', line, text })
        if (!outcome.ok) this.console.fail(formatUserError(outcome.error), [line])
        if (typed) continue
        const { stdout, stderr, exit } = await ended
        output = { stdout, stderr, exit: exit ?? 0 }
      }
    }
    const pos = this.session.currentPos()
    return ok({ ...output, endedAt: pos, seenAt: pos })
  }

  private get texts() {
    return serveTexts(this.session.store.getState().view.lang)
  }
}
