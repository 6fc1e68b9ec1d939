import type { StoreApi } from 'zustand/vanilla'

import { ok, refuse, type Result } from '../../base/result.ts'
import type { World } from '../../model/protocol/view/world.ts'
import { READER } from '../../model/input/client-name.ts'
import type { KeyRequest } from '../../model/input/client-request.ts'
import { comparePos, endOf, type Pos, type SimMicros } from '../../model/position.ts'
import type { Input } from '../../model/input/input.ts'
import { partsAt } from '../../model/recording/recording-parts.ts'
import type { Recording } from '../../model/recording/recording.ts'
import { refusalText } from '../../model/recording/refusal-text.ts'
import type { Refusal } from '../../model/recording/refusal.ts'
import type { AppState, OldBranch, ClientFormFields } from './store/app-state.ts'
import type { FramePlayer } from './playback/frame-player.ts'
import type { ModesActor } from './machines/modes.ts'
import type { NoticeBoard } from './notice-board.ts'
import { playTo } from './playback/play-to.ts'
import type { LoadOptions, RunLink } from './run-link.ts'

/** What makes another run of the one that is shown. Refusals come back as a `notice` in the store. */
export interface RunControls {
  /** An Input of the reader at the playhead. */
  act(input: Input): Promise<void>
  /** What the client's form asks for. */
  sendForm(): Promise<void>
  /** A line of lab script, or what is `typed` at the console: lines, keys, input of the line before. */
  line(text: string, watch: boolean, typed?: boolean): Promise<PrintedLine>
  undo(): Promise<void>
  redo(): Promise<void>
  /** Brings a run that was left back, at `at` or, without, where it parts from the present one (or before it, where the playhead is). */
  returnTo(branch: OldBranch, at: SimMicros | null): Promise<void>
  load(recording: unknown, at: Pos | null, options?: LoadOptions): Promise<void>
}

export interface PrintedLine {
  readonly stdout: string
  readonly stderr: string
  readonly exit: number
}

/** Of a line whose end nobody saw: the run, or the playhead, went elsewhere. */
const EXIT_LEFT = 130

export function runControls(
  store: StoreApi<AppState>,
  frames: FramePlayer,
  run: RunLink,
  modes: ModesActor,
  notices: NoticeBoard,
  recording: () => Recording,
): RunControls {
  const act = async (input: Input): Promise<void> => {
    run.told(await run.change(() => ({ kind: 'act', at: frames.here(), input })))
    acted()
  }
  /** Whoever has acted needs no invitation. */
  const acted = (): void => {
    if (store.getState().view.invited) store.setState(({ view }) => ({ view: { ...view, invited: false } }))
  }
  return {
    act,
    sendForm: async () => {
      const { view, moment } = store.getState()
      const input = formInput(view.clientForm, moment?.world)
      if (!input.ok) return notices.refuse(input.error)
      modes.send({ type: 'WRITTEN' })
      // The next request is written anew: what was sent stands in the list.
      store.setState(({ view }) => ({
        view: { ...view, clientForm: { ...view.clientForm, key: '', value: '' } },
      }))
      await act(input.value)
    },
    line: async (text, wantsWatch, typed = false) => {
      // Nobody sees a hidden page: there a line is not played, but done.
      const watch = wantsWatch && (typed || typeof document === 'undefined' || !document.hidden)
      const answer = await run.change(() => ({ kind: 'line', at: frames.here(), line: text, watch, typed }))
      if (!answer.ok) return { stdout: '', stderr: refusalText(answer.error), exit: 2 }
      acted()
      if (answer.value.kind !== 'line') return { stdout: '', stderr: '', exit: 0 }
      const { stdout, stderr, exit, seenAt } = answer.value
      const isSeen = !watch || typed || (await playTo(store, modes, () => frames.pos(), seenAt))
      return isSeen ? { stdout, stderr, exit } : { stdout: '', stderr: '', exit: EXIT_LEFT }
    },
    undo: async () => {
      run.told(await run.change(() => ({ kind: 'undo', at: frames.here(), input: null })))
    },
    redo: async () => {
      run.told(await run.change(() => ({ kind: 'redo' })))
    },
    returnTo: async (branch, at) => {
      const answer = await run.change(() => {
        const here = frames.here()
        const fork = partsAt(branch.recording, recording()) ?? here
        const told = comparePos(here, fork) < 0 ? here : { at: fork.at, seq: fork.seq + 1 }
        return {
          kind: 'return',
          recording: branch.recording,
          acts: branch.acts,
          at: at === null ? told : endOf(at),
          seenTo: branch.seenTo,
        }
      })
      run.told(answer)
    },
    load: (next, at, options) => run.load(next, at, options),
  }
}

/**
 * What the client's form asks for, in the reader's name: of the member that was chosen, else of whoever leads, else of any that runs.
 * Refused without a key, and when nobody runs.
 */
function formInput(form: ClientFormFields, world: World | undefined): Result<Input, Refusal> {
  if (form.key === '') return refuse({ why: 'no-key' })
  const running = world?.members.find((member) => member.status === 'running')
  const to = form.to ?? world?.cluster.leader ?? running?.name
  if (to === undefined) return refuse({ why: 'nobody-runs' })
  return ok({ kind: 'client', client: READER, request: requestOf(form), to: [to] })
}

function requestOf({ verb, key, value }: ClientFormFields): KeyRequest {
  switch (verb) {
    case 'put':
      return { verb, key, value }
    case 'get':
      return { verb, key, serializable: false }
    case 'del':
      return { verb, key }
  }
}
