/** Decides what a demo leaves out of the ring and the Logs view, and what it enlarges. */
import { WORKLOAD_CLIENT_NAME } from '../../model/input/client-name.ts'
import type { Flight, World } from '../../model/frames/world.ts'
import type { StageOptions } from './input.ts'

const MESSAGE_SCALE = 1.3
const NARROW_STAGE_WIDTH = 640

/** Returns whether the election timers are the subject, and so fill the discs. */
export function isAboutTimers({ demo, logs, inside }: StageOptions): boolean {
  return (demo?.id === 'heartbeats' || demo?.id === 'election') && logs === undefined && inside === undefined
}

/** Returns whether the ends of the logs are the subject, and so get wider columns. */
export function isAboutLastEntries({ demo }: StageOptions): boolean {
  return demo?.id === 'commit' || demo?.id === 'rejected-vote'
}

/** Returns whether the entry with which a restarted member publishes its URLs is labeled. It would otherwise be a blank. */
export function labelsHousekeeping({ demo }: StageOptions): boolean {
  return demo?.id === 'catch-up'
}

export function isNarrowStage({ size }: StageOptions): boolean {
  return size.width < NARROW_STAGE_WIDTH
}

/** Returns the scale of a message's glyph. A demo draws few, so they can be larger unless the stage is narrow. */
export function messageScale(options: StageOptions): number {
  return options.demo?.messages == null || isNarrowStage(options) ? 1 : MESSAGE_SCALE
}

/** Returns whether a message belongs in the picture. Outside a demo, all do. */
export function isFlightInDemo(flight: Flight, { demo }: StageOptions, { clients }: World): boolean {
  if (demo?.messages == null) return true
  const { type, from, to, dropped } = flight
  const background = clients.find(({ name }) => name === WORKLOAD_CLIENT_NAME)?.requests ?? []
  return (
    demo.messages.includes(type) &&
    (demo.subject === undefined || demo.subject === from || demo.subject === to) &&
    // Of the messages to a member that is down, only a commit is about their loss.
    (dropped?.why !== 'down' || demo.id === 'commit') &&
    !background.some(({ request }) => request === flight.request)
  )
}
