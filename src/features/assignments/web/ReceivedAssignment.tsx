import { useEffect, useMemo, useRef, useState } from 'react'
import { create } from 'zustand'

import { formatSeconds } from '../../../base/text.ts'
import { proseToTextParts } from '../../../i18n/prose-parts.ts'
import { useT } from '../../../web/ui/kit/use-t.ts'
import { comparePos, posAtEndOfInstant, START_POS, type Pos } from '../../../model/position.ts'
import { regenerateStudentVariant } from '../../../model/raft-logs/exercise.ts'
import { computeLinkFingerprint } from '../../../model/recording/link-fingerprint.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import { type StoryContext, isAttemptingTask } from '../../../web/session/story/story-state.ts'
import { useApp, useSession, useStorySelector } from '../../../web/session/session-context.tsx'
import { formatUrlHash, replayToUrlFields } from '../../../web/session/url/format-url.ts'
import type { AssignmentSolutionSummary } from '../model/solution-summary.ts'
import { parseAuthorName } from '../../../story/story-ref.ts'
import { listGoalItems } from '../../../story/exercise.ts'
import type { StoryProse } from '../../../story/page/page.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { RichText } from '../../../web/ui/shared/RichText.tsx'
import { useIsTermsExercise } from '../../../web/ui/shared/use-side-view.ts'
import { useWorkerQuery } from '../../../web/ui/shared/use-worker-query.ts'
import { StudentNameField } from '../../../web/ui/shared/NameField.tsx'
import {
  CopyLinkButton,
  hasKeyboard,
  PrimaryButton,
  EditorStatusStrip,
  type AuthoringStripProps,
} from './EditorFrame.tsx'
import { goToNextStory, useGuideForNavigation } from '../../../web/ui/story/story-navigation.ts'
import { SolutionComparison } from './SolutionComparison.tsx'
import styles from './Authoring.module.css'
import { getLanguagePack } from '../../../i18n/translator.ts'
import { urlWithHash, useCopyLink } from '../../../web/ui/shared/links.ts'
import { EMPTY_URL_HASH_PARAMS } from '../../../web/session/url/url-keys.ts'

/** The user's own attempt at the assignment `text`, stashed while the author's solution is shown. */
const useStashedAttempt = create<{
  readonly text: string
  readonly recording: Recording | null
  readonly at: Pos
  readonly ends: Pos | null
}>(() => ({ text: '', recording: null, at: START_POS, ends: null }))

/** Returns the user's attempt and, once it has ended, its summary. */
function useUserAttempt() {
  const session = useSession()
  const { text, story, solved } = useStorySelector((now) => now.context)
  const shown = useApp(({ run }) => run.recording)
  const stash = useStashedAttempt()
  const isViewingSolution = stash.text === text && stash.recording !== null
  const recording = isViewingSolution ? stash.recording : shown
  // The latest goal check may have been of the author's solution.
  const kept = stash.text === text ? stash.ends : null
  const until =
    isViewingSolution || (solved !== null && kept !== null && comparePos(kept, solved) > 0) ? kept : solved
  const begins = story?.task?.begins ?? START_POS
  const given = story?.runs[0]?.recording.inputs.length ?? 0
  const result = useWorkerQuery(
    until === null || recording === null
      ? null
      : { kind: 'summarize-attempt', text, recording, given, begins, until },
    session.query,
  ).data
  const summary: AssignmentSolutionSummary | null = result?.ok === true ? result.value : null
  return { isViewingSolution, recording, until, summary }
}

/** Renders prose from the assignment's author, with its placeholders filled. */
function AuthorProse({
  prose,
  context,
}: {
  readonly prose: StoryProse | null | undefined
  readonly context: StoryContext
}) {
  const { story, captionValues } = context
  return (
    <RichText
      parts={proseToTextParts(
        prose ?? [],
        { ...story?.steps[0]?.values, ...captionValues },
        story?.lang ?? 'en',
      )}
    />
  )
}

