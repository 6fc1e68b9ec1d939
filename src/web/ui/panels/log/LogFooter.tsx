import { asCaptionData } from '../../../i18n/text-part.ts'
import { formatEntryLabel } from '../../../i18n/format.ts'
import { useT } from '../../../i18n/use-t.ts'
import { useApp } from '../../../session/session-context.tsx'
import type { World } from '../../../../model/protocol/view/world.ts'
import { entryIndexTermKey } from '../../../session/store/entry-store.ts'
import type { EntryReplicationStatus } from '../../../../model/claims/claim.ts'
import { tallyVotersWithEntry } from '../../../../model/explain/voter-tallies.ts'
import { getEntryReplicationStatus } from '../../../../model/explain/entry-status.ts'
import { RichText } from '../../kit/RichText.tsx'
import { QuorumBar } from '../../kit/QuorumBar.tsx'
import { termColorStyle } from '../../kit/term-colors.ts'
import { useWhyCard } from '../../kit/why-context.tsx'
import controls from '../../kit/controls.module.css'
import styles from './LogPanel.module.css'
import type { LogTableEntryLookup } from './log-layout.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

/** Footer of the log table: the selected entry's status and the voters that have it, or else the legend. */
export function LogFooter({
  world,
  entries,
}: {
  readonly world: World
  readonly entries: LogTableEntryLookup
}) {
  const selected = useApp(({ view }) => (view.selection?.kind === 'entry' ? view.selection : null))
  const state = selected === null ? null : getEntryReplicationStatus(world, selected.index, selected.term)
  return selected === null || state === null ? (
    <Legend term={world.cluster.term} />
  ) : (
    <SelectedEntry member={selected.member} state={state} world={world} entries={entries} />
  )
}

function SelectedEntry({
  member,
  state,
  world,
  entries,
}: {
  readonly member: string
  readonly state: EntryReplicationStatus
  readonly world: World
  readonly entries: LogTableEntryLookup
}) {
  const t = useT()
  const why = useWhyCard()
  const entry = entries.get(entryIndexTermKey(state.index, state.term), member)
  const bars = tallyVotersWithEntry(state, world)
  return (
    <div className={styles.foot}>
      <div className={styles.footText}>
        <p className={styles.footHead}>
          <code style={termColorStyle(state.term)}>
            {state.index} · <span className={styles.footTerm}>t{state.term}</span>{' '}
            {entry === undefined ? '' : formatEntryLabel(entry, t.lang)}
          </code>
        </p>
        <p>
          <RichText parts={getLanguagePack(t.lang).facts.entry(asCaptionData(state))} />{' '}
          <button
            type="button"
            className={controls.link}
            onClick={() => why.open({ kind: 'entry', index: state.index, term: state.term })}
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
            label={t('panel.votersHold', {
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
    <div className={styles.legend} style={termColorStyle(term)}>
      {(['buffered', 'durable', 'committed', 'applied'] as const).map((state) => (
        <span key={state} className={styles.legendItem}>
          <span className={styles.legendCell} data-state={state}>
            {state === 'applied' && (
              <svg viewBox="0 0 10 10" width="9" height="9" aria-hidden="true">
                <path d="M1 6l2.4 2.6L8.4 2.6" fill="none" stroke="currentColor" strokeWidth="1.8" />
              </svg>
            )}
          </span>
          {t(`panel.${state}`)}
        </span>
      ))}
      <span className={styles.legendNote}>{t('panel.hueIsTerm')}</span>
    </div>
  )
}
