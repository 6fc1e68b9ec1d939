/** An exercise that looks like any other figure: its task is the caption, and its buttons are in the control bar. */
import { CircleCheck } from 'lucide-react'

import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { partsToPlainText } from '../../../i18n/text-part.ts'
import { hasElectionTimers, summarizeCluster } from '../../../model/frames/cluster-status.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import {
  useShortNames,
  useApp,
  useSession,
  useStorySelector,
  useWorldWithoutTimers,
  useCapabilities,
} from '../../session/session-context.tsx'
import { useLiveMode } from '../kit/use-live-mode.ts'
import controls from '../kit/controls.module.css'
import { useT } from '../kit/use-t.ts'
import { RichText } from '../shared/RichText.tsx'
import { selectDeadEnd } from '../../session/story/story-state.ts'
import { DeadEndAlert } from '../story/DeadEndAlert.tsx'
import { useExerciseButtons } from '../story/use-exercise-buttons.ts'
import { focusControlBar } from './EmbedBar.tsx'
import bar from './EmbedBar.module.css'
import styles from './EmbedCaption.module.css'

/** Shows the task with its latest hint or its note, then what the reader has caused, and on success the solved text. */
export function EmbedTaskCaption() {
  const t = useT('guide')
  const live = useLiveMode()
  const now = useStorySelector((state) => state)
  const { source, story, hints: opened, captionValues, setupDiffers } = now.context
  const [step] = story?.steps ?? []
  const progress = useProgress()
  if (story?.task == null || step === undefined) return null
  const { hints, solved, deadEnds } = story.task
  const deadEnd = selectDeadEnd(now)
  const format = (prose: StoryProse | null | undefined) =>
    proseToTextParts(prose ?? [], { ...step.values, ...captionValues }, story.lang)
  const note = format(hints[opened - 1] ?? step.note)
  return (
    <section
      className={styles.area}
      aria-label={t('exercise')}
      data-embed-caption=""
      data-exercise={now.phase}
    >
      {/* These keep the picture's size when a hint appears or goes. */}
      {[step.note, ...hints, ...deadEnds].map((prose, i) => (
        <div
          key={i}
          className={styles.sizer}
          data-headline={partsToPlainText(format(step.headline))}
          data-note={partsToPlainText(format(prose))}
        />
      ))}
      <div aria-live={live}>
        {source?.kind === 'story' && window.top === window && <small>{t('unverifiedAuthor')}</small>}
        {now.phase === 'solved' ? (
          <p key="solved" className={`${styles.caption} ${styles.solved}`} data-narration="">
            <b>
              <CircleCheck size={22} aria-hidden /> {t('solvedCaption')}
            </b>{' '}
            <RichText parts={format(solved[0])} />
          </p>
        ) : (
          <>
            <p className={`${styles.caption} ${styles.task}`} data-narration="">
              {progress?.text ?? <RichText parts={format(step.headline)} />}
            </p>
            {deadEnd !== null && (
              <DeadEndAlert className={`${styles.caption} ${styles.note}`}>
                <RichText parts={format(deadEnd)} />
              </DeadEndAlert>
            )}
            <p className={`${styles.caption} ${styles.note}`}>
              {setupDiffers ? (
                t('otherwise')
              ) : opened > 0 || progress === null ? (
                <RichText parts={note} />
              ) : (
                progress.needsReader && (
                  <span className={styles.reminder}>
                    <RichText parts={format(step.headline)} />
                  </span>
                )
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
  const session = useSession()
  const { embed } = session
  const { story, hints: opened } = useStorySelector(({ context }) => context)
  const isSolved = useStorySelector((now) => now.phase === 'solved')
  const buttons = useExerciseButtons()
  const hasActed = useHasActed()
  const { canAct } = useCapabilities()
  if (story?.task == null || !canAct) return null
  const { hints, solution } = story.task
  const quiet = `${controls.quiet} ${bar.action}`
  return (
    <>
      <div className={bar.buttons}>
        {buttons.map(({ label, press }, i) => (
          <button
            key={i}
            type="button"
            className={controls.button}
            aria-disabled={isSolved}
            onClick={isSolved ? undefined : press}
          >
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
          onClick={() => session.sendToStory({ type: 'HINT' })}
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

/** Says what is happening since the reader acted, and whether it is their turn again. Returns null before that. */
function useProgress(): { readonly text: string; readonly needsReader: boolean } | null {
  const t = useShortNames(useT('embed'))
  const world = useWorldWithoutTimers()
  const last = useApp(({ run }) => run.recording?.inputs.at(-1)?.input)
  if (!useHasActed() || world === null) return null
  const { status, leader, sets } = summarizeCluster(world)
  const running = world.members.filter((member) => member.status === 'running')
  const restarted = world.members.find(({ name }) => last?.kind === 'restart' && name === last.member)
  const candidate = running.find(({ ballots }) => ballots !== null)
  const newcomer = running.find(({ applied }) => applied === 0)
  if (restarted?.disk.segments.length === 0) return { text: t('lostData', restarted), needsReader: true }
  if (status === 'no-quorum') return { text: t(status), needsReader: true }
  if (leader === null && candidate === undefined && !hasElectionTimers(world))
    return { text: t('noTimers'), needsReader: true }
  if (leader === null)
    return { text: candidate ? t('electing', candidate) : t('no-leader'), needsReader: false }
  if (newcomer !== undefined) return { text: t('catchingUp', newcomer), needsReader: false }
  const [{ up, names }] = sets
  return { text: t('leads', { name: leader, up: up.length, of: names.length }), needsReader: true }
}
