import { useState } from 'react'
import { ChevronLeft, ChevronRight } from 'lucide-react'

import { MemberName } from '../../shared/MemberName.tsx'
import { pathBaseName } from '../../../../i18n/text-part.ts'
import { useLiveMode } from '../../kit/use-live-mode.ts'
import { useT } from '../../kit/use-t.ts'
import { useShortNames, useApp, useSession } from '../../../session/session-context.tsx'
import type {
  DiskFileInfo,
  DiskPanelSelection,
  DataDirExportView,
  DiskFilesView,
} from '../../../../model/panels/disk.ts'
import type { MemberView, World } from '../../../../model/frames/world.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../shared/GlossaryText.tsx'
import { useEmphasis } from '../../shared/use-emphasis.ts'
import { WalViewButton } from './WalViewButton.tsx'
import { usePanelQuery } from '../use-panel-query.ts'
import { DiskSettingSliders } from './DiskSettingSliders.tsx'
import styles from './DiskPanel.module.css'
import { DiskFileButtons } from './DiskFileButtons.tsx'
import { DiskSelectionDetails } from './DiskSelectionDetails.tsx'
import { describeFileRole, formatFileSize } from './format-files.ts'
import { downloadBlob } from '../../kit/files.ts'
import { useWhyCard } from '../../shared/why-context.tsx'
import type { WalRecordSummary, WalSegmentRecords } from '../../../../model/panels/bytes.ts'
import { walRecordTitle } from '../../bytes/wal-record-title.ts'
import { PHONE_MEDIA_QUERY } from '../../kit/breakpoints.ts'
import { useMediaQuery } from '../../kit/use-media.ts'
import type { Name } from '../../../../model/name.ts'

/** The "Disk" panel: one file of a member's data dir down to the bytes, with its copies and limits. */
export function DiskPanel() {
  const t = useT('diskPanel')
  const world = useApp(({ moment }) => moment?.world ?? null)
  const [selection, inside] = useApp(({ view }) => [view.selection, view.stage.member] as const)
  const emphasis = useEmphasis()
  // A fault closes the member's card, and the panel goes on showing its effect.
  const [chosen, setChosen] = useState<Name>()
  if (selection !== null && 'member' in selection && selection.member !== chosen) setChosen(selection.member)
  const name = inside ?? (world && pickDisplayedMember(world, selection, emphasis.members[0] ?? chosen))
  const member = world?.members.find((one) => one.name === name)
  return (
    <section className={styles.panel} aria-label={t('wal')}>
      {world !== null && member !== undefined && (
        // Keyed by member, so that another member's files are not shown while the query runs.
        <MemberDisk key={member.name} member={member} world={world} selection={selection} />
      )}
    </section>
  )
}

interface MemberDiskProps {
  readonly member: MemberView
  readonly world: World
  readonly selection: AppSelection | null
}

function MemberDisk({ member, world, selection }: MemberDiskProps) {
  const t = useT('diskPanel')
  const session = useSession()
  const selected = toDiskSelection(selection, member.name)
  const response = usePanelQuery({ about: 'disk', member: member.name, selected })
  const disk = response === null || typeof response === 'string' ? null : response.view.disk
  const find = (path: string | undefined) => disk?.files.find((one) => one.path === path)
  const file =
    find(selected !== null && 'path' in selected ? selected.path : '') ??
    find(disk?.segment?.path) ??
    disk?.files[0]
  const segment = disk?.segment?.path === file?.path ? disk?.segment : null
  const choose = (path: string, offset: number | null): void =>
    session.select({ kind: 'file', member: member.name, path, offset })
  return (
    <>
      {typeof response === 'string' && <p role="alert">{response}</p>}
      <div className={styles.bar}>
        <MemberPicker world={world} shown={member.name} />
        <WalViewButton member={member.name} />
        {disk !== null && file !== undefined && (
          <FileSelect files={disk.files} shown={file.path} onSelect={(path) => choose(path, null)} />
        )}
      </div>
      {disk !== null && (
        <>
          <FatalErrorBanner disk={disk} member={member.name} />
          <p className={styles.role}>
            {segment && (
              <>
                <GlossaryTerm about="segment">{t('segment', segment)}</GlossaryTerm>
                {' · '}
              </>
            )}
            {file === undefined ? t('none') : `${formatFileSize(file, t)} · ${describeFileRole(file.why, t)}`}
          </p>
          {segment && (
            <RecordPicker
              segment={segment}
              selected={disk.card?.kind === 'record' ? disk.card.record.item.offset : null}
              onSelect={(offset) => choose(segment.path, offset)}
            />
          )}
          <DiskSelectionDetails disk={disk} />
          <div className={styles.controls}>
            <DiskFileButtons disk={disk} member={member} />
            <DiskSettingSliders disk={disk} member={member.name} />
            <DataDirDownload member={member.name} />
          </div>
        </>
      )}
    </>
  )
}

