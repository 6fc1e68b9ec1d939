import type { CloseUpLayout } from '../../../../renderer/layout/close-up-layout.ts'
import { Menu, MenuItem } from '../../kit/Menu.tsx'
import { useT } from '../../kit/use-t.ts'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import styles from './InsideControls.module.css'
import { useCloseUpActions } from './use-close-up-actions.ts'

/** The buttons at the end of a close-up's header. They shrink rather than leave the room that the layout keeps for them. */
export function CloseUpActions({
  closeUp: { member, kind, header, actionsWidth, space },
}: {
  readonly closeUp: CloseUpLayout
}) {
  const t = useT('actions')
  const title = useT('picture')(`${kind}Of`, { name: member })
  const actions = useCloseUpActions(member)[kind]
  if (actions.length === 0) return null
  const inMenu = actions.filter(({ isInMenu }) => isInMenu)
  const box = { ...header, x: header.x + header.width - actionsWidth, width: actionsWidth }
  return (
    <div className={styles.actions} style={boxStyle(box)} role="group" aria-label={title}>
      {actions
        .filter(({ isInMenu }) => !isInMenu)
        .map(({ id, label, shortLabel = label, isDisabled, run }) => (
          // A disabled button would lose the focus.
          <button
            key={id}
            type="button"
            // A spoken name must contain the visible one, even if that is an abbreviation.
            aria-label={space.isNarrow && !label.includes(shortLabel) ? `${shortLabel}: ${label}` : label}
            aria-disabled={isDisabled}
            onClick={() => isDisabled !== true && run()}
          >
            <span>{space.isNarrow ? shortLabel : label}</span>
          </button>
        ))}
      {inMenu.length > 0 && (
        <Menu
          trigger={
            <button type="button" aria-label={t('shrink')} title={t('shrink')}>
              <span>{t('shrinkShort')}</span>
            </button>
          }
        >
          {inMenu.map(({ id, label, isDisabled = false, run }) => (
            <MenuItem key={id} disabled={isDisabled} onSelect={run}>
              {label}
            </MenuItem>
          ))}
        </Menu>
      )}
    </div>
  )
}
