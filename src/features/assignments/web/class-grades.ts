import { err } from '../../../base/result.ts'
import type { Session } from '../../../web/session/session.ts'
import { gradeSubmissionLine, type SubmittedRun, type GradedSubmission } from '../model/attempts.ts'
import { loadStoryMarkdown } from '../../../story/load-guide.ts'
import type { StoryUrlRef } from '../../../story/source.ts'
import { createDraftStore } from './draft-store.ts'
import { formatUserError } from '../../../model/recording/user-error-text.ts'

/** The submission links that a teacher has pasted, and the grades computed so far. */
interface ClassGrades {
  readonly pasted: string
  /** The lines being graded, or null while the teacher is still pasting. */
  readonly lines: readonly string[] | null
  readonly graded: readonly GradedSubmission[]
  /** The submission whose run is on the stage, or null. */
  readonly shown: GradedSubmission | null
}

export const useStudentGrades = createDraftStore<ClassGrades>(
  'links',
  {
    pasted: '',
    lines: null,
    graded: [],
    shown: null,
  },
  ['pasted'],
)

/** Grades the pasted links one at a time, so that rows appear as they finish. Stops if the links are changed. */
export async function gradeAllSubmissions(session: Session): Promise<void> {
  const { getState, setState } = useStudentGrades
  const lines = getState()
    .pasted.split('\n')
    .filter((line) => line.trim() !== '')
  setState({ lines, graded: [], shown: null })
  for (const line of lines) {
    const one = await gradeSubmissionLine(line, (source, run) => gradeOf(session, source, run))
    if (getState().lines !== lines) return
    setState(({ graded }) => ({ graded: [...graded, one] }))
  }
}

async function gradeOf(
  session: Session,
  source: StoryUrlRef,
  run: SubmittedRun | null,
): Promise<GradedSubmission['grade']> {
  const page = await loadStoryMarkdown(source, session.store.getState().view.lang)
  if (!page.ok) return page
  const response = await session.query({ kind: 'grade-attempt', text: page.value.text, run })
  return response.ok ? response : err(formatUserError(response.error))
}

export const GRADE_OUTCOMES = ['solvedIt', 'partly', 'not', 'uncounted'] as const
export type GradeOutcome = (typeof GRADE_OUTCOMES)[number]

export function getGradeOutcome({ grade }: GradedSubmission): GradeOutcome {
  if (!grade.ok || grade.value.closest === null) return 'uncounted'
  return grade.value.solved ? 'solvedIt' : grade.value.closest.parts.includes(true) ? 'partly' : 'not'
}