/** Introduction to a received assignment: the author's text, the goal and the available tools. */
export function AssignmentBrief() {
  const t = useT('authoring')
  const context = useStorySelector((now) => now.context)
  const { story } = context
  const name = parseAuthorName(context.text)
  return (
    <section className={styles.brief}>
      <small>{name === null ? t('sent') : t('sentBy', { name })}</small>
      <h2>{story?.title}</h2>
      <p>
        <AuthorProse prose={story?.steps[0]?.note} context={context} />
      </p>
      <dl>
        <div>
          <dt>{t('goal')}</dt>
          <dd>
            {listGoalItems(story?.task?.goals ?? [], getLanguagePack(t.lang).formatGoal)
              .map(({ text }) => text)
              .join(' · ')}
          </dd>
        </div>
        <div>
          <dt>{t('youHave')}</dt>
          <dd>{t('everything')}</dd>
        </div>
      </dl>
    </section>
  )
}

export function AssignmentBriefStrip({ onBegin }: { readonly onBegin: () => void }) {
  const t = useT('authoring')
  const now = useStorySelector((state) => state)
  const { context } = now
  const staysPaused = useIsTermsExercise()
  return (
    <EditorStatusStrip
      headline={<AuthorProse prose={context.story?.steps[0]?.headline} context={context} />}
      note={t('waits')}
    >
      <PrimaryButton
        autoFocus
        hint={staysPaused ? '' : t('clockStarts')}
        onClick={isAttemptingTask(now) ? onBegin : null}
      >
        {t('begin')}
      </PrimaryButton>
    </EditorStatusStrip>
  )
}

/** Shows a received assignment's text while the user works on it, and afterward their results next to the author's. */
export function ReceivedAssignmentPanel() {
  const author = useStudentName().trim()
  const t = useT('authoring')
  const session = useSession()
  const context = useStorySelector((now) => now.context)
  const { text, story, resumes } = context
  const { isViewingSolution, recording, until, summary } = useUserAttempt()
  const result = useWorkerQuery({ kind: 'play-solution', text, seed: story?.seed ?? 1 }, session.query).data
  const authorSolution = result?.ok === true ? result.value : null
  const watch = async (run: Recording): Promise<void> => {
    useStashedAttempt.setState({
      text,
      recording,
      at: posAtEndOfInstant(session.playhead()),
      ends: until,
    })
    const loaded = session.load(run, story?.task?.begins ?? null)
    session.play(1)
    await loaded
  }
  const solutions = [
    ...(summary === null ? [] : [{ name: resumes ? author || t('thisRun') : t('mine'), summary }]),
    ...(authorSolution === null || (summary === null && !isViewingSolution)
      ? []
      : [{ name: t('author'), summary: authorSolution.summary }]),
  ]
  return (
    <section className={styles.panel} aria-label={story?.title}>
      <header>
        <h2>{story?.title}</h2>
      </header>
      {solutions.length > 0 ? (
        <SolutionComparison solutions={solutions} />
      ) : (
        <p>
          <AuthorProse prose={story?.steps[0]?.note} context={context} />
        </p>
      )}
      {summary !== null &&
        story?.task?.solved.map((prose, index) => (
          <p key={index}>
            <AuthorProse prose={prose} context={context} />
          </p>
        ))}
      {authorSolution !== null && !isViewingSolution && (
        <p>
          <button
            type="button"
            className={controls.button}
            onClick={() => void watch(authorSolution.recording)}
          >
            {t('showSolution')}
          </button>
        </p>
      )}
      {until === null && !isViewingSolution && <UnsolvedSubmission recording={recording} />}
    </section>
  )
}

/** Returns the name on the attempt: as typed, or else the one that the student's table of logs was generated for. */
function useStudentName(): string {
  const { student, text } = useStorySelector(({ context }) => context)
  const owner = useMemo(() => regenerateStudentVariant(text)?.student, [text])
  return student ?? owner ?? ''
}

