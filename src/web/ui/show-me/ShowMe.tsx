import { ChevronUp, X } from 'lucide-react'
import { useId, useState, type KeyboardEvent, type CSSProperties } from 'react'

import { DEMO_GROUPS, type DemoGroup, DEMO_IDS } from '../../../model/steps/demos.ts'
import { useT } from '../kit/use-t.ts'
import { selectDemo } from '../../session/steps/step-machine.ts'
import { useActionsLocked, useSession, useStepSelector } from '../../session/session-context.tsx'
import controls from '../kit/controls.module.css'
import { Dialog } from '../shared/Dialog.tsx'
import styles from './ShowMe.module.css'

/** The rail beside the stage, which lists the demos. */
export function ShowMe() {
  const t = useT('showMe')
  const titleId = useId()
  return (
    <div
      className={styles.rail}
      style={{ '--demos': DEMO_IDS.length } as CSSProperties}
      role="region"
      aria-labelledby={titleId}
    >
      <span id={titleId} className={styles.title}>
        {t('title')}
      </span>
      <DemoList />
    </div>
  )
}

/** For a phone: a button that names the current demo, and opens the list in a sheet. */
export function ShowMeSheet() {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  const current = useStepSelector((now) => selectDemo(now)?.id)
  const close = (): void => setOpen(false)
  return (
    <>
      <button
        type="button"
        className={styles.opener}
        data-current-demo=""
        aria-expanded={isOpen}
        aria-label={t('showMe.title')}
        onClick={() => setOpen(true)}
      >
        <b>{t('showMe.title')}</b>
        <span>{current === undefined ? t('showMe.hint') : t(`showMe.${current}`)}</span>
        <ChevronUp size={18} aria-hidden />
      </button>
      {isOpen && (
        <Dialog
          label={t('showMe.title')}
          className={styles.sheet}
          onClose={close}
          onClick={({ target, currentTarget }) => target === currentTarget && close()}
        >
          <div role="region" aria-label={t('showMe.title')}>
            <h2>
              {t('showMe.title')}
              <button type="button" className={controls.quiet} aria-label={t('showMe.close')} onClick={close}>
                <X size={20} aria-hidden />
              </button>
            </h2>
            <DemoList onChoose={close} />
          </div>
        </Dialog>
      )}
    </>
  )
}

/** A button for each demo, by group. It is highlighted while its demo plays. */
function DemoList({ onChoose }: { readonly onChoose?: () => void }) {
  const t = useT('showMe')
  const session = useSession()
  const isDisabled = useActionsLocked()
  const current = useStepSelector((now) => selectDemo(now)?.id)
  return (Object.keys(DEMO_GROUPS) as DemoGroup[]).map((group) => (
    <div key={group} className={styles.group} role="group" aria-label={t(group)}>
      <span aria-hidden>{t(group)}</span>
      {DEMO_GROUPS[group].map((id) => (
        <button
          key={id}
          type="button"
          className={styles.demo}
          aria-current={id === current || undefined}
          data-current-demo={id === current ? '' : undefined}
          disabled={isDisabled}
          onKeyDown={focusNeighbor}
          onClick={() => {
            onChoose?.()
            void session.playDemo(id)
          }}
        >
          {t(id)}
        </button>
      ))}
    </div>
  ))
}

/** Moves the focus to the previous or next demo with the up and down arrows. */
function focusNeighbor(event: KeyboardEvent<HTMLButtonElement>): void {
  const offset = { ArrowUp: -1, ArrowDown: 1 }[event.key]
  if (offset === undefined) return
  event.preventDefault()
  const list = event.currentTarget.closest('[role=region]')
  const buttons = [...(list?.querySelectorAll<HTMLElement>('[role=group] button') ?? [])]
  buttons[buttons.indexOf(event.currentTarget) + offset]?.focus()
}
