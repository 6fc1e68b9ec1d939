import { refuse } from '../../../base/result.ts'
import type { Session } from '../../session/session.ts'
import { gradeLine, type AttemptedRun, type Graded } from '../../../model/story/attempts.ts'
import { loadPage } from '../../../model/story/load-guide.ts'
import type { StorySource } from '../../../model/story/source.ts'
import { keptDraft } from './kept-draft.ts'

/** The links that a teacher has pasted, and their grades as far as they have come. */
interface ClassGrades {
  readonly pasted: string
  /** null: they are still being pasted. */
  readonly lines: readonly string[] | null
  readonly graded: readonly Graded[]
  /** Whose run is in the picture. */
  readonly shown: Graded | null
}

export const useClassGrades = keptDraft<ClassGrades>(
  'links',
  {
    pasted: '',
    lines: null,
    graded: [],
    shown: null,
  },
  ['pasted'],
)

/** One after the other, so that rows fill as they are judged. Ends when other links are pasted. */
export async function gradeAll(session: Session): Promise<void> {
  const { getState, setState } = useClassGrades
  const lines = getState()
    .pasted.split('\n')
    .filter((line) => line.trim() !== '')
  setState({ lines, graded: [], shown: null })
  for (const line of lines) {
    const one = await gradeLine(line, (source, run) => gradeOf(session, source, run))
    if (getState().lines !== lines) return
    setState(({ graded }) => ({ graded: [...graded, one] }))
  }
}

async function gradeOf(
  session: Session,
  source: StorySource,
  run: AttemptedRun | null,
): Promise<Graded['grade']> {
  const page = await loadPage(source, session.store.getState().view.lang)
  if (!page.ok) return page
  const answer = await session.askGuide({ about: 'attempt', text: page.value.text, run })
  return answer?.result ?? refuse('this run could not be played')
}

export const OUTCOMES = ['solvedIt', 'partly', 'not', 'uncounted'] as const
export type Outcome = (typeof OUTCOMES)[number]

export function outcomeOf({ grade }: Graded): Outcome {
  if (!grade.ok || grade.value.closest === null) return 'uncounted'
  return grade.value.solved ? 'solvedIt' : grade.value.closest.parts.includes(true) ? 'partly' : 'not'
}
