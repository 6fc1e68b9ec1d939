import { carry, entryLabel } from '../../../i18n/part.ts'
import { entry as entryWords } from '../../../i18n/captions/entry.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { World } from '../../../../model/protocol/view/world.ts'
import { entryKey } from '../../../session/store/entry-texts.ts'
import type { EntryStands } from '../../../../model/claims/claim.ts'
import { holders } from '../../../../model/explain/counts.ts'
import { entryStands } from '../../../../model/explain/entry-stands.ts'
import { Parts } from '../../kit/Parts.tsx'
import { QuorumBar } from '../../kit/QuorumBar.tsx'
import { termStyle } from '../../kit/term-paint.ts'
import { useWhy } from '../../kit/why-context.tsx'
import controls from '../../kit/controls.module.css'
import styles from './LogLens.module.css'
import type { Entries } from './log-shape.ts'

/** The selected entry in a sentence and its voters as pips; without one, what the cells' looks mean. */
export function LogFoot({ world, entries }: { readonly world: World; readonly entries: Entries }) {
  const chosen = useApp(({ view }) => (view.selection?.kind === 'entry' ? view.selection : null))
  const state = chosen === null ? null : entryStands(world, chosen.index, chosen.term)
  return chosen === null || state === null ? (
    <Legend term={world.cluster.term} />
  ) : (
    <Chosen member={chosen.member} state={state} world={world} entries={entries} />
  )
}

function Chosen({
  member,
  state,
  world,
  entries,
}: {
  readonly member: string
  readonly state: EntryStands
  readonly world: World
  readonly entries: Entries
}) {
  const t = useT()
  const why = useWhy()
  const entry = entries.get(entryKey(state.index, state.term), member)
  const bars = holders(state, world)
  return (
    <div className={styles.foot}>
      <div className={styles.footText}>
        <p className={styles.footHead}>
          <code style={termStyle(state.term)}>
            {state.index} · <span className={styles.footTerm}>t{state.term}</span>{' '}
            {entry === undefined ? '' : entryLabel(entry, t.lang)}
          </code>
        </p>
        <p>
          <Parts parts={entryWords[t.lang](carry(state))} />{' '}
          <button
            type="button"
            className={controls.link}
            onClick={() => why.ask({ kind: 'entry', index: state.index, term: state.term })}
          >
            {t('why.why')}
          </button>
        </p>
      </div>
      <span className={styles.footBars}>
        {bars.map(({ pips, quorum }, i) => (
          <QuorumBar
            key={i}
            pips={pips}
            quorum={quorum}
            term={state.term}
            label={t('lens.votersHold', {
              acked: pips.filter((pip) => pip.state === 'acked').length,
              stored: pips.filter((pip) => pip.state === 'stored').length,
              quorum,
            })}
          />
        ))}
      </span>
    </div>
  )
}

function Legend({ term }: { readonly term: number }) {
  const t = useT()
  return (
    <div className={styles.legend} style={termStyle(term)}>
      {(['buffered', 'durable', 'committed', 'applied'] as const).map((state) => (
        <span key={state} className={styles.legendItem}>
          <span className={styles.legendCell} data-state={state}>
            {state === 'applied' && (
              <svg viewBox="0 0 10 10" width="9" height="9" aria-hidden="true">
                <path d="M1 6l2.4 2.6L8.4 2.6" fill="none" stroke="currentColor" strokeWidth="1.8" />
              </svg>
            )}
          </span>
          {t(`lens.${state}`)}
        </span>
      ))}
      <span className={styles.legendNote}>{t('lens.hueIsTerm')}</span>
    </div>
  )
}
