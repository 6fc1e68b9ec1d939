import { isNetworkLinkUp } from '../../model/protocol/view/reachability.ts'
import type { NetworkLinksView } from '../../model/protocol/view/world.ts'
import type { Name } from '../../model/input/input.ts'
import { linePath, type Line, type Point } from './geometry.ts'
import type { StageLayout } from './layout.ts'
import { shapeMark, type Mark } from './mark.ts'
import { MESSAGE_TRACK_END_RADIUS } from './layout-constraints.ts'

/** The line drawn between two members. There is one per pair. */
export interface StageLinkLine {
  readonly a: Name
  readonly b: Name
  readonly line: Line
}

export function buildStageLinks(layout: StageLayout): readonly StageLinkLine[] {
  const names = [...layout.positions.keys()]
  return names.flatMap((a, i) =>
    names.slice(i + 1).flatMap((b) => {
      const line = between(
        layout.positions.get(a),
        layout.positions.get(b),
        MESSAGE_TRACK_END_RADIUS * layout.k,
      )
      return line === null ? [] : [{ a, b, line }]
    }),
  )
}

export function networkLinkMarks(link: StageLinkLine, links: NetworkLinksView): readonly Mark[] {
  const { a, b, line } = link
  const id = `link:${a}:${b}`
  const there = isNetworkLinkUp(links, a, b)
  const back = isNetworkLinkUp(links, b, a)
  const hair = shapeMark(id, linePath(line), {
    z: 5,
    stroke: there && back ? 'l2' : 'l3',
    width: there && back ? 1 : 1.2,
    dash: there && back ? [] : there || back ? [7, 5] : [2, 6],
  })
  return [
    hair,
    ...(isCut(links, a, b) ? [cutMark(`${id}:cut`, line, 0.64)] : []),
    ...(isCut(links, b, a) ? [cutMark(`link:${b}:${a}:cut`, line, 0.36)] : []),
  ]
}

function isCut(links: NetworkLinksView, from: Name, to: Name): boolean {
  return links.cuts.some((cut) => cut.from === from && cut.to === to)
}

/** Draws a one-way cut as a bar across the link with a blocked arrowhead, nearer to the receiver. */
function cutMark(id: string, line: Line, share: number): Mark {
  const angle = (Math.atan2(line.y2 - line.y1, line.x2 - line.x1) * 180) / Math.PI
  return shapeMark(id, 'M0-9V9M-13-5L-6 0L-13 5', {
    x: line.x1 + (line.x2 - line.x1) * share,
    y: line.y1 + (line.y2 - line.y1) * share,
    rotate: share > 0.5 ? angle : angle + 180,
    z: 13,
    stroke: 'i1',
    width: 2,
  })
}

function between(p: Point | undefined, q: Point | undefined, reach: number): Line | null {
  if (p === undefined || q === undefined) return null
  const d = Math.hypot(q.x - p.x, q.y - p.y)
  if (d <= 2 * reach) return null
  const [ux, uy] = [(q.x - p.x) / d, (q.y - p.y) / d]
  return { x1: p.x + ux * reach, y1: p.y + uy * reach, x2: q.x - ux * reach, y2: q.y - uy * reach }
}
