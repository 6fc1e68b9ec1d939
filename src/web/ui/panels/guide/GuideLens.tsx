import { Search } from 'lucide-react'
import { useContext, useId } from 'react'

import { titleOf, useGuide } from '../../../i18n/story-texts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { saidAt } from '../../../session/machines/story-state.ts'
import { useApp, useStory } from '../../../session/session-context.tsx'
import type { Group, Guide } from '../../../../model/story/guide.ts'
import { pageName, SHELF, sourceOf, storyName, type StorySource } from '../../../../model/story/source.ts'
import controls from '../../kit/controls.module.css'
import { GuideFront } from '../../kit/guide-front.ts'
import { GUIDE } from '../../kit/guide-texts.ts'
import { lazyComponent } from '../../kit/lazy-component.tsx'
import { useKept } from '../../kit/use-kept.ts'
import styles from './GuideLens.module.css'
import { NewCluster } from './NewCluster.tsx'
import { Lecture } from './Lecture.tsx'
import { RealFiles, StoryRow, useOpen, useProgress } from './StoryRow.tsx'

const Found = lazyComponent(async () => (await import('./Found.tsx')).Found)
const HundredRuns = lazyComponent(async () => (await import('./HundredRuns.tsx')).HundredRuns)

/** So many questions of a group stand there before it is unfolded. */
const FIRST = 3
const FIRST_LESSONS = 5
/** So many characters of a pasted log stand in the field. */
const SHOWN = 2000

/** Every question that the guide answers, by what it is about; found by the words that people use for it. */
export function GuideLens() {
  const t = useT(GUIDE)
  const guide = useGuide(t.lang)
  const [typed, setTyped] = useKept('guide search', '')
  const isOneOfMany = useStory(({ context }) => saidAt(context.story, context)?.shown.what === 'runs')
  const front = useContext(GuideFront)
  if (isOneOfMany) return <HundredRuns />
  if (front !== null) return front
  return (
    <section className={styles.guide} aria-label={t('ask')} data-searching={typed.trim() !== '' || undefined}>
      <header className={styles.head}>
        <h2>{t('ask')}</h2>
        <NewCluster />
      </header>
      <label className={styles.search}>
        <Search size={16} aria-hidden="true" />
        <input
          type="search"
          placeholder={t('search')}
          aria-label={t('search')}
          value={typed.slice(0, SHOWN).replaceAll(/\r?\n/g, ' ')}
          onChange={(event) => setTyped(event.target.value)}
          onPaste={(event) => {
            // The field would join the lines of a log or a table into one.
            const text = event.clipboardData.getData('text').trim()
            if (!text.includes('\n')) return
            event.preventDefault()
            setTyped(text)
          }}
        />
      </label>
      {typed.trim() === '' && <RealFiles />}
      {guide !== null &&
        (typed.trim() === '' ? <Catalogue guide={guide} /> : <Found typed={typed} guide={guide} />)}
    </section>
  )
}

function Catalogue({ guide }: { readonly guide: Guide }) {
  const { seen } = useProgress()
  return (
    <>
      <StartRow guide={guide} />
      {guide.groups.map((group, place) => (
        <Stories key={place} group={group} place={place} guide={guide} seen={seen} />
      ))}
    </>
  )
}

/** Where a newcomer begins, and whoever was here before goes on. */
function StartRow({ guide }: { readonly guide: Guide }) {
  const t = useT(GUIDE)
  const open = useOpen()
  const { last: kept, seen } = useProgress()
  const last = kept !== null && guide.cards.has(pageName(kept.source)) ? kept : null
  // One thing is asked of a newcomer at a time.
  const isLed = useApp(({ view }) => view.opening !== null)
  const lessons = guide.groups[0]?.links ?? []
  const fresh = lessons.find(({ name }) => !seen.includes(storyName(sourceOf(name)))) ?? lessons[0]
  if (fresh === undefined) return null
  const source: StorySource = last?.source ?? sourceOf(fresh.name)
  const minutes = lessons.find(({ name }) => name === pageName(source))?.beside
  const isNew = last === null && seen.length === 0
  return (
    <section className={styles.start}>
      <h3>{titleOf(source, guide)}</h3>
      <p>{t(isNew ? 'startNote' : last === null ? 'nextNote' : 'goOnNote')}</p>
      <button
        type="button"
        className={`${controls.button} ${isLed ? '' : controls.solid}`}
        onClick={() => open(source, last?.step ?? 0)}
      >
        <b>{t(isNew ? 'start' : 'goOn')}</b>
        {minutes}
      </button>
    </section>
  )
}

function Stories({
  group: { title, links },
  place,
  guide,
  seen,
}: {
  readonly group: Group
  readonly place: number
  readonly guide: Guide
  readonly seen: readonly string[]
}) {
  const t = useT(GUIDE)
  const id = useId()
  const [whole, setWhole] = useKept(`guide ${place}`, false)
  const first = place === 0 ? FIRST_LESSONS : FIRST
  const rest = links.length - first
  return (
    <section className={styles.group} aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <ul>
        {(whole || rest <= 1 ? links : links.slice(0, first)).map(({ name, beside }) => {
          const card = guide.cards.get(name)
          return card?.links != null && name !== SHELF ? (
            <Lecture key={name} card={card} guide={guide} />
          ) : (
            <StoryRow key={name} source={sourceOf(name)} beside={beside} guide={guide} seen={seen} />
          )
        })}
      </ul>
      {rest > 1 && (
        <button
          type="button"
          className={styles.more}
          aria-expanded={whole}
          aria-describedby={id}
          onClick={() => setWhole(!whole)}
        >
          {whole ? t('fewer') : t('more', { n: rest })}
        </button>
      )}
    </section>
  )
}
