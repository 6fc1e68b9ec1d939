import { useEffect, useEffectEvent, useState, type ReactNode } from 'react'

import { plain } from '../../i18n/part.ts'
import { proseParts } from '../../i18n/prose-parts.ts'
import { useT } from '../../i18n/use-t.ts'
import { armedTool } from '../../session/machines/modes.ts'
import { useApp, useMode, useSession, useStillWorld, useStory } from '../../session/session-context.tsx'
import { speaking, type StoryState } from '../../session/machines/story-machine.ts'
import { mannerOf, nextOf, saidAt } from '../../session/machines/story-state.ts'
import { linksOf, type Guide } from '../../../model/story/guide.ts'
import { pageName } from '../../../model/story/source.ts'
import controls from '../kit/controls.module.css'
import { GUIDE } from '../kit/guide-texts.ts'
import { lazyComponent } from '../kit/lazy-component.tsx'
import { ArmedSentence } from '../stage/ArmedSentence.tsx'
import { ToolButtons } from '../stage/StageTools.tsx'
import { SaidFigure } from '../story/Figure.tsx'
import { goBack, goOn, isOver } from '../story/go-on.ts'
import { isCounted } from '../story/is-counted.ts'
import { placesOf } from '../story/places.ts'
import { Said } from '../story/Said.tsx'
import { useOtherStories } from '../story/use-other-stories.ts'
import { boardOf } from './board-of.ts'
import { Board } from './Board.tsx'
import { Caption } from './Caption.tsx'
import { Places } from './Places.tsx'
import { ROOM } from './hall-texts.ts'
import styles from './LectureHall.module.css'
import { useSentences } from './use-sentences.ts'

const QrCode = lazyComponent(async () => (await import('./QrCode.tsx')).QrCode)

/** The screen that the sizes in the style sheet are meant for; on another one all of them grow or shrink alike. */
const MEANT = { width: 1366, height: 768 }

/**
 * The page for a whole room: the picture as large as it goes, one sentence under it, and nothing to press. A remote control, the
 * arrow keys or a click anywhere go on. `children`: the picture.
 */
export function LectureHall({
  width,
  height,
  onLeave,
  children,
}: {
  readonly width: number
  readonly height: number
  readonly onLeave: () => void
  readonly children: ReactNode
}) {
  const t = useT(ROOM)
  const words = useT(GUIDE)
  const session = useSession()
  const guide = useOtherStories()
  const now = useStory((state) => state)
  const sentences = useSentences(t.lang)
  const [isHidden, hide] = useState(false)
  const [blank, setBlank] = useState<'blank' | 'end' | 'qr' | null>(null)
  /** The lecturer has the tools at hand, and a click on the picture is meant for them. */
  const [breaks, setBreaks] = useState(false)
  const armed = useMode(armedTool)
  const isAway = now.matches('away')
  // What he has broken takes its course.
  useEffect(() => {
    if (breaks && isAway) session.play()
  }, [session, breaks, isAway])
  const putAway = (): void => {
    session.arm(null)
    session.select(null)
    setBreaks(false)
  }
  const [isListed, list] = useState(false)
  const places = placesOf(now.context, guide).filter(({ name }) => name !== null)
  const speaks = speaking(now)
  // A calm picture has neither logs nor counts beside it.
  const isCalm = useApp(({ view }) => view.shown.stand !== undefined)
  const { story } = now.context
  const said = saidAt(story, now.context)
  const board =
    isCalm || story === null || said === null || mannerOf(now.context) !== 'story'
      ? null
      : boardOf(story, said)
  const next = (): void => {
    if (breaks) putAway()
    if (now.matches('away')) session.story.send({ type: 'NEXT' })
    else if (!speaks) sentences.next()
    else if (isOver(now, guide)) setBlank('end')
    else goOn(session, now, guide)
  }
  const back = (): void => {
    if (!speaks) sentences.back()
    else goBack(session, now, guide)
  }
  useHallKeys((key) => {
    if (blank !== null) return () => setBlank(null)
    switch (key) {
      case 'b':
      case '.':
        return () => setBlank('blank')
      case 'h':
        return () => hide(!isHidden)
      case 'j':
        return places.length === 0 ? null : () => list(true)
      case 'PageDown':
        return next
      case 'PageUp':
        return back
      case 'ArrowLeft':
        return speaks ? back : null
      case 'q':
        return () => setBlank('qr')
      case 'x':
        return breaks ? putAway : () => setBreaks(true)
      case 'Escape':
        return armed !== null ? () => session.arm(null) : breaks ? putAway : onLeave
      case 'l':
        return onLeave
      default:
        return null
    }
  })
  const scale = Math.min(width / MEANT.width, height / MEANT.height)
  const size = { zoom: scale, width: width / scale, height: height / scale }
  return (
    <div className={styles.room} style={size} data-room="" data-hidden={isHidden || undefined}>
      <div className={styles.shown}>
        <main className={styles.stage} aria-label={t('room')}>
          <div className={styles.picture}>{children}</div>
          {speaks && !breaks && (
            <button
              type="button"
              className={styles.next}
              aria-label={t('next')}
              aria-keyshortcuts="ArrowRight"
              onClick={next}
            />
          )}
        </main>
        {board !== null && said !== null && <Board now={now} plan={board} shown={said.shown} />}
      </div>
      {breaks && <Tools onDone={putAway} />}
      {!isHidden && !breaks && speaks && board === null && !isCalm && isCounted(now) && (
        <div className={styles.row}>
          <SaidFigure context={now.context} />
        </div>
      )}
      {!isHidden && (
        <section className={styles.words} aria-label={t('room')} data-story={speaks ? now.value : undefined}>
          <Question
            now={now}
            onList={places.length > 1 ? () => list(true) : null}
            onBreak={() => setBreaks(true)}
            onCode={() => setBlank('qr')}
          />
          {now.context.source?.kind === 'story' && <p className={styles.task}>{words('stranger')}</p>}
          {!speaks && <Task now={now} />}
          {speaks ? <Said now={now} /> : <Caption told={sentences.told} />}
          <LeadsOn now={now} guide={guide} />
          {now.matches('away') && <p className={styles.task}>{t('away')}</p>}
        </section>
      )}
      <Progress now={now} />
      {isListed && <Places places={places} onClose={() => list(false)} />}
      {blank !== null && (
        <button type="button" className={styles.blank} onClick={() => setBlank(null)}>
          {blank === 'qr' ? (
            <QrCode link={session.link().replace(/&present=1/, '')} />
          ) : (
            <span className={blank === 'end' ? styles.end : controls.unseen}>{t(blank)}</span>
          )}
        </button>
      )}
    </div>
  )
}

