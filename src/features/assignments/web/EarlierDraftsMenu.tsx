import { ChevronDown } from 'lucide-react'
import { useState } from 'react'

import { shorten } from '../../../base/text.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { Menu, MenuItem } from '../../../web/ui/kit/Menu.tsx'
import { SavedTime } from '../../../web/ui/kit/SavedTime.tsx'
import { useT } from '../../../web/ui/kit/use-t.ts'
import { listEarlierDrafts, openDraft } from './script-draft.ts'

const MAX_NAME_LENGTH = 32

/** Lists the other drafts that the browser has kept, by their title or first line. Renders nothing if there are none. */
export function EarlierDraftsMenu() {
  const t = useT('authoring')
  if (listEarlierDrafts().length === 0) return null
  const trigger = (
    <button type="button" className={controls.quiet}>
      {t('earlierDrafts')} <ChevronDown size={16} aria-hidden />
    </button>
  )
  return (
    <Menu trigger={trigger}>
      <DraftItems />
    </Menu>
  )
}

/** The drafts as they were when the menu opened. */
function DraftItems() {
  const [drafts] = useState(listEarlierDrafts)
  return drafts.map(({ id, savedAt, value }) => (
    <MenuItem key={id} onSelect={() => openDraft(value, id)}>
      <span>
        <span translate="no">{nameDraft(value.typed)}</span> · <SavedTime at={savedAt} />
      </span>
    </MenuItem>
  ))
}

function nameDraft(text: string): string {
  const name = /^# (.+)/m.exec(text)?.[1] ?? text.trim().split('\n').join('; ')
  return shorten(name, MAX_NAME_LENGTH)
}
