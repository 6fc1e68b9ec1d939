import { pathBaseName } from '../../../../i18n/captions/caption-data.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { DiskFileInfo, DiskPanelSelection } from '../../../../model/panels/disk.ts'
import type { MemberView, World } from '../../../../model/frames/world.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import { useEmphasis } from '../../kit/use-emphasis.ts'
import { CloseUpButton } from '../CloseUpButton.tsx'
import { usePanelQuery } from '../use-panel-query.ts'
import { DataDirDownload } from './DataDirDownload.tsx'
import { DiskSettingSliders } from './DiskSettingSliders.tsx'
import { FatalErrorBanner } from './FatalErrorBanner.tsx'
import styles from './DiskPanel.module.css'
import { DiskFaultButtons } from './DiskFaultButtons.tsx'
import { DiskSelectionDetails } from './DiskSelectionDetails.tsx'
import { describeFileRole, formatFileSize } from './disk-texts.ts'
import { pickDisplayedMember } from './displayed-member.ts'
import { RecordPicker } from './RecordPicker.tsx'
import { diskTexts } from '../../../../i18n/disk-texts.ts'

/** The "Disk" panel: one file of a member's data dir down to the bytes, and disk faults and limits. */
export function DiskPanel() {
  const t = useT(diskTexts)
  const world = useApp(({ moment }) => moment?.world ?? null)
  const [selection, inside] = useApp(({ view }) => [view.selection, view.inside] as const)
  const emphasis = useEmphasis()
  const name = inside ?? (world && pickDisplayedMember(world, selection, emphasis.members[0]))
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
  const t = useT(diskTexts)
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
        <CloseUpButton member={member.name} focus="wal" />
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
            <DiskFaultButtons disk={disk} member={member} />
            <DiskSettingSliders disk={disk} member={member.name} />
            <DataDirDownload member={member.name} />
          </div>
        </>
      )}
    </>
  )
}

/** Chooses the member. In the inside view, that opens it. */
function MemberPicker({ world, shown }: { readonly world: World; readonly shown: string }) {
  const t = useT(diskTexts)
  const session = useSession()
  const isInside = useApp(({ view }) => view.inside !== null)
  return (
    <div className={controls.segments} role="group" aria-label={t('member')}>
      {world.members.map(({ name }) => (
        <button
          key={name}
          type="button"
          className={controls.segment}
          aria-pressed={name === shown}
          onClick={() =>
            isInside ? session.lookInside(name) : session.select({ kind: 'member', member: name })
          }
        >
          {name}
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
  const t = useT(diskTexts)
  return (
    <select
      className={`${controls.select} ${styles.file}`}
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