/** What a scene is about, where it opens, and how to hear the answer. */
function Question({
  now,
  onList,
  onBreak,
  onCode,
}: {
  readonly now: StoryState
  /** Shows all scenes; null where there is no other. */
  readonly onList: (() => void) | null
  readonly onBreak: () => void
  readonly onCode: () => void
}) {
  const t = useT(ROOM)
  const { story, step, answer } = now.context
  if (story === null || step > 0 || answer !== null || !speaking(now)) return null
  return (
    <p className={`${styles.task} ${styles.question}`}>
      <b>{story.title}</b>
      <span>
        {onList !== null && (
          <>
            <button type="button" aria-keyshortcuts="j" onClick={onList}>
              {t('allScenes')}
            </button>
            {' · '}
          </>
        )}
        <button type="button" aria-keyshortcuts="x" onClick={onBreak}>
          {t('breakIt')}
        </button>
        {' · '}
        <button type="button" aria-keyshortcuts="q" onClick={onCode}>
          {t('code')}
        </button>
      </span>
    </p>
  )
}

/** Crash, cut and heal, large enough for the last row. */
function Tools({ onDone }: { readonly onDone: () => void }) {
  const t = useT(ROOM)
  const page = useT()
  const world = useStillWorld()
  const selection = useApp(({ view }) => view.selection)
  const armed = useMode(armedTool)
  return (
    <div className={styles.tools} role="toolbar" aria-label={page('stage.tools')}>
      {armed !== null ? (
        <ArmedSentence />
      ) : (
        world !== null && <ToolButtons world={world} selection={selection} armed={null} />
      )}
      {armed === null && (
        <button type="button" className={styles.away} onClick={onDone}>
          {t('putAway')}
        </button>
      )}
    </div>
  )
}

/** Under the last sentence of a story in a lecture: what leads on to the next one. */
function LeadsOn({ now, guide }: { readonly now: StoryState; readonly guide: Guide | null }) {
  const { source } = now.context
  if (source === null || guide === null || !now.matches('here') || nextOf(now.context) !== null) return null
  const below = linksOf(guide, source.list).find(({ name }) => name === pageName(source))?.below
  return below == null ? null : <p className={styles.leadsOn}>{plain(proseParts(below, {}, guide.lang))}</p>
}

/** What an exercise asks for, over what happens meanwhile. */
function Task({
  now: {
    context: { story },
  },
}: {
  readonly now: StoryState
}) {
  const [stop] = story?.stops ?? []
  if (story?.task == null || stop === undefined) return null
  return (
    <p className={styles.task}>
      <b>{story.title}</b> {plain(proseParts(stop.say, stop.facts, story.lang))}
    </p>
  )
}

/** How far the story is: the lower edge of the screen. */
function Progress({ now }: { readonly now: StoryState }) {
  const t = useT(ROOM)
  const { story, step } = now.context
  const of = story?.stops.length ?? 0
  if (of < 2) return null
  return (
    <ol className={styles.progress} aria-label={t('progress', { n: step + 1, of })}>
      {story?.stops.map(({ line }, place) => (
        <li key={line} data-place={place < step ? 'before' : place === step ? 'here' : undefined} />
      ))}
    </ol>
  )
}

/** Before every other key of the page. `meaning`: what a key does here; null for whatever it does elsewhere. */
function useHallKeys(meaning: (key: string) => (() => void) | null): void {
  const pressed = useEffectEvent((event: KeyboardEvent): void => {
    const { target } = event
    const isTyped = target instanceof Element && target.closest('input, textarea, select, dialog') !== null
    // A word's card takes the keys, above all the one that closes it.
    if (isTyped || document.querySelector(':popover-open') !== null) return
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const act = meaning(event.key)
    if (act === null) return
    event.preventDefault()
    event.stopPropagation()
    act()
  })
  useEffect(() => {
    addEventListener('keydown', pressed, { capture: true })
    return () => removeEventListener('keydown', pressed, { capture: true })
  }, [])
}
