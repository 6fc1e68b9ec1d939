import { useState } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import type { WalStripRecord } from '../../../../model/protocol/view/bytes.ts'
import type {
  DiskFilesView,
  DiskPanelQuery,
  DiskPanelSelection,
} from '../../../../model/protocol/view/disk.ts'
import type { MemberView, World } from '../../../../model/protocol/view/world.ts'
import type { AppSelection } from '../../../session/store/app-state.ts'
import { clampWalStripScale, walStripScaleToFit } from '../../bytes/strip-geometry.ts'
import controls from '../../kit/controls.module.css'
import { useCaptionHighlights } from '../../kit/use-highlights.ts'
import { useElementSize } from '../../kit/use-size.ts'
import { usePanelQuery } from '../use-panel-query.ts'
import { WalCutSteps } from './WalCutSteps.tsx'
import { DataDirDownload } from './DataDirDownload.tsx'
import { DiskSettingSliders } from './DiskSettingSliders.tsx'
import { FatalErrorBanner } from './FatalErrorBanner.tsx'
import styles from './DiskPanel.module.css'
import { DiskFaultButtons } from './DiskFaultButtons.tsx'
import { DiskSelectionDetails } from './DiskSelectionDetails.tsx'
import { FileTree } from './FileTree.tsx'
import { PowerLossPreview } from './PowerLossPreview.tsx'
import { WalReplayStepper } from './WalReplayStepper.tsx'
import { pickDisplayedMember } from './displayed-member.ts'
import { WalStrips } from './WalStrips.tsx'

/**
 * The "Disk" panel: one member's data dir down to the bytes, what would survive a power loss, and disk faults and
 * settings.
 */
export function DiskPanel() {
  const t = useT('disk')
  const world = useApp(({ moment }) => moment?.world ?? null)
  const selection = useApp(({ view }) => view.selection)
  const highlights = useCaptionHighlights()
  const name = world === null ? null : pickDisplayedMember(world, selection, highlights?.members[0])
  const member = world?.members.find((one) => one.name === name)
  return (
    <section className={styles.panel} aria-label={t('wal')}>
      {world !== null && member !== undefined && (
        // Keyed by member, so that switching members scrolls back to the end of the WAL.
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

const INITIAL_SEGMENTS = 4
const SEGMENTS_PER_PAGE = 20

function MemberDisk({ member, world, selection }: MemberDiskProps) {
  const t = useT('disk')
  const session = useSession()
  const [segments, setSegments] = useState(INITIAL_SEGMENTS)
  const [userScale, setUserScale] = useState<number | null>(null)
  const [longest, setLongest] = useState(1)
  const [scrolled, setScrolled] = useState<DiskPanelQuery['scrolled']>([])
  const { ref, size } = useElementSize<HTMLDivElement>()
  const scale = clampWalStripScale(userScale ?? walStripScaleToFit(longest, size.width), longest)
  const response = usePanelQuery({
    about: 'disk',
    member: member.name,
    segments,
    // Request three viewports of data, rounded up to 1 KiB, so that a growing strip does not change the query at every
    // byte.
    windowBytes: Math.ceil((3 * Math.max(320, size.width)) / scale / 1024) * 1024,
    foldBytes: Math.max(1, Math.floor(5 / scale)),
    scrolled,
    selected: toDiskSelection(selection, member.name),
  })
  const disk = response === null || typeof response === 'string' ? null : response.view.disk
  const widest = disk === null ? longest : Math.max(1, ...disk.strips.map(({ bytes }) => bytes))
  if (widest !== longest) setLongest(widest)
  const choose = (path: string, item: WalStripRecord | null): void =>
    session.select({ kind: 'file', member: member.name, path, offset: item?.offset ?? null })
  /** Records the byte offset from which to load a scrolled strip. With null, the strip follows the end of its file. */
  const scroll = (path: string, from: number | null): void =>
    setScrolled((before) => [
      ...before.filter((one) => one.path !== path),
      ...(from === null ? [] : [{ path, from }]),
    ])
  return (
    <>
      {typeof response === 'string' && <p role="alert">{response}</p>}
      <div className={styles.panes}>
        <div className={styles.picker}>
          <MemberPicker world={world} shown={member.name} />
        </div>
        <DataDirDownload member={member.name} />
        <div className={styles.strips} ref={ref}>
          {disk !== null && disk.files.length === 0 && <EmptyDisk />}
          {disk !== null && <FatalErrorBanner disk={disk} member={member.name} />}
          {disk !== null && <WalCutSteps disk={disk} member={member.name} />}
          {disk !== null && (
            <WalStrips
              disk={disk}
              member={member.name}
              scale={scale}
              onScale={setUserScale}
              selection={selection}
              onSelect={choose}
              onLoadFrom={scroll}
            />
          )}
        </div>
        {disk !== null && (
          <>
            <div className={styles.card}>
              <DiskSelectionDetails disk={disk} />
            </div>
            <PowerLossPreview member={member.name} />
            <div className={styles.controls}>
              <DiskSettingSliders disk={disk} member={member.name} />
              <DiskFaultButtons disk={disk} member={member} />
            </div>
            <div className={styles.replay}>
              <WalReplayStepper member={member.name} />
            </div>
            <div className={styles.tree}>
              <FileTree
                disk={disk}
                selectedPath={selectedPath(selection, disk)}
                onSelect={(path) => choose(path, null)}
                onShowOlder={() => setSegments(segments + SEGMENTS_PER_PAGE)}
              />
            </div>
          </>
        )}
      </div>
    </>
  )

  function EmptyDisk() {
    return (
      <p className={styles.empty}>
        {t('none')}{' '}
        <button type="button" className={controls.button} onClick={() => session.play()}>
          {t('noneAction')}
        </button>
      </p>
    )
  }
}

function MemberPicker({ world, shown }: { readonly world: World; readonly shown: string }) {
  const t = useT('disk')
  const session = useSession()
  return (
    <div className={controls.segments} role="group" aria-label={t('member')}>
      {world.members.map(({ name }) => (
        <button
          key={name}
          type="button"
          className={controls.segment}
          aria-pressed={name === shown}
          onClick={() => session.select({ kind: 'member', member: name })}
        >
          {name}
        </button>
      ))}
    </div>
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

function selectedPath(selection: AppSelection | null, { card }: DiskFilesView): string | null {
  if (selection?.kind === 'file') return selection.path
  return card?.kind === 'record' ? card.record.path : null
}
