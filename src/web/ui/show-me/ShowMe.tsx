import { ChevronDown, ChevronRight } from 'lucide-react'
import { useId, useState, type KeyboardEvent } from 'react'

import { DEMO_IDS, type DemoId } from '../../../model/steps/demos.ts'
import { useApp, useSession, useStepSelector } from '../../session/session-context.tsx'
import { selectDemo } from '../../session/steps/step-machine.ts'
import controls from '../kit/controls.module.css'
import { Menu, MenuItem, MenuSeparator } from '../kit/Menu.tsx'
import { useT } from '../kit/use-t.ts'
import { Pictogram, type PictogramName } from '../shared/Pictogram.tsx'
import { termLineCssColor } from '../shared/term-colors.ts'
import styles from './ShowMe.module.css'

/** The six main demos, which are listed first. */
const PICTOGRAM_BY_DEMO: Readonly<Partial<Record<DemoId, PictogramName>>> = {
  heartbeats: 'heart',
  election: 'crown',
  'rejected-vote': 'rejection',
  commit: 'entries',
  'revision-history': 'revisions',
  'wal-rotation': 'rotation',
}
const MAIN_DEMOS = DEMO_IDS.filter((id) => id in PICTOGRAM_BY_DEMO)
const OTHER_DEMOS = DEMO_IDS.filter((id) => !(id in PICTOGRAM_BY_DEMO))

/** The rail beside the stage: a button for each main demo, and the others folded below. The one that plays is highlighted. */
export function ShowMe() {
  const t = useT('showMe')
  const session = useSession()
  const titleId = useId()
  const current = useStepSelector((now) => selectDemo(now)?.id)
  const [isUnfolded, setUnfolded] = useState(false)
  const renderButton = (id: DemoId) => (
    <button
      key={id}
      type="button"
      className={id in PICTOGRAM_BY_DEMO ? styles.main : styles.other}
      aria-current={id === current || undefined}
      data-current-demo={id === current ? '' : undefined}
      onClick={() => void session.playDemo(id)}
    >
      <DemoLabel id={id} />
    </button>
  )
  const Chevron = isUnfolded ? ChevronDown : ChevronRight
  return (
    <div className={styles.rail} role="region" aria-labelledby={titleId} onKeyDown={focusNeighbor}>
      <span id={titleId} className={styles.title}>
        {t('title')}
      </span>
      {MAIN_DEMOS.map(renderButton)}
      <button
        type="button"
        className={`${styles.other} ${styles.unfold}`}
        aria-expanded={isUnfolded}
        onClick={() => setUnfolded(!isUnfolded)}
      >
        {t('more', { n: OTHER_DEMOS.length })}
        <Chevron size={15} aria-hidden />
      </button>
      {OTHER_DEMOS.filter((id) => isUnfolded || id === current).map(renderButton)}
    </div>
  )
}

/** Lists the demos in a menu, for a phone's header. */
export function ShowMeMenu() {
  const t = useT('showMe')
  const session = useSession()
  const current = useStepSelector((now) => selectDemo(now)?.id)
  const renderItem = (id: DemoId) => (
    <MenuItem key={id} aria-current={id === current || undefined} onSelect={() => void session.playDemo(id)}>
      <span className={styles.item}>
        <DemoLabel id={id} />
      </span>
    </MenuItem>
  )
  const trigger = (
    <button type="button" className={`${controls.quiet} ${styles.opener}`} data-current-demo="">
      {t('title')}
      <ChevronDown size={15} aria-hidden />
    </button>
  )
  return (
    <Menu trigger={trigger}>
      {MAIN_DEMOS.map(renderItem)}
      <MenuSeparator />
      {OTHER_DEMOS.map(renderItem)}
    </Menu>
  )
}

/** A demo's name, after its pictogram in the current term's color if it has one. */
function DemoLabel({ id }: { readonly id: DemoId }) {
  const t = useT('showMe')
  const term = useApp(({ moment }) => moment?.world.cluster.term ?? 0)
  const pictogram = PICTOGRAM_BY_DEMO[id]
  return (
    <>
      {pictogram !== undefined && <Pictogram name={pictogram} color={termLineCssColor(term)} />}
      {t(id)}
    </>
  )
}

/** Moves the focus to the previous or next button of the rail with the up and down arrows. */
function focusNeighbor(event: KeyboardEvent<HTMLElement>): void {
  const offset = { ArrowUp: -1, ArrowDown: 1 }[event.key]
  if (offset === undefined) return
  event.preventDefault()
  const buttons = [...event.currentTarget.querySelectorAll('button')]
  buttons[buttons.findIndex((button) => button === event.target) + offset]?.focus()
}
