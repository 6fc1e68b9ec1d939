import { ChevronDown, ChevronRight } from 'lucide-react'
import { useEffect, useId, useRef, useState, type KeyboardEvent } from 'react'

import type { DemoListing } from '../../../story/guide/list-demos.ts'
import { getDemoList } from '../../../story/guide/load-guide.ts'
import { ARTICLE_PAGE, articlePath } from '../../../story/story-ref.ts'
import { loadInsideView } from '../../session/inside-member.ts'
import { useApp, useSession, useStorySelector } from '../../session/session-context.tsx'
import { prefetchStory } from '../../session/story/story-actor.ts'
import { selectDemoId } from '../../session/story/story-state.ts'
import controls from '../kit/controls.module.css'
import { Menu, MenuItem, MenuSeparator } from '../kit/Menu.tsx'
import { useT } from '../kit/use-t.ts'
import { Pictogram, isPictogramName } from '../shared/Pictogram.tsx'
import { termLineCssColor } from '../shared/term-colors.ts'
import styles from './ShowMe.module.css'

/** Returns the demos, of which the main ones have an icon, and the ID of the one that plays. */
function useDemos() {
  const { lang } = useT()
  const demos = getDemoList(lang)
  const current = useStorySelector(selectDemoId)
  return {
    main: demos.filter(({ icon }) => icon !== null),
    others: demos.filter(({ icon }) => icon === null),
    current,
    /** Fetches the file that has all of them, and the code that draws those inside a member. */
    prefetch: () => {
      if (demos[0] !== undefined) prefetchStory({ kind: 'demo', id: demos[0].id }, lang)
      void loadInsideView()
    },
  }
}

/** The rail beside the stage: a button for each main demo, the others folded below, and a link to the article. The one that plays is highlighted. */
export function ShowMe() {
  const t = useT('showMe')
  const session = useSession()
  const titleId = useId()
  const { main, others, current, prefetch } = useDemos()
  const [isUnfolded, setUnfolded] = useState(false)
  const rail = useRef<HTMLDivElement>(null)
  // In a short window, the end of the unfolded list would be out of sight.
  useEffect(() => {
    if (isUnfolded) rail.current?.querySelector('button:last-of-type')?.scrollIntoView({ block: 'nearest' })
  }, [isUnfolded])
  const renderButton = ({ id, title, icon }: DemoListing) => (
    <button
      key={id}
      type="button"
      className={icon !== null ? styles.main : styles.other}
      aria-current={id === current || undefined}
      data-current-demo={id === (current ?? main[0]?.id) ? '' : undefined}
      onClick={() => session.openStory({ kind: 'demo', id })}
    >
      <DemoLabel title={title} icon={icon} />
    </button>
  )
  const Chevron = isUnfolded ? ChevronDown : ChevronRight
  return (
    <div
      ref={rail}
      className={styles.rail}
      role="region"
      aria-labelledby={titleId}
      onKeyDown={focusNeighbor}
      onPointerEnter={prefetch}
      onFocus={prefetch}
    >
      <span id={titleId} className={styles.title}>
        {t('title')}
      </span>
      {main.map(renderButton)}
      <button
        type="button"
        className={`${styles.other} ${styles.unfold}`}
        aria-expanded={isUnfolded}
        onClick={() => setUnfolded(!isUnfolded)}
      >
        {t('more', { n: others.length })}
        <Chevron size={15} aria-hidden />
      </button>
      {others.filter(({ id }) => isUnfolded || id === current).map(renderButton)}
      <p className={styles.article}>
        {t('isNew')}
        <a className={controls.link} href={articlePath(ARTICLE_PAGE, t.lang)}>
          {t('readArticle')}
        </a>
      </p>
    </div>
  )
}

/** Lists the demos in a menu, for a phone's header. */
export function ShowMeMenu() {
  const t = useT('showMe')
  const session = useSession()
  const { main, others, current, prefetch } = useDemos()
  const renderItem = ({ id, title, icon }: DemoListing) => (
    <MenuItem
      key={id}
      aria-current={id === current || undefined}
      onSelect={() => session.openStory({ kind: 'demo', id })}
    >
      <span className={styles.item}>
        <DemoLabel title={title} icon={icon} />
      </span>
    </MenuItem>
  )
  const trigger = (
    <button
      type="button"
      className={`${controls.quiet} ${styles.opener}`}
      data-current-demo=""
      onPointerDown={prefetch}
    >
      {t('title')}
      <ChevronDown size={15} aria-hidden />
    </button>
  )
  return (
    <Menu trigger={trigger}>
      <MenuItem asChild>
        <a href={articlePath(ARTICLE_PAGE, t.lang)}>{t('readArticle')}</a>
      </MenuItem>
      <MenuSeparator />
      {main.map(renderItem)}
      <MenuSeparator />
      {others.map(renderItem)}
    </Menu>
  )
}

/** A demo's name, after its pictogram in the current term's color if it has one. */
function DemoLabel({ title, icon }: Omit<DemoListing, 'id'>) {
  const term = useApp(({ moment }) => moment?.world.cluster.term ?? 0)
  return (
    <>
      {isPictogramName(icon) && <Pictogram name={icon} color={termLineCssColor(term)} />}
      {title}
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
