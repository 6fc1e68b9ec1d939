import { getLoadingTexts } from './loading-notice.ts'
import { measureDisc } from '../../renderer/layout/disc.ts'
import { circlePath } from '../../renderer/graphics/geometry.ts'
import { layoutStage } from '../../renderer/layout/layout.ts'
import { shapeMark, termLineColor, textMark, transformMarks } from '../../renderer/graphics/mark.ts'
import { marksToSvg } from '../../renderer/to-svg-string.ts'
import { WEIGHT } from '../../renderer/graphics/measures.ts'
import { WIDTHS } from '../ui/kit/breakpoints.ts'
import { listReservedBoxes } from '../ui/stage/controls/reserved-boxes.ts'

/** The members and the leader of the default cluster. A browser test compares the poster with the running cluster. */
const MEMBERS = ['n1', 'n2', 'n3', 'n4', 'n5']
const [LEADER, TERM] = ['n3', 2]

/**
 * Covers the page with a static image of the cluster that a first visit starts with, until `removePosterWhenReady` removes it.
 */
export function showFirstVisitPoster(): void {
  const poster = Object.assign(document.createElement('div'), { id: 'poster' })
  const stage = Object.assign(document.createElement('div'), { ariaHidden: 'true' })
  poster.innerHTML = `<b>etcdscope</b><p>${getLoadingTexts().starting}</p>`
  poster.firstChild?.after(stage)
  document.body.prepend(poster)
  stage.innerHTML = drawMembers(stage.getBoundingClientRect())
}

/** Returns SVG with each member where a stage of this size places it. The boot script is too small for the renderer. */
function drawMembers({ width, height }: DOMRect): string {
  const hasPageColumn = width < innerWidth && innerWidth >= WIDTHS.desktop
  const size = {
    width: Math.floor(width),
    height: Math.floor(height),
    windowHeight: hasPageColumn ? innerHeight : 0,
  }
  const reserved = listReservedBoxes(size, { hasStatus: true, hasTabs: true, hasNotation: false })
  const layout = layoutStage({
    members: MEMBERS,
    groups: null,
    size,
    reserved,
    hasPageColumn,
  })
  const { timer, name: label } = measureDisc(layout, () => true)
  const drawMember = (name: string) => [
    shapeMark('', circlePath(timer.radius), {
      fill: 'bg2',
      stroke: name === LEADER ? termLineColor(TERM) : 'bg3',
      width: timer.width,
    }),
    textMark('', name, { ...label, weight: WEIGHT.bold }),
  ]
  const marks = [...layout.positions].flatMap(([name, center]) => transformMarks(drawMember(name), center))
  return marksToSvg(marks, size, (token) => `var(--${token})`)
}
