import { Fragment } from 'react'

import type { Catalog } from '../../../i18n/catalog.ts'
import { FILE_NAME_PADDING } from '../../../i18n/text-part.ts'
import { parseDataFileName, type DataFileName } from '../../../model/frames/data-files.ts'
import type { MemberView } from '../../../model/frames/world.ts'
import { useWorldWithoutTimers } from '../../session/session-context.tsx'
import type { AppSelection } from '../../session/store/app-state.ts'
import { useTexts } from '../kit/use-t.ts'
import styles from './Card.module.css'
import { Card } from './Card.tsx'

/** Decodes the name of the file that is selected in the WAL view, and says what the file holds. */
export function FileCard({ selected }: { readonly selected: Extract<AppSelection, { kind: 'file' }> }) {
  const { file: texts } = useTexts('selectionCard')
  const member = useWorldWithoutTimers()?.members.find(({ name }) => name === selected.member)
  const file = parseDataFileName(selected.path)
  if (file === null) return null
  const name = selected.path.slice(selected.path.lastIndexOf('/') + 1)
  const paddings = name.match(FILE_NAME_PADDING) ?? []
  const title = texts.titles[file.kind]
  return (
    <Card label={title} title={title} subtitle={texts.on({ name: selected.member })}>
      <div>
        <code translate="no" className={styles.fileName}>
          {selected.path.slice(0, -name.length)}
          <br />
          {name.split(FILE_NAME_PADDING).map((part, i) => (
            <Fragment key={i}>
              {paddings[i - 1]}
              <b>{part}</b>
            </Fragment>
          ))}
        </code>
        {file.kind !== 'db' && (
          <dl className={styles.nameFields}>
            {listFields(file, texts).map(([value, meaning]) => (
              <Fragment key={meaning}>
                <dt>{texts.hex({ hex: value.toString(16) })}</dt>
                <dd>{meaning}</dd>
              </Fragment>
            ))}
          </dl>
        )}
      </div>
      <div className={styles.outcome}>
        <p>{'isBroken' in file && file.isBroken ? texts.broken : texts.purposes[file.kind]}</p>
        {member !== undefined && isMissing(member, name, file) && <p>{texts.missing}</p>}
      </div>
    </Card>
  )
}

/** Returns the numbers in a name, each with its meaning. */
function listFields(
  file: Exclude<DataFileName, { kind: 'db' }>,
  texts: Catalog<'selectionCard'>['file'],
): readonly (readonly [number, string])[] {
  if (file.kind === 'wal')
    return [
      [file.seq, texts.sequence(file)],
      [file.index, file.index === 0 ? texts.logStart : texts.firstEntry(file)],
    ]
  const last = [file.index, texts.lastEntry(file)] as const
  return file.kind === 'snap' ? [[file.term, texts.term(file)], last] : [last]
}

/** Returns whether a file is certainly not on a member's disk. Its oldest files may be only counted. */
function isMissing({ files, disk }: MemberView, name: string, { kind }: DataFileName): boolean {
  if (kind === 'db') return disk.db === null
  const [names, older] = kind === 'wal' ? [files.wal, files.olderWal] : [files.snap, files.olderSnap]
  return !names.includes(name) && (older === 0 || name > (names[0] ?? ''))
}
