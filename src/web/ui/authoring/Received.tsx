import { useEffect, useRef, useState } from 'react'
import { create } from 'zustand'

import { proseParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import { comparePos, endOf, START, type Pos } from '../../../model/position.ts'
import type { Recording } from '../../../model/recording/recording.ts'
import type { StoryContext } from '../../session/machines/story-state.ts'
import { useApp, useSession, useStory } from '../../session/session-context.tsx'
import { NOTHING_SHARED, writeHash } from '../../session/store/share-state.ts'
import { remember, remembered } from '../../session/store/stored.ts'
import { MOST_NAME } from '../../../model/story/attempts.ts'
import type { Way } from '../../../model/story/own-task.ts'
import type { Prose } from '../../../model/story/page.ts'
import { authorsFigures, figuresOf } from '../../../model/story/task-figures.ts'
import controls from '../kit/controls.module.css'
import { Parts } from '../kit/Parts.tsx'
import { useWorkerQuery } from '../kit/use-worker-query.ts'
import { addressOf, CopyLink, hasKeys, Ink, Strip, type StripPlace } from './Frame.tsx'
import { OWN, secondsOf } from './own-texts.ts'
import { TwoWays } from './TwoWays.tsx'
import styles from './Task.module.css'

/** The reader's own run of the task `text`, put by while the author's is shown. */
const useAside = create<{
  readonly text: string
  readonly recording: Recording | null
  readonly at: Pos
  readonly ends: Pos | null
}>(() => ({ text: '', recording: null, at: START, ends: null }))

/** The reader's run, and once it has ended how it went. */
function useMine() {
  const session = useSession()
  const { text, story, solved, lifted } = useStory((now) => now.context)
  const shown = useApp(({ run }) => run.recording)
  const aside = useAside()
  const isAway = aside.text === text && aside.recording !== null
  const recording = isAway ? aside.recording : shown
  // The author's way may have been the last that was judged.
  const kept = aside.text === text ? aside.ends : null
  const now = lifted ?? solved
  const until = isAway || (now !== null && kept !== null && comparePos(kept, now) > 0) ? kept : now
  const begins = story?.task?.begins ?? START
  const given = story?.runs[0]?.recording.inputs.length ?? 0
  const result = useWorkerQuery(
    until === null || recording === null ? null : { about: 'way', text, recording, given, begins, until },
    session.askGuide,
  ).data?.result
  const way: Way | null = result?.ok === true ? result.value : null
  return { isAway, recording, until, way }
}

/** Returns the name of the student who submitted the attempt on screen, if any. */
function useAuthor(): string | null {
  return useApp(({ route }) => (route.page === 'story' ? (route.author?.slice(0, MOST_NAME) ?? null) : null))
}

/** What the sender has written. */
function Words({
  prose,
  context,
}: {
  readonly prose: Prose | null | undefined
  readonly context: StoryContext
}) {
  const { story, facts } = context
  return (
    <Parts parts={proseParts(prose ?? [], { ...story?.stops[0]?.facts, ...facts }, story?.lang ?? 'en')} />
  )
}

/** First only the sender's words, and what there is to work with. */
export function Brief() {
  const t = useT(OWN)
  const context = useStory((now) => now.context)
  const { story } = context
  return (
    <section className={styles.brief}>
      <small>{t('sent')}</small>
      <h2>{story?.title}</h2>
      <p>
        <Words prose={story?.stops[0]?.note} context={context} />
      </p>
      <dl>
        {story?.task?.alert != null && (
          <div>
            <dt>{t('rings')}</dt>
            <dd>
              <code>{story.task.alert}</code>
            </dd>
          </div>
        )}
        <div>
          <dt>{t('goal')}</dt>
          <dd>{story?.task?.goals.map(({ text, zh }) => (t.lang === 'zh' ? zh : text)).join(' · ')}</dd>
        </div>
        <div>
          <dt>{t('youHave')}</dt>
          <dd>{t(story?.task?.covered === true ? 'terminal' : 'everything')}</dd>
        </div>
      </dl>
    </section>
  )
}

export function BriefStrip({ onBegin }: { readonly onBegin: () => void }) {
  const t = useT(OWN)
  const now = useStory((state) => state)
  const { context } = now
  return (
    <Strip
      strong={<Words prose={context.story?.stops[0]?.say} context={context} />}
      said={t('thenSolved')}
      note={t('waits')}
    >
      <Ink leads hint={t('clockStarts')} onClick={now.hasTag('tried') ? onBegin : null}>
        {t('begin')}
      </Ink>
    </Strip>
  )
}

/** The task while it is worked on; at its end the reader's figures beside the author's. */
export function ReceivedPanel() {
  const author = useAuthor()
  const t = useT(OWN)
  const session = useSession()
  const context = useStory((now) => now.context)
  const { text, story, resumes } = context
  const { isAway, recording, until, way } = useMine()
  const result = useWorkerQuery({ about: 'solution', text, seed: story?.seed ?? 1 }, session.askGuide).data
    ?.result
  const authors = result?.ok === true ? result.value : null
  const watch = async (run: Recording): Promise<void> => {
    useAside.setState({ text, recording, at: endOf(Math.floor(session.playhead())), ends: until })
    await session.load(run, story?.task?.begins ?? null)
    session.play(1)
  }
  const his = authors?.way ?? null
  const figures = authorsFigures(text) ?? (his && figuresOf(his))
  const solutions = [
    ...(way === null
      ? []
      : [{ name: resumes ? (author ?? t('thisRun')) : t('mine'), figures: figuresOf(way), way }]),
    ...(figures === null || (way === null && !isAway) ? [] : [{ name: t('author'), figures, way: his }]),
  ]
  return (
    <section className={styles.panel} aria-label={story?.title}>
      <header>
        <h2>{story?.title}</h2>
      </header>
      {solutions.length > 0 ? (
        <TwoWays solutions={solutions} />
      ) : (
        <p>
          <Words prose={story?.stops[0]?.note} context={context} />
        </p>
      )}
      {way !== null &&
        story?.task?.solved.map((prose, place) => (
          <p key={place}>
            <Words prose={prose} context={context} />
          </p>
        ))}
      {authors !== null && !isAway && (
        <p>
          <button type="button" className={controls.button} onClick={() => void watch(authors.recording)}>
            {t('showWay')}
          </button>
        </p>
      )}
    </section>
  )
}

/** While the reader works, what stands under any exercise stays. */
export function ReceivedStrip({ children, around }: StripPlace) {
  const t = useT(OWN)
  const session = useSession()
  const { source, lifted } = useStory((now) => now.context)
  const { isAway, recording, until, way } = useMine()
  const isOver = way !== null && (way.solved !== null || lifted !== null)
  const [name, setName] = useState(() => remembered('name') ?? '')
  const [isCopied, setCopied] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  const send = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (!isOver) return
    session.show({ lens: 'guide' })
    session.select(null)
    if (hasKeys()) field.current?.focus()
  }, [session, isOver])
  useEffect(() => () => useAside.setState({ text: '', recording: null }), [])
  const back = async (): Promise<void> => {
    session.pause()
    session.setSpeed('director')
    await session.load(recording, until ?? useAside.getState().at)
    useAside.setState({ recording: null })
  }
  if (isAway)
    return around(
      <Strip strong={t('watching')} note="">
        <Ink onClick={() => void back()}>{t('backToMine')}</Ink>
      </Strip>,
    )
  if (!isOver) return children
  const hash = writeHash({
    ...NOTHING_SHARED,
    story: source?.id ?? null,
    recording,
    at: way.solved ?? until,
    play: false,
  })
  const again = (): void => {
    useAside.setState({ ends: null })
    setCopied(false)
    session.story.send({ type: 'AGAIN' })
  }
  return around(
    <Strip
      strong={t(way.solved === null ? 'notSolved' : 'solved')}
      said={
        way.solved === null ? t('lifted') : t('solvedBy', { n: way.actions.length, s: secondsOf(way.took) })
      }
      note={isCopied ? t('sendHow') : ''}
      links={
        <>
          <input
            ref={field}
            className={styles.field}
            aria-label={t('yourName')}
            placeholder={t('yourName')}
            autoComplete="name"
            maxLength={MOST_NAME}
            value={name}
            onChange={({ target }) => setName(target.value)}
            onKeyDown={({ key, nativeEvent }) => {
              if (key === 'Enter' && !nativeEvent.isComposing) send.current?.click()
            }}
          />
          <button type="button" className={controls.link} onClick={again}>
            {t('again')}
          </button>
        </>
      }
    >
      <CopyLink
        ref={send}
        link={addressOf(
          name.trim() === '' ? hash : hash.replace('&', `&by=${encodeURIComponent(name.trim())}&`),
        )}
        label={t('sendBack')}
        hint={t('sendHint')}
        onCopied={() => {
          setCopied(true)
          remember('name', name)
        }}
      />
    </Strip>,
  )
}
