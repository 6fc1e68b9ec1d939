import { decodeUtf8, encodeUtf8, fromBinaryString, toBinaryString } from '../../base/bytes.ts'
import { isKeyComplete } from '../../model/frames/storage.ts'
import { selectStorage } from './inside-member.ts'
import type { AppSelection, AppState } from './store/app-state.ts'

/** Returns the selected key as text, or null if its bytes are not text. */
export function selectedKeyText(selection: AppSelection | null): string | null {
  if (selection?.kind !== 'key') return null
  const text = decodeUtf8(fromBinaryString(selection.key))
  return toBinaryString(encodeUtf8(text)) === selection.key ? text : null
}

/** Returns the key that every button acts on: the selected one, or that of the selected revision. Null if there is none. */
export function selectChosenKey(state: AppState): string | null {
  const { selection } = state.view
  if (selection?.kind !== 'entry') return selectedKeyText(selection)
  const row = selectStorage(state)?.revisions?.rows.find(
    ({ main, sub }) => main === selection.revision && sub === (selection.sub ?? 0),
  )
  return row !== undefined && isKeyComplete(row.key) ? row.key : null
}