/**
 * Chooses the member. In the inside view, that opens it. Elsewhere it selects the member's data dir, because the card of a
 * selected member could cover this panel.
 */
function MemberPicker({ world, shown }: { readonly world: World; readonly shown: string }) {
  const t = useT('diskPanel')
  const session = useSession()
  const isInside = useApp(({ view }) => view.stage.member !== null)
  return (
    <div className={controls.segments} role="group" aria-label={t('member')}>
      {world.members.map(({ name }) => (
        <button
          key={name}
          type="button"
          className={controls.segment}
          aria-pressed={name === shown}
          onClick={() =>
            isInside
              ? session.lookInside(name)
              : session.select({ kind: 'file', member: name, path: 'member', offset: null })
          }
        >
          <MemberName name={name} />
        </button>
      ))}
    </div>
  )
}

interface FileSelectProps {
  readonly files: readonly DiskFileInfo[]
  readonly shown: string
  readonly onSelect: (path: string) => void
}

function FileSelect({ files, shown, onSelect }: FileSelectProps) {
  const t = useT('diskPanel')
  return (
    <select
      className={`${controls.select} ${styles.file}`}
      translate="no"
      aria-label={t('file')}
      value={shown}
      onChange={({ target }) => onSelect(target.value)}
    >
      {['member/wal/', 'member/snap/'].map((folder) => (
        <optgroup key={folder} label={folder}>
          {files
            .filter(({ path }) => path.startsWith(folder))
            .map(({ path }) => (
              <option key={path} value={path}>
                {pathBaseName(path)}
              </option>
            ))}
        </optgroup>
      ))}
    </select>
  )
}

/** Converts the page's selection to a file or entry on this member's disk, or null if it is elsewhere. */
function toDiskSelection(selection: AppSelection | null, member: string): DiskPanelSelection | null {
  if (selection?.kind === 'file' && selection.member === member)
    return { path: selection.path, offset: selection.offset }
  if (selection?.kind === 'entry' && selection.member === member)
    return { index: selection.index, term: selection.term }
  return null
}

/** Buttons that download a data dir as a zip that a real etcd can boot from, and then show the commands to start it. */
function DataDirDownload({ member }: { readonly member: string }) {
  const t = useShortNames(useT('diskPanel'))
  const live = useLiveMode()
  const session = useSession()
  const [done, setDone] = useState<Omit<DataDirExportView, 'zip'> | null>(null)
  const load = async (of: string | null): Promise<void> => {
    const response = await session.queryPanel({ about: 'data-dir', member: of })
    setDone(null)
    if (!response.ok) return session.showError(response.error)
    const { zip, ...details } = response.value.view.dataDir
    downloadZip(zip, details.name)
    setDone(details)
  }
  return (
    <>
      <span className={styles.download} role="group" aria-label={t('download')}>
        <span>{t('download')}</span>
        <button type="button" className={controls.link} onClick={() => void load(member)}>
          {t('downloadOf', { member })}
        </button>
        <button type="button" className={controls.link} onClick={() => void load(null)}>
          {t('downloadAll')}
        </button>
      </span>
      {done !== null && (
        <div className={styles.commands} role="status" aria-live={live}>
          <p>{t('downloaded', { name: done.name })}</p>
          <pre translate="no">{done.commands.join('\n')}</pre>
          {done.withoutFiles.length > 0 && <p>{t('leftOut', { members: done.withoutFiles.join(', ') })}</p>}
          <button type="button" className={controls.button} onClick={() => setDone(null)}>
            {t('closeCommand')}
          </button>
        </div>
      )}
    </>
  )
}

