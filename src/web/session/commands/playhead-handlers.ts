import { instantOf, isMidInstant, type PlayheadTime } from '../../../model/playhead-time.ts'
import { comparePos, posAtEndOfInstant, START_POS, type Pos } from '../../../model/position.ts'
import type { SessionParts } from '../session-parts.ts'
import type { CommandHandlers } from './command.ts'

/** Creates the handlers of the commands that play, pause and move the playhead. */
export function createPlayheadHandlers(parts: SessionParts) {
  const { store, frames, run, modes, playback, player } = parts
  /** The worker is needed only for a position outside the loaded frames. */
  const seek = async (to: Pos): Promise<void> => {
    const pos =
      comparePos(to, START_POS) === 0 || isMidInstant(to.at) ? posAtEndOfInstant(instantOf(to.at)) : to
    if (!frames.jump(pos)) await run.seek({ kind: 'pos', pos }, frames.currentPos())
    frames.seekPhase(to.at)
  }
  const scrub = (at: PlayheadTime): Promise<void> => seek(posAtEndOfInstant(Math.max(0, at)))
  const play = (): void => resumePlayback(parts)
  return {
    play,
    playFreely: ({ endsPause = false }) => {
      if (player.getSnapshot().hasTag('at-rest')) player.send({ type: 'CLOSE' })
      if (endsPause || !modes.getSnapshot().context.isPausedByUser) play()
    },
    pause: ({ isByUser }) => playback.pause(isByUser),
    toggle: () => (playback.isPlaying() ? playback.pause(true) : play()),
    chooseSpeed: ({ speed }) => player.send({ type: 'SPEED', speed }),
    step: async ({ n, unit }) => {
      playback.pause(true)
      if (!frames.step(n, unit)) await run.seek({ kind: 'step', from: frames.currentPos(), n, unit })
    },
    seek: ({ to }) => seek(to),
    seekLandmark: async ({ direction, what }) => {
      playback.pause()
      await run.seek({ kind: 'landmark', from: frames.currentPos(), direction, what })
    },
    pickRequest: async ({ span }) =>
      void run.reportIfError(await run.request({ kind: 'pick-request', span })),
    scrubStart: () => modes.send({ type: 'SCRUB_START' }),
    scrub: ({ at }) => scrub(at),
    scrubBy: ({ ms }) => {
      const { at } = frames.clock()
      const playedTo = Math.max(at, store.getState().run.seenTo)
      return scrub(Math.min(playedTo, frames.atViewMs(Math.max(0, frames.viewMs(at) + ms))))
    },
    scrubEnd: () => modes.send({ type: 'SCRUB_END' }),
    moveLive: ({ move }) => run.source?.move(move),
  } satisfies Partial<CommandHandlers>
}

/** Does what the Play button does: it also goes on from a step that is waiting for the reader. */
export function resumePlayback({ playback, player }: SessionParts): void {
  playback.play()
  player.send({ type: 'RESUME' })
}
