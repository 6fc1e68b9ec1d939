import { useState } from 'react'

import type { Route } from '../../../web/session/pages/route.ts'
import { LogTablePage } from './LogTablePage.tsx'
import { ContentPage } from '../../../web/layouts/ContentPage.tsx'
import { buildStudentExercise } from '../../../model/raft-logs/exercise.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import controls from '../../../web/ui/kit/controls.module.css'
import { NameField } from '../../../web/ui/shared/NameField.tsx'
import { exerciseStory } from './log-stories.ts'
import styles from './LogTablePage.module.css'
import { useTexts } from '../../../web/ui/kit/use-t.ts'
import { MAX_STUDENT_NAME_LENGTH } from '../../../story/story-ref.ts'
import { Form } from '../../../web/ui/kit/Form.tsx'

/** The page "Start from these logs", or the start of a class's exercise on it. */
export function LogTableScreen({ route }: { readonly route: Route<'logs'> }) {
  return (
    <ContentPage width="full">
      {route.classSeed === null ? (
        <LogTablePage route={route} />
      ) : (
        <StudentStart
          classSeed={route.classSeed}
          version={route.variantVersion}
          author={route.author ?? ''}
        />
      )}
    </ContentPage>
  )
}

/** The page that a class's link opens. It asks for the student's name, and opens the assignment for that name. */
function StudentStart({
  classSeed,
  version,
  author,
}: {
  readonly classSeed: number
  readonly version: number
  readonly author: string
}) {
  const t = useTexts('logTable')
  const session = useSession()
  const [student, setStudent] = useState('')
  const start = (): void => {
    const variant = { version, classSeed, student }
    const exercise = buildStudentExercise(variant)
    session.openStory({ kind: 'story', id: compressTextForUrl(exerciseStory(exercise, author, variant, t)) })
  }
  return (
    <Form className={`${styles.page} ${styles.student}`} onSubmit={start}>
      <h2>{t.exerciseTitle}</h2>
      <p>{t.classIntro}</p>
      <NameField
        className={styles.nameField}
        maxLength={MAX_STUDENT_NAME_LENGTH}
        value={student}
        onChange={({ target }) => setStudent(target.value)}
      />
      <button
        type="submit"
        className={`${controls.button} ${controls.solid}`}
        disabled={student.trim() === ''}
      >
        {t.start}
      </button>
    </Form>
  )
}
