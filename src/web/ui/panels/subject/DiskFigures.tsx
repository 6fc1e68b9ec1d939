import { useT } from '../../../i18n/use-t.ts'
import type { DiskFilesView } from '../../../../model/protocol/view/disk.ts'
import type { MemberView } from '../../../../model/protocol/view/world.ts'
import { useApp } from '../../../session/session-context.tsx'
import { entryIndexTermKey } from '../../../session/store/entry-store.ts'
import { termAtIndex } from '../../../../model/explain/term-at-index.ts'
import { shortEntryLabel } from './LogFigures.tsx'
import { isVoterOrLearner, FigureHeading, usePanelQueryData, type FigureProps } from './figure-parts.tsx'
import styles from './StoryFigure.module.css'

function useDisk(member: string, segments: number): DiskFilesView | undefined {
  return usePanelQueryData({
    about: 'disk',
    member,
    segments,
    windowBytes: 1024,
    foldBytes: 1,
    scrolled: [],
    selected: null,
  })?.disk
}

/** Shows a member's newest WAL segments and its snapshot, and explains the numbers in their file names. */
export function WalFilesFigure({ member }: FigureProps) {
  const t = useT('storyFigure')
  const disk = useDisk(member.name, 2)
  const snapshot = disk?.files.findLast(({ why }) => why.kind === 'snapshot')
  const older = disk?.olderSegments ?? 0
  return (
    <>
      <FigureHeading aside={older > 0 ? t('earlier', { n: older }) : ''}>{t('diskOf', member)}</FigureHeading>
      {disk?.files.length === 0 && <p className={styles.note}>{t('emptyDisk')}</p>}
      <ul className={styles.files}>
        {disk?.strips.map(({ path, seq, index }, i) => {
          const next = disk.strips[i + 1]?.index
          const to = next === undefined ? member.durable : next - 1
          return (
            <li key={path} data-new={next === undefined || undefined}>
              <FileName path={path} />
              <span>{t('entries', { from: Math.max(1, index), to })}</span>
              {next === undefined && (
                <small>
                  {t('fileNumber')} <b>{seq}</b> · {t('firstEntry')} <b>{index}</b>
                  {index > 9 && ` (${t('hex', { hex: index.toString(16), n: index })})`}
                </small>
              )}
            </li>
          )
        })}
        {snapshot?.why.kind === 'snapshot' && (
          <li>
            <FileName path={snapshot.path} />
            <span>{t('snapshotAt', snapshot.why.at)}</span>
          </li>
        )}
      </ul>
    </>
  )
}

/** Renders a file name with its leading zeros dimmed. */
function FileName({ path }: { readonly path: string }) {
  const cut = path.lastIndexOf('/') + 1
  const [, zeros, first, more, second, ending] = /^(0*)(\w+)(-0*)(\w+)(\.\w+)$/.exec(path.slice(cut)) ?? []
  return (
    <>
      <code>
        {zeros}
        <b>{first}</b>
        {more}
        <b>{second}</b>
        {ending ?? path.slice(cut)}
      </code>
      <i>{path.slice(0, cut)}</i>
    </>
  )
}

/** Shows, for each member, the latest writes that would survive a power loss and those that would be lost. */
export function DurabilityFigure({ world }: FigureProps) {
  const t = useT('storyFigure')
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <td />
          <th scope="col">{t('onDisk')}</th>
          <th scope="col">{t('inMemory')}</th>
        </tr>
      </thead>
      <tbody>
        {world.members.filter(isVoterOrLearner).map((member) => (
          <DurabilityRow key={member.name} member={member} />
        ))}
      </tbody>
    </table>
  )
}

/** Number of recent entries to scan for writes, and number of writes to show per column. */
const SCANNED_ENTRIES = 24
const MAX_WRITES_SHOWN = 2

function DurabilityRow({ member }: { readonly member: MemberView }) {
  const t = useT('storyFigure')
  const entries = useApp(({ run }) => run.entries)
  const isTorn = useDisk(member.name, 1)?.strips.at(-1)?.broken != null
  const writes = Array.from(
    { length: SCANNED_ENTRIES },
    (_, i) => member.last.index - SCANNED_ENTRIES + 1 + i,
  )
    .flatMap((index) => entries.get(entryIndexTermKey(index, termAtIndex(member, index)), member.name) ?? [])
    .filter(({ asked }) => asked !== undefined)
  const writeChips = (isOnDisk: boolean) =>
    writes
      .filter(({ index }) => index <= member.durable === isOnDisk)
      .slice(-MAX_WRITES_SHOWN)
      .map((entry) => (
        <code key={entry.index} className={styles.chip} data-state={isOnDisk ? 'durable' : 'buffered'}>
          {shortEntryLabel(entry, entries.onlyKey, t.lang)}
        </code>
      ))
  return (
    <tr>
      <th scope="row">{member.name}</th>
      <td>
        {writeChips(true)} {isTorn && <i>{t('halfEntry')}</i>}
      </td>
      <td>{member.status === 'down' ? <i>{t('down')}</i> : writeChips(false)}</td>
    </tr>
  )
}
