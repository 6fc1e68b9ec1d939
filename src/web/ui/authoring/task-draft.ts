import type { TaskOffer, TaskWish } from '../../../model/story/own-task.ts'
import { keptDraft } from './kept-draft.ts'

/** A task as its author has it so far. It outlives a look at another lens, and a reload. */
interface TaskDraft extends Omit<TaskWish, 'recording' | 'cut'> {
  /** null: where it most likely is, which moves on as he acts. */
  readonly cut: number | null
  readonly title: string
  readonly words: string
  readonly travels: boolean
  /** What the engine said last. */
  readonly offer: TaskOffer | null
}

export const useTaskDraft = keptDraft<TaskDraft>(
  'task',
  {
    cut: null,
    waitsForAlert: false,
    alert: null,
    goal: null,
    covered: false,
    title: '',
    words: '',
    travels: false,
    offer: null,
  },
  ['cut', 'waitsForAlert', 'alert', 'goal', 'covered', 'title', 'words', 'travels'],
)
