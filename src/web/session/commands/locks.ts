import type { UserError } from '../../../model/errors/user-error.ts'
import type { AppState, EmbedSettings } from '../store/app-state.ts'
import { isStoryRecorded, type StoryState } from '../story/story-state.ts'
import { COMMAND_EFFECTS, type CommandType, type Sender } from './command.ts'

export const RECORDED_RUN_ERROR = { why: 'recorded-run' } as const

/** Returns whether the URL's `lock` forbids the reader to move the playhead. */
export function isSeekLocked(embed: EmbedSettings | null): boolean {
  return embed?.lock === 'seek' || embed?.lock === 'all'
}

/** Returns whether the URL's `lock` forbids the reader to change the run. */
export function isActLocked(embed: EmbedSettings | null): boolean {
  return embed?.lock === 'act' || embed?.lock === 'all'
}

/**
 * Returns why a command is forbidden, or null. The URL's `lock` binds only the reader. The run of a recorded story cannot be
 * changed by the host page's scripts either.
 */
export function findLock(
  type: CommandType,
  sender: Sender,
  { view }: AppState,
  story: StoryState,
): UserError | null {
  const effect = COMMAND_EFFECTS[type]
  const embed = sender === 'reader' ? view.embed : null
  if (effect === 'move' && isSeekLocked(embed)) return { why: 'seek-locked' }
  if (effect !== 'change' || sender === 'page') return null
  if (isActLocked(embed)) return { why: 'act-locked' }
  const closesStory = type === 'startRun' || type === 'resetRun'
  return isStoryRecorded(story) && !closesStory ? RECORDED_RUN_ERROR : null
}
