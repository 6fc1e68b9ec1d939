import { useId, type ReactNode } from 'react'

import {
  bytesToDisplayText,
  formatKeyForDisplay,
  truncateMiddle,
} from '../../../../renderer/shared/key-text.ts'
import type { KeyRow, KeySpaceView } from '../../../../model/panels/keys.ts'
import { labelObjectKey } from '../../../../model/stored-objects.ts'
import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'
import { useT } from '../../kit/use-t.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { ObjectText } from './ObjectText.tsx'
import styles from './KeysPanel.module.css'

/** Long keys often differ only at their end, so they are shortened in the middle to this many columns. */
const KEY_COLUMNS = 24

/** Lists the keys with their values at the read revision. It is one tab stop, in which the arrow keys select a key. */
export function KeyList({ space }: { readonly space: KeySpaceView }) {
  const t = useT(keyPanelTexts)
  const session = useSession()
  const group = useId()
  const selected = useApp(({ view: { selection } }) => (selection?.kind === 'key' ? selection.key : null))
  const { rows, keys, read } = space
  return (
    <div className={styles.list}>
      <table aria-label={t('table', { n: keys })}>
        <thead>
          <tr>
            <th scope="col">{t('key')}</th>
            <th scope="col">{t('valueAt', read)}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row.key}>
              <th scope="row">
                <label>
                  <input
                    type="radio"
                    name={group}
                    checked={row.key === selected}
                    onChange={() => session.select({ kind: 'key', key: row.key })}
                  />
                  {formatKey(row, space)}
                </label>
              </th>
              <td>{row.read?.isMasked ? <ObjectText value={row.read} /> : formatValue(row)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {keys > rows.length && <p>{t('moreKeys', { n: keys - rows.length })}</p>}
    </div>
  )
}

function formatKey({ key, read }: KeyRow, { background }: KeySpaceView): ReactNode {
  const text = formatKeyForDisplay(key)
  const isObject = read === null ? background > 0 : read.isMasked
  return isObject ? (
    <span title={text}>{labelObjectKey(text, 'full')}</span>
  ) : (
    truncateMiddle(text, KEY_COLUMNS)
  )
}

function formatValue({ read }: KeyRow): string {
  if (read === null) return '–'
  return bytesToDisplayText(read.value) + (read.valueBytes > read.value.length ? '…' : '')
}