/** Lets a student hand in an attempt that has not reached the goal. */
function UnsolvedSubmission({ recording }: { readonly recording: Recording | null }) {
  const t = useT('authoring')
  const guide = useT('guide')
  const session = useSession()
  const source = useStorySelector(({ context }) => context.source)
  const name = useStudentName()
  const [isCopied, copy] = useCopyLink()
  const formatLink = (): string => {
    const { moment } = session.store.getState()
    return urlWithHash(
      formatUrlHash({
        ...EMPTY_URL_HASH_PARAMS,
        ...replayToUrlFields(source, moment && computeLinkFingerprint(moment.world)),
        author: name.trim(),
        recording,
        at: moment?.pos ?? null,
        play: false,
      }),
    )
  }
  return (
    <p className={styles.links}>
      <StudentNameField className={styles.field} value={name} />
      <button
        type="button"
        className={controls.link}
        disabled={name.trim() === ''}
        title={name.trim() === '' ? guide('nameFirst') : undefined}
        onClick={() => void copy(formatLink())}
      >
        <span aria-live="polite">{t(isCopied ? 'copied' : 'sendUnsolved')}</span>
      </button>
    </p>
  )
}

/**
 * Strip for a received assignment: the normal exercise strip while the user works, and the submission controls once it
 * has ended.
 */
export function ReceivedAssignmentStrip({ children, withNotices }: AuthoringStripProps) {
  const t = useT('authoring')
  const guide = useT('guide')
  const session = useSession()
  const { source } = useStorySelector((now) => now.context)
  const { isViewingSolution, recording, until, summary } = useUserAttempt()
  const isOver = summary !== null && summary.solved !== null
  const name = useStudentName()
  const [isCopied, setCopied] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  const send = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (!isOver) return
    session.setView({ panel: 'task' })
    session.select(null)
    if (hasKeyboard()) field.current?.focus()
  }, [session, isOver])
  const showsTerms = useIsTermsExercise()
  useEffect(() => {
    if (showsTerms) session.setView({ panel: 'task' })
  }, [session, showsTerms])
  useEffect(() => () => useStashedAttempt.setState({ text: '', recording: null }), [])
  const back = async (): Promise<void> => {
    session.pause()
    session.chooseSpeed('auto')
    await session.load(recording, until ?? useStashedAttempt.getState().at)
    useStashedAttempt.setState({ recording: null })
  }
  if (isViewingSolution)
    return withNotices(
      <EditorStatusStrip headline={t('watching')} note="">
        <PrimaryButton onClick={() => void back()}>{t('backToMine')}</PrimaryButton>
      </EditorStatusStrip>,
    )
  if (!isOver) return children
  const hash = formatUrlHash({
    ...EMPTY_URL_HASH_PARAMS,
    ...replayToUrlFields(
      source,
      summary.solvedFingerprint && { ...summary.solvedFingerprint, wasSolved: true },
    ),
    author: name.trim(),
    recording,
    at: summary.solved,
    play: false,
  })
  const again = (): void => {
    useStashedAttempt.setState({ ends: null })
    setCopied(false)
    session.sendToStory({ type: 'AGAIN' })
  }
  return withNotices(
    <EditorStatusStrip
      headline={t('solved')}
      detail={t('solvedBy', { n: summary.actions.length, s: formatSeconds(summary.took) })}
      note={isCopied ? t('sendHow') : ''}
      links={
        <>
          <StudentNameField
            ref={field}
            className={styles.field}
            value={name}
            onKeyDown={({ key }) => {
              if (key === 'Enter') send.current?.click()
            }}
          />
          <button type="button" className={controls.link} onClick={again}>
            {t('again')}
          </button>
          {source?.list !== undefined && <NextInPlaylist />}
        </>
      }
    >
      <CopyLinkButton
        ref={send}
        link={name.trim() === '' ? null : urlWithHash(hash)}
        label={t('sendBack')}
        hint={name.trim() === '' ? guide('nameFirst') : t('sendHint')}
        onCopied={() => setCopied(true)}
      />
    </EditorStatusStrip>,
  )
}

function NextInPlaylist() {
  const t = useT('guide')
  const session = useSession()
  const guide = useGuideForNavigation()
  return (
    <button type="button" className={controls.link} onClick={() => goToNextStory(session, guide)}>
      {t('next')}
    </button>
  )
}
