import { Trash2, Undo2, X } from 'lucide-react'
import { useState } from 'react'

import { shorten } from '../../../base/text.ts'
import controls from '../../../web/ui/kit/controls.module.css'
import { SavedTime } from '../../../web/ui/kit/SavedTime.tsx'
import { useT } from '../../../web/ui/kit/use-t.ts'
import dialogStyles from '../../../web/ui/shared/Dialog.module.css'
import { Dialog } from '../../../web/ui/shared/Dialog.tsx'
import styles from './EarlierDrafts.module.css'
import { deleteDraft, listDrafts, openDraft, useDraft } from './script-draft.ts'

const MAX_NAME_LENGTH = 32

/** A button that lists the drafts that the browser has kept, to open or delete them. It is absent if there are none. */
export function EarlierDrafts() {
  const t = useT('authoring')
  const [isOpen, setOpen] = useState(false)
  if (!isOpen && listDrafts().length === 0) return null
  return (
    <>
      <button type="button" className={controls.quiet} onClick={() => setOpen(true)}>
        {t('earlierDrafts')}
      </button>
      {isOpen && <DraftsDialog onClose={() => setOpen(false)} />}
    </>
  )
}

/** Lists the drafts as they were when it opened. A deleted one can be restored until it closes. */
function DraftsDialog({ onClose }: { readonly onClose: () => void }) {
  const t = useT('authoring')
  const [drafts] = useState(listDrafts)
  const [deleted, setDeleted] = useState<readonly string[]>([])
  const [shown] = useState(useDraft.getState().typed)
  return (
    <Dialog label={t('earlierDrafts')} className={styles.dialog} onClose={onClose}>
      <div className={dialogStyles.head}>
        <h2>{t('earlierDrafts')}</h2>
        <button type="button" className={controls.quiet} aria-label={t('close')} onClick={onClose}>
          <X size={18} aria-hidden />
        </button>
      </div>
      <p>{t('draftsIntro')}</p>
      <ul>
        {drafts.map(({ id, savedAt, isOutdated, value }) => {
          const name = nameDraft(value.typed)
          const isDeleted = deleted.includes(id)
          const open = (): void => {
            openDraft(value, id)
            onClose()
          }
          const remove = (): void => {
            deleteDraft(value)
            setDeleted([...deleted, id])
          }
          return (
            <li key={id}>
              <button type="button" className={controls.button} disabled={isDeleted} onClick={open}>
                <span translate="no">{name}</span>{' '}
                <small>
                  {isDeleted ? (
                    t('draftDeleted')
                  ) : value.typed === shown ? (
                    t('draftOpen')
                  ) : (
                    <SavedTime at={savedAt} />
                  )}
                  {isOutdated && ` · ${t('draftOutdated')}`}
                </small>
              </button>
              <button
                type="button"
                className={controls.quiet}
                aria-label={t(isDeleted ? 'restoreDraft' : 'deleteDraft', { name })}
                title={t(isDeleted ? 'restoreDraft' : 'deleteDraft', { name })}
                onClick={isDeleted ? open : remove}
              >
                {isDeleted ? <Undo2 size={18} aria-hidden /> : <Trash2 size={18} aria-hidden />}
              </button>
            </li>
          )
        })}
      </ul>
    </Dialog>
  )
}

function nameDraft(text: string): string {
  const name = /^# (.+)/m.exec(text)?.[1] ?? text.trim().split('\n').join('; ')
  return shorten(name, MAX_NAME_LENGTH)
}
