import type { ComponentType } from 'react'

import { useT } from '../../kit/use-t.ts'
import { boxAround, boxCenter, type Box } from '../../../../renderer/graphics/geometry.ts'
import type { DrawnItem } from '../../../../renderer/graphics/mark.ts'
import { useApp, useSession } from '../../../session/session-context.tsx'
import { nameDrawnItem, PART_KINDS } from '../../shared/part-names.ts'
import { Toolbar, ToolbarButton } from '../../kit/Toolbar.tsx'
import { selectionOf } from './inside-selection.ts'
import { OverviewLinks } from './OverviewLinks.tsx'
import { useCanDragLines } from '../controls/use-stage-controls.ts'
import styles from './InsideControls.module.css'
import { boxStyle } from '../controls/StageHitTargets.tsx'
import type { Name } from '../../../../model/name.ts'
import type { StageLayout } from '../../../../renderer/layout/layout.ts'
import type { CloseUpControlsProps } from './sliders.ts'
import { WalControls } from './WalControls.tsx'
import { RevisionsControls } from './RevisionsControls.tsx'
import { CloseUpActions } from './CloseUpActions.tsx'
import type { CloseUp } from '../../../../model/view.ts'

const CLOSE_UP_HANDLES: Readonly<Record<CloseUp, ComponentType<CloseUpControlsProps> | null>> = {
  wal: WalControls,
  revisions: RevisionsControls,
  inside: OverviewLinks,
  db: null,
}

/** The controls on a close-up. */
export function InsideControls({
  member,
  layout,
  items,
}: {
  readonly member: Name
  readonly layout: StageLayout
  readonly items: readonly DrawnItem[]
}) {
  const line = useApp(({ view }) => view.line)
  const canAct = useCanDragLines()
  const closeUp = layout.closeUps?.at(-1)
  return (
    <>
      {closeUp !== undefined && canAct && <CloseUpActions closeUp={closeUp} />}
      {line === null && (
        <div role="group">
          <Parts member={member} items={withoutDuplicates(items, closeUp?.kind)} />
        </div>
      )}
      {closeUp !== undefined && <CloseUpHandles closeUp={closeUp} items={items} />}
    </>
  )
}

function CloseUpHandles(props: CloseUpControlsProps) {
  const Handles = CLOSE_UP_HANDLES[props.closeUp.kind]
  return Handles && <Handles {...props} />
}

/** The least width and height of a part's button, in pixels (WCAG 2.5.8). */
const MIN_PART_SIZE = 24

/** Grows a part's box to the least size, without crossing the stage's left edge. */
function toPartTarget(box: Box): Box {
  const target = boxAround(
    boxCenter(box),
    Math.max(MIN_PART_SIZE, box.width),
    Math.max(MIN_PART_SIZE, box.height),
  )
  return { ...target, x: Math.max(0, target.x) }
}

/** A revision's bar and its row select the same. The bar stands for both in the revisions close-up, where rows come and go. */
function withoutDuplicates(items: readonly DrawnItem[], view: CloseUp | undefined): readonly DrawnItem[] {
  if (view !== 'revisions') return items.filter(({ kind }) => kind !== 'revision')
  const hasBar = (row: DrawnItem): boolean =>
    items.some(
      ({ kind, revision, sub }) => kind === 'revision' && revision === row.revision && sub === row.sub,
    )
  return items.filter((item) => item.kind !== 'db-row' || !hasBar(item))
}

/** One tab stop that lets the keyboard and a screen reader go through the parts that can be selected. */
function Parts({ member, items }: { readonly member: string; readonly items: readonly DrawnItem[] }) {
  const t = useT()
  const session = useSession()
  const selected = useApp(({ view }) => JSON.stringify(view.selection))
  const parts = PART_KINDS.flatMap((kind) =>
    items
      .filter((item) => item.kind === kind && (item.member === member || kind === 'file'))
      // In the overview, a record selects its entry, which has a button already.
      .filter((item) => item.kind !== 'wal-record' || item.record !== undefined)
      .map((item) => ({
        ...item,
        label: nameDrawnItem(t, item),
        selection: selectionOf(item),
      })),
  )
  const buttons = parts.filter(({ selection }) => selection !== null)
  if (buttons.length === 0) return null
  return (
    <Toolbar aria-label={t('stage.insideOf', { name: member })}>
      {buttons.map(({ id, box, label, selection }) => (
        <ToolbarButton
          key={id}
          className={styles.part}
          style={boxStyle(toPartTarget(box))}
          aria-label={label}
          aria-pressed={JSON.stringify(selection) === selected}
          onClick={() => session.select(selection)}
        />
      ))}
    </Toolbar>
  )
}
