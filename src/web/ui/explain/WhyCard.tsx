import { useEffect, useMemo, useEffectEvent, useRef } from 'react'

import { seeItHappen } from '../../../model/events/telling.ts'
import { useT } from '../../i18n/use-t.ts'
import { playbackOf } from '../../session/machines/modes.ts'
import { useApp, useMode, useSession } from '../../session/session-context.tsx'
import { RULE_WORDS, sourceText } from '../../i18n/explain/rules.ts'
import { sayCard } from '../../i18n/explain/say.ts'
import type { WhyQuestion } from '../../../model/protocol/view/why.ts'
import { bugsAgainst, missingFor, RULES, type Card } from '../../../model/claims/card.ts'
import type { Claim, ClaimOf, Count } from '../../../model/claims/claim.ts'
import { REFUSAL_TEXTS } from '../../../model/events/member-refusal.ts'
import type { Pos } from '../../../model/position.ts'
import controls from '../kit/controls.module.css'
import { Explained } from '../kit/Explained.tsx'
import { Parts } from '../kit/Parts.tsx'
import { QuorumBar } from '../kit/QuorumBar.tsx'
import { termLine, termStyle } from '../kit/term-paint.ts'
import { useHold } from '../kit/use-hold.ts'
import { useWorkerQuery } from '../kit/use-worker-query.ts'
import { useWhy, type WhyTarget } from '../kit/why-context.tsx'
import { DecidingCode } from './DecidingCode.tsx'
import styles from './WhyCard.module.css'

/**
 * The card that answers *why?*: null while nothing is asked. On a high screen `Narration` unfolds it in its own
 * place; on a low one (kit `LOW`) or a phone the shell puts it over the lens body. Escape closes it.
 */
export function WhyCard() {
  const t = useT()
  const { target, close } = useWhy()
  const session = useSession()
  // A frame in somebody's page stays with the run that it was made for.
  const isWholePage = useApp(({ view }) => view.embed === null)
  const scene = isWholePage && target?.kind === 'event' ? seeItHappen(target.event) : null
  // The same question about another run or step needs another answer, so both are part of the query.
  const query = useMemo(() => {
    const { run, moment } = session.store.getState()
    return target && { ...queryOf(target), epoch: run.epoch, askedAt: moment?.pos }
  }, [session, target])
  const { data, isFresh } = useWorkerQuery(query, ({ question, pos }) => session.askLens(question, pos))
  const { card: why, code } = isFresh && data?.ok === true ? data.value.view : { card: null, code: null }
  const card = useRef<HTMLElement>(null)
  useEscape(close, target !== null)
  useClosedByPlay(close)
  useHold(target !== null)
  useEffect(() => card.current?.focus({ preventScroll: true }), [why])
  if (why === null) return null
  const { title, text } = sayCard(why, t.lang)
  return (
    <article
      className={styles.card}
      ref={card}
      tabIndex={-1}
      aria-labelledby="why-title"
      onKeyDown={(event) => {
        // Inside the card Escape means the card, whatever is selected elsewhere.
        if (event.key !== 'Escape') return
        event.preventDefault()
        event.stopPropagation()
        close()
      }}
    >
      <header className={styles.head}>
        <h2 id="why-title" className={styles.title}>
          <Parts parts={title} />
        </h2>
        <button type="button" className={controls.quiet} onClick={close}>
          {t('why.close')} <kbd className={controls.key}>{t('why.escape')}</kbd>
        </button>
      </header>
      <div className={styles.body}>
        {why.of.kind === 'vote' && [null, 'stale-log'].includes(why.of.reason) && <Compared vote={why.of} />}
        {why.counts.map((count, i) => (
          <Counted key={i} count={count} />
        ))}
        <div className={styles.words}>
          <p className={styles.text}>
            <Explained parts={text} />
          </p>
          <Sources why={why} />
          {scene !== null && (
            <button
              type="button"
              className={`${controls.link} ${styles.see}`}
              onClick={() => {
                close()
                session.openStory({ kind: 'scene', id: scene })
              }}
            >
              {t('why.seeIt')}
            </button>
          )}
          {isWholePage && (
            <button
              type="button"
              className={`${controls.link} ${styles.see}`}
              onClick={() => {
                close()
                session.compare()
              }}
            >
              {t('why.playAgain')}
            </button>
          )}
        </div>
        {code !== null && <DecidingCode key={JSON.stringify(code)} code={code} />}
      </div>
    </article>
  )
}

