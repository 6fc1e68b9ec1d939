import type { KeyboardEvent } from 'react'

import { useT } from '../../../i18n/use-t.ts'
import type { DiskFilesView, DiskFileInfo } from '../../../../model/protocol/view/disk.ts'
import controls from '../../kit/controls.module.css'
import { GlossaryTerm } from '../../kit/GlossaryTerm.tsx'
import { parseSegmentFirstIndex, formatThousands, describeFileRole, formatFileSize } from './disk-texts.ts'
import styles from './FileTree.module.css'

interface FileTreeProps {
  readonly disk: DiskFilesView
  readonly selectedPath: string | null
  readonly onSelect: (path: string) => void
  readonly onShowOlder: () => void
}

/**
 * Lists the files of a data dir, each with the reason why etcd keeps it. It is a single tab stop, and the arrow keys
 * select a file.
 */
export function FileTree({ disk, selectedPath, onSelect, onShowOlder }: FileTreeProps) {
  const t = useT('disk')
  const { files } = disk
  const tabStopPath = files.some(({ path }) => path === selectedPath)
    ? selectedPath
    : (files[0]?.path ?? null)
  const folders = ['member/wal', 'member/snap']
  return (
    <div className={styles.pane}>
      <p className={styles.head}>
        <code className={styles.dir}>{disk.dir}/member/</code>{' '}
        <GlossaryTerm about="hexadecimal">{t('hexNames')}</GlossaryTerm>
      </p>
      {disk.olderSegments > 0 && (
        <button type="button" className={controls.button} onClick={onShowOlder}>
          {t('older', { n: disk.olderSegments })}
        </button>
      )}
      <ul
        className={styles.tree}
        role="tree"
        aria-label={t('tree', { dir: disk.dir })}
        onKeyDown={handleKeyDown}
      >
        {folders.map((folder) => {
          const inside = files.filter(({ path }) => path.startsWith(`${folder}/`))
          return inside.length === 0 ? null : (
            <li key={folder} role="treeitem" aria-expanded aria-label={folder} aria-selected={false}>
              <code className={styles.folder}>{folder.slice('member/'.length)}/</code>
              <ul role="group">
                {inside.map((file) => (
                  <FileRow
                    key={file.path}
                    file={file}
                    isSelected={file.path === selectedPath}
                    isTabStop={file.path === tabStopPath}
                    onSelect={() => onSelect(file.path)}
                  />
                ))}
              </ul>
            </li>
          )
        })}
      </ul>
    </div>
  )

  function handleKeyDown(event: KeyboardEvent<HTMLUListElement>): void {
    const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
    if (step === 0 || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    const at = files.findIndex(({ path }) => path === selectedPath)
    const next = files[at < 0 ? 0 : Math.max(0, Math.min(files.length - 1, at + step))]
    if (next === undefined) return
    onSelect(next.path)
    const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-file]')]
    rows.find((row) => row.dataset.file === next.path)?.focus()
  }
}

interface FileRowProps {
  readonly file: DiskFileInfo
  readonly isSelected: boolean
  readonly isTabStop: boolean
  readonly onSelect: () => void
}

function FileRow({ file, isSelected, isTabStop, onSelect }: FileRowProps) {
  const t = useT('disk')
  const name = file.path.slice(file.path.lastIndexOf('/') + 1)
  const why = describeFileRole(file.why, t)
  const size = formatFileSize(file, t)
  const first = parseSegmentFirstIndex(name)
  return (
    <li
      role="treeitem"
      aria-selected={isSelected}
      aria-label={t('file', { name, bytes: size, why })}
      tabIndex={isTabStop ? 0 : -1}
      className={styles.file}
      data-file={file.path}
      data-why={file.why.kind === 'released' && file.why.willBePurged ? 'going' : file.why.kind}
      onClick={onSelect}
      onKeyDown={({ key }) => (key === 'Enter' || key === ' ') && onSelect()}
    >
      <code className={styles.name}>
        <HexFileName name={name} />
      </code>
      <span className={styles.why}>
        {size}
        {first !== null && <> · {t('fromEntry', { index: first })}</>} · {why}
        {file.durableBytes < file.bytes && file.why.kind === 'tail' && (
          <> · {t('unsynced', { bytes: formatThousands(file.bytes - file.durableBytes) })}</>
        )}
      </span>
    </li>
  )
}

/** Renders a file name such as `0000000000000001-0000000000000021.wal` with its leading zeros dimmed. */
export function HexFileName({ name }: { readonly name: string }) {
  return name.split(/(\b0+(?=[0-9a-f]))/).map((part, i) =>
    /^0+$/.test(part) && part.length > 1 ? (
      <span key={i} className={styles.zeros}>
        {part}
      </span>
    ) : (
      part
    ),
  )
}