/** Saves bytes as a zip file through the browser's download mechanism. */
function downloadZip(bytes: Uint8Array, name: string): void {
  downloadBlob(new Blob([bytes as BlobPart], { type: 'application/zip' }), name)
}

/** Shows the fatal error with which a member's process exited, as etcd prints it. */
function FatalErrorBanner({ disk, member }: { readonly disk: DiskFilesView; readonly member: string }) {
  const t = useT('diskPanel')
  const live = useLiveMode()
  const { open } = useWhyCard()
  const id = disk.fatalError?.event ?? -1
  const event = useApp(({ moment }) => moment?.events.find((one) => one.id === id) ?? null)
  if (disk.fatalError === null) return null
  return (
    <div className={styles.fatalError} role="status" aria-live={live}>
      {t('died', { member })} <code translate="no">{disk.fatalError.text}</code>{' '}
      {event !== null && (
        <button type="button" className={controls.button} onClick={() => open({ kind: 'event', event })}>
          {t('why')}
        </button>
      )}
    </div>
  )
}

interface RecordPickerProps {
  readonly segment: WalSegmentRecords
  /** The file offset of the selected record, or null. */
  readonly selected: number | null
  readonly onSelect: (offset: number) => void
}

/** Selects a record of a WAL segment, from a list or by stepping. Without a selection, stepping back starts at the newest. */
function RecordPicker({ segment, selected, onSelect }: RecordPickerProps) {
  const t = useT('diskPanel')
  const recordTexts = useT('walRecords')
  // On a phone, the bytes would appear below the visible part of the panel.
  const needsRoom = useMediaQuery(PHONE_MEDIA_QUERY) && selected !== null
  const { records, count, broken } = segment
  const found = records.findIndex(({ offset }) => offset === selected)
  const position = found < 0 ? records.length : found
  const stepButton = (name: 'previous' | 'next', target: WalRecordSummary | undefined) => (
    <button
      type="button"
      className={controls.button}
      aria-label={recordTexts(name)}
      // A disabled button would lose the focus at the end of the file.
      aria-disabled={target === undefined}
      onClick={() => target && onSelect(target.offset)}
    >
      {name === 'previous' ? <ChevronLeft size={16} aria-hidden /> : <ChevronRight size={16} aria-hidden />}
    </button>
  )
  return (
    <>
      <div className={styles.records} ref={needsRoom ? scrollToTop : undefined}>
        {stepButton('previous', records[position - 1])}
        <select
          className={controls.select}
          aria-label={t('record')}
          value={selected ?? ''}
          onChange={({ target }) => onSelect(Number(target.value))}
        >
          {records.map((record) => (
            <option key={record.offset} value={record.offset}>
              {walRecordTitle(record, recordTexts)} ·{' '}
              {recordTexts(record.offset === broken?.offset ? 'damaged' : record.status)}
            </option>
          ))}
          {selected === null && <option value="">{t('pick', { count })}</option>}
        </select>
        {stepButton('next', records[position + 1])}
      </div>
      {broken !== null && <p className={styles.damage}>{t('brokenAt', broken)}</p>}
    </>
  )
}

function scrollToTop(element: HTMLElement | null): void {
  const panel = element?.offsetParent
  if (element && panel) panel.scrollTop = element.offsetTop
}

/**
 * Picks the member that a panel displays: the selected one, else the one a story highlights, else the leader, else the
 * first.
 */
export function pickDisplayedMember(
  world: World,
  selection: AppSelection | null,
  highlighted: Name | undefined,
): Name | null {
  const preferred =
    selection?.kind === 'member' || selection?.kind === 'file' || selection?.kind === 'entry'
      ? selection.member
      : highlighted
  const { members, cluster } = world
  return (
    (members.find(({ name }) => name === preferred) ?? members.find(({ name }) => name === cluster.leader))
      ?.name ??
    members[0]?.name ??
    null
  )
}