/** Who presses play has read enough; what is open would hold the playhead. */
function useClosedByPlay(close: () => void): void {
  const plays = useMode(playbackOf) === 'playing'
  const before = useRef(plays)
  const closed = useEffectEvent(close)
  useEffect(() => {
    if (plays && !before.current) closed()
    before.current = plays
  }, [plays])
}

function Sources({ why }: { readonly why: Card }) {
  const t = useT()
  const { rule, departs } = RULE_WORDS[why.rule][t.lang]
  const answer = answerOf(why.of)
  const config = useApp(({ run }) => run.recording?.config ?? null)
  const off = config === null ? [] : missingFor(why.rule, config)
  const bugs = config === null ? [] : bugsAgainst(why.rule, config)
  return (
    <dl className={styles.sources}>
      {answer !== null && (
        <>
          <dt>{t('why.answer')}</dt>
          <dd>
            <code>{answer}</code>
          </dd>
        </>
      )}
      <dt>{t('why.rule')}</dt>
      <dd className={styles.rule}>
        {rule}
        {off.length > 0 && (
          <strong className={styles.off}>
            {t('why.offHere')} {off.map((one) => t(`rules.${one}`)).join(t.lang === 'zh' ? '；' : '; ')}
          </strong>
        )}
        {bugs.length > 0 && (
          <strong className={styles.off}>
            {t('why.bugsHere')} {bugs.map((issue) => `#${issue}`).join(', ')}
          </strong>
        )}
      </dd>
      <dt>{t('why.source')}</dt>
      <dd>
        {sourceText(why.rule, t.lang)}; <code>{RULES[why.rule].code}</code>
      </dd>
      {departs !== undefined && (
        <>
          <dt>{t('why.departs')}</dt>
          <dd>{departs}</dd>
        </>
      )}
    </dl>
  )
}

/** etcd's own words to who asked, or its last ones. */
function answerOf(of: Claim): string | null {
  if (of.kind === 'member-refused') return REFUSAL_TEXTS[of.reason]
  return of.kind === 'stopped' ? of.text : null
}

/** Two last entries, compared row by row; the row that decided is inverted. */
function Compared({ vote }: { readonly vote: ClaimOf<'vote'> }) {
  const t = useT()
  const left = { name: vote.member, point: vote.own }
  const right = { name: vote.candidate, point: vote.theirs }
  const byTerm = left.point.term !== right.point.term
  const rows = [
    { name: t('why.term'), a: left.point.term, b: right.point.term, hue: true, decides: byTerm },
    { name: t('why.index'), a: left.point.index, b: right.point.index, hue: false, decides: !byTerm },
  ]
  return (
    <table className={styles.compared}>
      <thead>
        <tr>
          <th scope="row">{t('why.lastEntry')}</th>
          <th scope="col">{left.name}</th>
          <td />
          <th scope="col">{right.name}</th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, a, b, hue, decides }, i) => (
          <tr key={name} data-decides={decides || undefined} data-off={(byTerm && i === 1) || undefined}>
            <th scope="row">{name}</th>
            <td style={hue && !decides ? { color: termLine(a) } : undefined}>{a}</td>
            <td>{a === b ? '=' : a > b ? '>' : '<'}</td>
            <td style={hue && !decides ? { color: termLine(b) } : undefined}>{b}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

function Counted({ count }: { readonly count: Count }) {
  const t = useT()
  const acked = count.pips.filter((pip) => pip.state === 'acked').length
  const stored = count.pips.filter((pip) => pip.state === 'stored').length
  return (
    <div className={styles.counted} style={termStyle(count.term)}>
      <QuorumBar
        pips={count.pips}
        quorum={count.quorum}
        term={count.term}
        label={t('lens.votersHold', { acked, stored, quorum: count.quorum })}
      />
    </div>
  )
}

function useEscape(close: () => void, open: boolean): void {
  const pressed = useEffectEvent((event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.defaultPrevented) return
    event.preventDefault()
    close()
  })
  useEffect(() => {
    if (!open) return
    addEventListener('keydown', pressed)
    return () => removeEventListener('keydown', pressed)
  }, [open])
}

/**
 * An event is explained at its own position, anything else at the playhead. `playhead` only makes the same question at another time a new
 * query.
 */
function queryOf(target: WhyTarget): { question: WhyQuestion; pos?: Pos } {
  switch (target.kind) {
    case 'event': {
      const { id, at, seq } = target.event
      return { question: { about: 'why', event: id }, pos: { at, seq } }
    }
    case 'entry':
      return { question: { about: 'why', index: target.index, term: target.term } }
    case 'progress':
      return { question: { about: 'why', member: target.member, peer: target.peer } }
  }
}
