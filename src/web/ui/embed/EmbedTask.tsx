/** An exercise that looks like any other figure: its task is the caption, and its buttons are in the control bar. */
import { CircleCheck } from 'lucide-react'

import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { summarizeCluster } from '../../../model/frames/cluster-status.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import {
  useActionsLocked,
  useApp,
  useSession,
  useStorySelector,
  useWorldWithoutTimers,
} from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { RichText } from '../shared/RichText.tsx'
import { useExerciseButtons } from '../story/use-exercise-buttons.ts'
import { focusControlBar } from './EmbedBar.tsx'
import bar from './EmbedBar.module.css'
import styles from './EmbedCaption.module.css'

/** Shows the task with its latest hint, its progress or its note, and on success a check mark and the solved text. */
export function EmbedTaskCaption() {
  const t = useT('guide')
  const now = useStorySelector((state) => state)
  const { source, story, hints: opened, captionValues, setupDiffers } = now.context
  const [step] = story?.steps ?? []
  const progress = useProgress()
  if (story?.task == null || step === undefined) return null
  const { hints, solved } = story.task
  const format = (prose: StoryProse | null | undefined) =>
    proseToTextParts(prose ?? [], { ...step.values, ...captionValues }, story.lang)
  const note = format(hints[opened - 1] ?? step.note)
  return (
    <section
      className={styles.area}
      aria-label={t('exercise')}
      data-embed-caption=""
      data-exercise={now.value}
    >
      {/* These keep the picture's size when a hint appears or goes. */}
      {[step.note, ...hints].map((prose, i) => (
        <div
          key={i}
          className={styles.sizer}
          data-headline={partsToPlainText(format(step.headline))}
          data-note={partsToPlainText(format(prose))}
        />
      ))}
      <div aria-live="polite">
        {source?.kind === 'story' && window.top === window && <small>{t('unverifiedAuthor')}</small>}
        {now.matches('solved') ? (
          <p key="solved" className={`${styles.caption} ${styles.solved}`} data-narration="">
            <b>
              <CircleCheck size={22} aria-hidden /> {t('solvedCaption')}
            </b>{' '}
            <RichText parts={format(solved[0])} />
          </p>
        ) : (
          <>
            <p className={`${styles.caption} ${styles.task}`} data-narration="">
              <RichText parts={format(step.headline)} />
            </p>
            <p className={`${styles.caption} ${styles.note}`}>
              {setupDiffers ? (
                t('otherwise')
              ) : opened === 0 && progress !== null ? (
                progress
              ) : (
                <RichText parts={note} />
              )}
            </p>
          </>
        )}
      </div>
    </section>
  )
}

/** The task's part of the control bar: the story's own buttons, and then *Start over*, *Hint* and *Show me*. */
export function EmbedTaskControls() {
  const t = useT()
  const { embed, story: actor } = useSession()
  const { story, hints: opened } = useStorySelector(({ context }) => context)
  const isSolved = useStorySelector((now) => now.matches('solved'))
  const buttons = useExerciseButtons()
  const hasActed = useHasActed()
  const isLocked = useActionsLocked()
  if (story?.task == null || isLocked) return null
  const { hints, solution } = story.task
  const quiet = `${controls.quiet} ${bar.action}`
  return (
    <>
      <div className={bar.buttons}>
        {buttons.map(({ label, press }, i) => (
          <button key={i} type="button" className={controls.button} onClick={press}>
            {label}
          </button>
        ))}
      </div>
      {hasActed && (
        <button
          type="button"
          className={quiet}
          onClick={() => {
            focusControlBar()
            void embed.startOver()
          }}
        >
          {t('embed.startOver')}
        </button>
      )}
      {hints.length > 0 && (
        <button
          type="button"
          className={quiet}
          aria-disabled={isSolved || opened === hints.length}
          onClick={() => actor.send({ type: 'HINT' })}
        >
          {t('guide.hint')}
        </button>
      )}
      {solution !== undefined && (
        <button type="button" className={quiet} onClick={() => void embed.playSolution()}>
          {t('embed.showMe')}
        </button>
      )}
    </>
  )
}

function useHasActed(): boolean {
  const given = useStorySelector(({ context }) => context.story?.runs[0]?.recording.inputs.length)
  return useApp(({ run }) => run.recording?.inputs.length !== given)
}

/** Says what the cluster is waiting for since the reader acted, so that a right move does not look stuck. */
function useProgress(): string | null {
  const t = useT('embed')
  const world = useWorldWithoutTimers()
  if (!useHasActed() || world === null) return null
  const { status } = summarizeCluster(world)
  if (status !== 'healthy' && status !== 'split') return t(status)
  const newcomer = world.members.find((member) => member.status === 'running' && member.applied === 0)
  return newcomer === undefined ? null : t('catchingUp', { name: newcomer.name })
}
