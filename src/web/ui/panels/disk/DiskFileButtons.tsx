import { useT } from '../../kit/use-t.ts'
import { useApp, useSession, useCapabilities } from '../../../session/session-context.tsx'
import type { DiskFilesView } from '../../../../model/panels/disk.ts'
import type { MemberView } from '../../../../model/frames/world.ts'
import { BACKUP_FILE } from '../../../../model/input/client-request.ts'
import type { Input } from '../../../../model/input/input.ts'
import controls from '../../kit/controls.module.css'
import styles from './DiskPanel.module.css'

const LENGTH_BYTES = 8

/** Buttons that corrupt the selected bytes, and save and restore a member's files. Its other faults are in its card. */
export function DiskFileButtons({
  disk,
  member,
}: {
  readonly disk: DiskFilesView
  readonly member: MemberView
}) {
  const t = useT('diskPanel')
  const session = useSession()
  const othersRun = useApp(({ moment }) =>
    (moment?.world.members ?? []).some((one) => one.status === 'running' && one.name !== member.name),
  )
  if (!useCapabilities().canAct || member.unstarted) return null
  const { name } = member
  const down = member.status === 'down'
  const flip = flipInput(disk, name)
  const record = disk.card?.kind === 'record' ? disk.card.record.item.entry : null
  const act = (input: Input): void => void session.act(input)
  /** Runs a lab-script line, and shows its error or the success message. */
  const runLine = async (line: string, successMessage: string | null): Promise<void> => {
    const { stderr, exit } = await session.runLine(line, false)
    if (exit !== 0 && stderr !== '') session.showNotice('error', stderr)
    else if (exit === 0 && successMessage !== null) session.showNotice('info', successMessage)
  }
  return (
    <div className={styles.fileButtons} role="group" aria-label={t('fileActions')}>
      <FileButton
        label={record === null ? t('flip') : t('flipOf', { index: record.index })}
        hint={flip === null ? t('flipHint') : undefined}
        disabled={flip === null}
        onPress={() => flip !== null && act(flip)}
      />
      <FileButton
        label={t('copy')}
        onPress={() => act({ kind: 'copy-dir', member: name, as: nextCopyName(disk.copies) })}
      />
      {disk.copies.map((copy) => (
        <FileButton
          key={copy}
          label={t('putBack', { copy })}
          disabled={!down}
          hint={down ? undefined : t('onlyDown')}
          onPress={() => act({ kind: 'restore-dir', member: name, copy })}
        />
      ))}
      {down ? (
        <FileButton
          label={t('restoreBackup')}
          disabled={!disk.backup}
          hint={disk.backup ? undefined : t('noBackup')}
          onPress={() =>
            void runLine(`restore ${name} from ${BACKUP_FILE}`, othersRun ? t('othersRun') : null)
          }
        />
      ) : (
        <FileButton
          label={t('saveBackup')}
          onPress={() =>
            void runLine(`etcdctl snapshot save ${BACKUP_FILE}`, t('savedBackup', { file: BACKUP_FILE }))
          }
        />
      )}
    </div>
  )
}

function FileButton({
  label,
  hint,
  disabled = false,
  onPress,
}: {
  readonly label: string
  readonly hint?: string | undefined
  readonly disabled?: boolean
  readonly onPress: () => void
}) {
  return (
    <button type="button" className={controls.button} title={hint} disabled={disabled} onClick={onPress}>
      {label}
    </button>
  )
}

/**
 * Builds the input that corrupts one byte: the last data byte of the selected record, which leaves its frame intact, or
 * the middle byte of the selected file.
 */
function flipInput({ card, files }: DiskFilesView, member: string): Input | null {
  if (card === null) return null
  if (card.kind === 'record') {
    const { path, item, recordBytes } = card.record
    return {
      kind: 'flip-byte',
      member,
      file: path,
      offset: item.offset + LENGTH_BYTES + recordBytes - 1,
    }
  }
  const bytes = files.find(({ path }) => path === card.path)?.bytes ?? 0
  return bytes === 0 ? null : { kind: 'flip-byte', member, file: card.path, offset: Math.floor(bytes / 2) }
}

/** Returns the first unused name for a data dir copy: `A`, `B`, and so on. */
function nextCopyName(copies: readonly string[]): string {
  for (let i = 0; i < 26; i++) {
    const name = String.fromCharCode(65 + i)
    if (!copies.includes(name)) return name
  }
  return `Z${copies.length}`
}
