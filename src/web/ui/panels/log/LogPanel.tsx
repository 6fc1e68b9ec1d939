import { useCallback, useMemo, useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession, useWorldWithoutTimers } from '../../../session/session-context.tsx'
import type { World } from '../../../../model/protocol/view/world.ts'
import type { TraceEventOf } from '../../../../model/events/trace.ts'
import { isMemberDimmed } from '../../../renderer/highlights.ts'
import controls from '../../kit/controls.module.css'
import { useElementSize } from '../../kit/use-size.ts'
import { useCaptionHighlights } from '../../kit/use-highlights.ts'
import { maxLogCellChars, findKeysWithMultipleValues } from './cell-text.ts'
import { CommitIndexLine, ReplicaCountColumn, LogIndexColumn } from './LogRuler.tsx'
import { LogFooter } from './LogFooter.tsx'
import { MemberLogColumn, LogColumnHeader } from './LogColumn.tsx'
import styles from './LogPanel.module.css'
import {
  memberEntryAt,
  rowToLogIndex,
  computeLogTableLayout,
  type LogTableEntryLookup,
  type LogTableLayout,
} from './log-layout.ts'
import { FollowerProgressRow } from './FollowerProgressRow.tsx'
import { useLogKeyboard } from './use-log-keyboard.ts'
import { LOG_ROW_HEIGHT, useLogScroll } from './use-log-scroll.ts'

/** The "Log" panel: a table with one column per member and one row per log index. Fills its container and scrolls. */
export function LogPanel() {
  const t = useT()
  const world = useWorldWithoutTimers()
  const entries = useApp((state) => state.run.entries)
  return (
    <section className={styles.panel} aria-label={t('panel.log')}>
      {world === null ? (
        <p className={styles.empty}>{t('panel.loading')}</p>
      ) : world.members.every((member) => member.last.index === 0) ? (
        <EmptyLog />
      ) : (
        <LogTable world={world} entries={entries} />
      )}
    </section>
  )
}

function EmptyLog() {
  const t = useT()
  const session = useSession()
  return (
    <div className={styles.empty}>
      <p>{t('panel.empty')}</p>
      <button type="button" className={controls.button} onClick={() => session.play()}>
        {t('panel.emptyAction')}
      </button>
    </div>
  )
}

function LogTable({ world, entries }: { readonly world: World; readonly entries: LogTableEntryLookup }) {
  const t = useT()
  const [opened, setOpened] = useState(false)
  const truncations = useApp(recentTruncations)
  const truncatedFrom = Math.min(...truncations.map(({ from }) => from))
  const layout = useLogLayout(world, entries, opened, truncatedFrom)
  const { ref, visible, follows, onScroll, scrollToNewest } = useLogScroll(layout)
  const onKeyDown = useLogKeyboard(ref, world, layout)
  const { ref: column, size } = useElementSize<HTMLDivElement>()
  const maxChars = maxLogCellChars(size.width, String(world.cluster.term).length)
  const visibleIndexes = Array.from({ length: visible.to - visible.from }, (_, i) =>
    rowToLogIndex(layout, visible.from + i),
  )
  // Passed as a string, so that an equal list does not re-render the memoized columns.
  const rewritten = JSON.stringify(
    findKeysWithMultipleValues(
      world.members.flatMap((one) =>
        visibleIndexes.flatMap((index) => memberEntryAt(one, index, entries) ?? []),
      ),
    ),
  )
  const highlights = useCaptionHighlights()
  const leader = displayedLeader(world)
  const columns = String(world.members.length)
  const fold = useCallback(() => setOpened((is) => !is), [])
  return (
    <>
      <div
        className={styles.scroller}
        ref={ref}
        onScroll={onScroll}
        onKeyDown={onKeyDown}
        tabIndex={0}
        role="group"
        aria-label={t('panel.log')}
      >
        <div className={styles.table} style={tableStyle(columns, layout.lastIndex)}>
          <div className={styles.headCorner} />
          {world.members.map((member) => (
            <LogColumnHeader
              key={member.name}
              member={member}
              isDimmed={isMemberDimmed(highlights, member.name)}
            />
          ))}
          <div className={styles.headHeld} title={t('panel.heldByHint', { quorum: world.cluster.quorum })}>
            {t('panel.heldBy')}
          </div>
          <div className={styles.body} style={{ height: layout.rows * LOG_ROW_HEIGHT + FLAG_PADDING }}>
            <LogIndexColumn layout={layout} visible={visible} opened={opened} onFold={fold} />
            {world.members.map((member, i) => (
              <MemberLogColumn
                key={member.name}
                ref={i === 0 ? column : null}
                maxChars={maxChars}
                rewritten={rewritten}
                member={member}
                entries={entries}
                layout={layout}
                from={visible.from}
                to={visible.to}
                truncations={truncationsOf(truncations, member.name)}
                onFold={fold}
                highlights={highlights}
              />
            ))}
            <ReplicaCountColumn world={world} layout={layout} visible={visible} />
            <CommitIndexLine members={world.members} layout={layout} />
          </div>
          {leader !== null && <FollowerProgressRow leader={leader} members={world.members} />}
        </div>
      </div>
      {!follows && (
        <button type="button" className={`${controls.button} ${styles.newest}`} onClick={scrollToNewest}>
          {t('panel.newest')} ↓
        </button>
      )}
      <LogFooter world={world} entries={entries} />
    </>
  )
}

/** Returns a log layout with a stable identity, so that columns of unchanged members do not re-render. */
function useLogLayout(
  world: World,
  entries: LogTableEntryLookup,
  opened: boolean,
  truncatedFrom: number,
): LogTableLayout {
  const { collapsed, collapsible, firstIndex, lastIndex, rows } = computeLogTableLayout(
    world,
    entries,
    opened,
    truncatedFrom,
  )
  return useMemo(
    () => ({ collapsed, collapsible, firstIndex, lastIndex, rows }),
    [collapsed, collapsible, firstIndex, lastIndex, rows],
  )
}

type Truncation = TraceEventOf<'truncated'>

function truncationsOf(truncations: readonly Truncation[], member: string): readonly Truncation[] {
  const own = truncations.filter((event) => event.member === member)
  return own.length === 0 ? NONE : own
}

const NONE: readonly Truncation[] = []

function tableStyle(columns: string, lastIndex: number): Record<string, string> {
  return { '--columns': columns, '--digits': String(String(lastIndex).length) }
}

/**
 * Returns the leader whose follower progress is shown: the live leader with the highest term, even if it is
 * partitioned.
 */
function displayedLeader(world: World): World['members'][number] | null {
  return world.members
    .filter((member) => member.role === 'leader' && member.progress !== null && member.status !== 'down')
    .reduce<World['members'][number] | null>(
      (top, one) => (top === null || one.term > top.term ? one : top),
      null,
    )
}

/** Extra height in pixels, because the commit flag may sit on the bottom edge of the last row. */
const FLAG_PADDING = 10

const TRUNCATION_VISIBLE_MICROS = 400_000

/** Returns the log truncations that are recent enough to still be animated. */
function recentTruncations(state: Parameters<Parameters<typeof useApp>[0]>[0]): readonly Truncation[] {
  const { moment } = state
  if (moment === null) return []
  return moment.events
    .slice(-30)
    .filter((event) => event.kind === 'truncated')
    .filter((event) => moment.pos.at - event.at < TRUNCATION_VISIBLE_MICROS)
}
