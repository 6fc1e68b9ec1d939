import type { UserError } from '../../../model/errors/user-error.ts'
import { COMMAND_EFFECTS, type Sender, type Command } from './command.ts'
import { readCapabilities } from '../capabilities.ts'
import type { SessionParts } from '../session-parts.ts'

export const RECORDED_RUN_ERROR = { why: 'recorded-run' } as const

/**
 * Returns why a command is forbidden, or null. The reader's commands are checked against the capabilities. The host page's scripts may ignore a
 * figure's `lock`, but cannot change the run of a recorded story either.
 */
export function findLock(command: Command, sender: Sender, parts: SessionParts): UserError | null {
  if (sender === 'page') return null
  const { canSeek, isRunLocked, isRunRecorded } = readCapabilities(parts)
  const effect = COMMAND_EFFECTS[command.type]
  if (sender === 'reader' && effect === 'move' && !canSeek) return { why: 'seek-locked' }
  if (effect !== 'change') return null
  if (sender === 'reader' && isRunLocked) return { why: 'act-locked' }
  const closesStory = command.type === 'startRun' || command.type === 'resetRun'
  return isRunRecorded && !closesStory ? RECORDED_RUN_ERROR : null
}
