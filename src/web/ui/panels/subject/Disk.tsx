import { useT } from '../../../i18n/use-t.ts'
import type { DiskFilesView } from '../../../../model/protocol/view/disk.ts'
import type { MemberView } from '../../../../model/protocol/view/world.ts'
import { useApp } from '../../../session/session-context.tsx'
import { entryKey } from '../../../session/store/entry-texts.ts'
import { termAt } from '../../../../model/explain/term-at.ts'
import { shortly } from './Logs.tsx'
import { belongs, Heading, useAnswer, type FigureProps } from './parts.tsx'
import styles from './Subject.module.css'
import { subjectTexts } from './subject-texts.ts'

function useDisk(member: string, segments: number): DiskFilesView | undefined {
  return useAnswer({
    about: 'disk',
    member,
    segments,
    windowBytes: 1024,
    foldBytes: 1,
    scrolled: [],
    chosen: null,
  })?.disk
}

/** A member's newest log files and its snapshot, and what the numbers in their names mean. */
export function Files({ member }: FigureProps) {
  const t = useT(subjectTexts)
  const disk = useDisk(member.name, 2)
  const snapshot = disk?.files.findLast(({ why }) => why.kind === 'snapshot')
  const older = disk?.olderSegments ?? 0
  return (
    <>
      <Heading aside={older > 0 ? t('earlier', { n: older }) : ''}>{t('diskOf', member)}</Heading>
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

/** Leading zeros are pale. */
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

/** Of every member the last writes that a power cut would leave, and those that it would take. */
export function Disks({ world }: FigureProps) {
  const t = useT(subjectTexts)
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
        {world.members.filter(belongs).map((member) => (
          <DiskOf key={member.name} member={member} />
        ))}
      </tbody>
    </table>
  )
}

/** So many entries are looked through for writes, and so many of these are named. */
const LOOKED = 24
const NAMED = 2

function DiskOf({ member }: { readonly member: MemberView }) {
  const t = useT(subjectTexts)
  const entries = useApp(({ run }) => run.entries)
  const isTorn = useDisk(member.name, 1)?.strips.at(-1)?.broken != null
  const writes = Array.from({ length: LOOKED }, (_, i) => member.last.index - LOOKED + 1 + i)
    .flatMap((index) => entries.get(entryKey(index, termAt(member, index)), member.name) ?? [])
    .filter(({ asked }) => asked !== undefined)
  const slips = (isOnDisk: boolean) =>
    writes
      .filter(({ index }) => index <= member.durable === isOnDisk)
      .slice(-NAMED)
      .map((entry) => (
        <code key={entry.index} className={styles.slip} data-state={isOnDisk ? 'durable' : 'buffered'}>
          {shortly(entry, entries.onlyKey, t.lang)}
        </code>
      ))
  return (
    <tr>
      <th scope="row">{member.name}</th>
      <td>
        {slips(true)} {isTorn && <i>{t('halfEntry')}</i>}
      </td>
      <td>{member.status === 'down' ? <i>{t('down')}</i> : slips(false)}</td>
    </tr>
  )
}
