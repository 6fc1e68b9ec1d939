import type { UserError } from '../../../model/errors/user-error.ts'
import type { AppState } from '../store/app-state.ts'
import { isStoryRecorded, type StoryState } from '../story/story-state.ts'
import { COMMAND_EFFECTS, type CommandType, type Sender } from './command.ts'

export const RECORDED_RUN_ERROR = { why: 'recorded-run' } as const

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
  const lock = sender === 'reader' ? view.embed?.lock : null
  if (effect === 'move' && (lock === 'seek' || lock === 'all')) return { why: 'seek-locked' }
  if (effect !== 'change' || sender === 'page') return null
  if (lock === 'act' || lock === 'all') return { why: 'act-locked' }
  const closesStory = type === 'startRun' || type === 'resetRun'
  return isStoryRecorded(story) && !closesStory ? RECORDED_RUN_ERROR : null
}
