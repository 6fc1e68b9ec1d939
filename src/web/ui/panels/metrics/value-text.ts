import type { Lang } from '../../../../base/lang.ts'
import { format } from 'd3'

import { humanBytes } from '../../../../base/human-bytes.ts'
import type { AreaT } from '../../../i18n/catalogue.ts'
import type { metrics } from './en.ts'
import { listOf } from '../../../i18n/list-of.ts'
import { duration } from '../../../i18n/part.ts'
import type { ChartId, Series } from '../../../../model/metrics/charts.ts'

export type M = AreaT<typeof metrics>

const FIGURES = format('.2~r')

/** A number as short as a chart has room for. */
export function figures(value: number): string {
  return value >= 100 ? String(Math.round(value)) : FIGURES(value)
}

export function valueText(id: ChartId, value: number, lang: Lang): string {
  if (id === 'size') return humanBytes(value)
  return id === 'puts' || id === 'fsync' ? duration(value * 1_000_000, lang) : figures(value)
}

/** `n1 and n3`, `n1 to n2`; of many the first. */
export function namesOf(lines: readonly Series[], m: M): string {
  const most = lines[0]?.peer === undefined ? 3 : 1
  const names = lines
    .slice(0, most)
    .map(({ member, peer }) =>
      peer === undefined ? (member ?? '') : m('between', { from: member ?? '', to: peer }),
    )
  return `${listOf(names, m.lang)}${lines.length > most ? ' …' : ''}`
}
