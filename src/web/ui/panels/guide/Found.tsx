import { useDeferredValue, useMemo } from 'react'

import { find } from '../../../../model/search/find.ts'
import { langOf } from '../../../../model/search/words.ts'
import { pasted as en } from '../../../i18n/en/pasted.ts'
import { guideSentence } from '../../../i18n/guide-sentence.ts'
import { useGlossary, useGuide, type Glossary } from '../../../i18n/story-texts.ts'
import { useT } from '../../../i18n/use-t.ts'
import { pasted as zh } from '../../../i18n/zh/pasted.ts'
import { useSession } from '../../../session/session-context.tsx'
import type { Guide } from '../../../../model/story/guide.ts'
import { SHELF, sourceOf } from '../../../../model/story/source.ts'
import { TERMS, type TermId } from '../../../../model/story/terms.ts'
import controls from '../../kit/controls.module.css'
import { leaveForInspect } from '../../kit/for-inspect.ts'
import { GUIDE } from '../../kit/guide-texts.ts'
import { Parts } from '../../kit/Parts.tsx'
import styles from './GuideLens.module.css'
import { Lecture } from './Lecture.tsx'
import { RealFiles, StoryRow, useOpen, useProgress } from './StoryRow.tsx'

const MEANINGS = { en, zh }

/** What the search answers. This script brings the search with it, and is loaded when somebody types. */
export function Found({ typed, guide }: { readonly typed: string; readonly guide: Guide }) {
  const t = useT(GUIDE)
  const means = useT(MEANINGS)
  const glossary = useGlossary(t.lang)
  const { seen } = useProgress()
  // The first question makes the index: letters that are typed meanwhile do not wait for their answers.
  const asked = useDeferredValue(typed)
  const searched = useGuide(langOf(asked)) ?? guide
  const { sayings, terms, stories, inspect } = useMemo(() => find(asked, searched), [asked, searched])
  const cards = stories.flatMap((name) => guide.cards.get(name) ?? [])
  const n = sayings.length + terms.length + cards.length + Number(inspect === 'text' && sayings.length === 0)
  const rows = cards.map((card) => {
    const source = sourceOf(card.name)
    const beside = t(source.kind === 'exercise' ? 'yourTurn' : source.kind)
    return card.links === null || card.name === SHELF ? (
      <StoryRow key={card.name} source={source} guide={guide} seen={seen} beside={beside} />
    ) : (
      <Lecture key={card.name} card={card} guide={guide} />
    )
  })
  const isForInspect = inspect === 'text' || n === 0
  return (
    <section className={styles.found}>
      <p role="status">{n > 0 ? t('found', { n }) : t('nothing')}</p>
      {sayings.map((id) => (
        <p key={id} className={styles.means}>
          {means(`says-${id}`)}
        </p>
      ))}
      <ul>
        {glossary !== null && terms.map((id) => <TermRow key={id} id={id} texts={glossary} />)}
        {rows.slice(0, 1)}
        {n > 0 && inspect !== null && (
          <li className={styles.term}>{isForInspect ? <ToInspect text={asked} /> : <RealFiles />}</li>
        )}
        {rows.slice(1)}
      </ul>
      {n === 0 ? <ToInspect text={asked} /> : inspect === null && <RealFiles />}
    </section>
  )
}

/** Hands what was typed to Inspect, which says what to do next. */
function ToInspect({ text }: { readonly text: string }) {
  const t = useT(GUIDE)
  const session = useSession()
  const open = (): void => {
    leaveForInspect(text)
    session.show({ lens: 'inspect' })
  }
  return (
    <p className={styles.files}>
      {t('realText')}{' '}
      <button type="button" className={controls.link} onClick={open}>
        {t('inspectText')}
      </button>
    </p>
  )
}

/** What a word means, and the way to where it is seen. */
function TermRow({ id, texts }: { readonly id: TermId; readonly texts: Glossary }) {
  const t = useT()
  const open = useOpen()
  const place = TERMS[id]
  const { term, means } = texts.terms[id]
  return (
    <li className={styles.term}>
      <p>
        <b>{term}</b> <Parts parts={guideSentence(means, {}, texts.lang)} />
      </p>
      {place !== null && (
        <button type="button" className={controls.button} onClick={() => open(place.source, place.step)}>
          {t('why.seeIt')}
        </button>
      )}
    </li>
  )
}
