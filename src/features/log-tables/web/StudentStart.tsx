import { useState, type SyntheticEvent } from 'react'

import { buildStudentExercise } from '../../../model/raft-logs/exercise.ts'
import { compressTextForUrl } from '../../../model/recording/text-link.ts'
import { useSession } from '../../../web/session/session-context.tsx'
import { readBrowserStorage, writeBrowserStorage } from '../../../web/session/store/browser-storage.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { NameField } from '../../../web/ui/kit/NameField.tsx'
import { exerciseStory } from './log-stories.ts'
import styles from './LogTablePage.module.css'
import { useTexts } from '../../../web/ui/kit/use-t.ts'
import { logTableTexts } from '../i18n/log-table-texts.ts'
import { MAX_STUDENT_NAME_LENGTH } from '../../../story/source.ts'

/** The page that a class's link opens. It asks for the student's name, and opens the assignment for that name. */
export function StudentStart({ classSeed, author }: { readonly classSeed: number; readonly author: string }) {
  const t = useTexts(logTableTexts)
  const session = useSession()
  const [student, setStudent] = useState(() => readBrowserStorage('name') ?? '')
  const start = (event: SyntheticEvent): void => {
    event.preventDefault()
    const variant = { classSeed, student }
    const exercise = buildStudentExercise(variant)
    writeBrowserStorage('name', student)
    session.openStory({ kind: 'story', id: compressTextForUrl(exerciseStory(exercise, author, variant, t)) })
  }
  return (
    <form className={`${styles.page} ${styles.student}`} onSubmit={start}>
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
    </form>
  )
}
