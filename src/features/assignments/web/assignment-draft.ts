import type { AssignmentDraft, AssignmentOptions } from '../model/assignment.ts'
import { createDraftStore } from './draft-store.ts'

/** State of the assignment editor. It survives switching panels and reloading. */
interface AssignmentEditorState extends Omit<AssignmentOptions, 'recording' | 'setupLength'> {
  /** Number of inputs that form the setup, or null to guess it as the author keeps acting. */
  readonly setupLength: number | null
  readonly customGoal: string
  readonly title: string
  readonly author: string
  readonly description: string
  readonly includesSolution: boolean
  /** The worker's latest analysis of the draft, or null. */
  readonly offer: AssignmentDraft | null
}

export const useAssignmentDraft = createDraftStore<AssignmentEditorState>(
  'task',
  {
    setupLength: null,
    goal: null,
    customGoal: '',
    author: '',
    title: '',
    description: '',
    includesSolution: false,
    offer: null,
  },
  ['setupLength', 'goal', 'customGoal', 'author', 'title', 'description', 'includesSolution'],
)
