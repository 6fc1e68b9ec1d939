import type { Lang } from '../../../../base/lang.ts'
import { format } from 'd3'

import { humanBytes } from '../../../../base/human-bytes.ts'
import type { CatalogTranslator } from '../../../../web/i18n/catalog.ts'
import { formatList, formatLocalizedDuration } from '../../../../web/i18n/format.ts'
import type { MetricsChartId, ChartSeries } from '../../model/charts.ts'
import type { metricsTexts } from '../../i18n/metrics-texts.ts'

export type MetricsTranslator = CatalogTranslator<typeof metricsTexts>

const formatTwoDigits = format('.2~r')

/** Formats a number compactly for a chart label: two significant digits, or an integer from 100 up. */
export function formatChartNumber(value: number): string {
  return value >= 100 ? String(Math.round(value)) : formatTwoDigits(value)
}

export function formatChartValue(id: MetricsChartId, value: number, lang: Lang): string {
  if (id === 'size') return humanBytes(value)
  return id === 'puts' || id === 'fsync'
    ? formatLocalizedDuration(value * 1_000_000, lang)
    : formatChartNumber(value)
}

/** Formats the names of chart series, such as `n1 and n3` or `n1 to n2`. A long list is truncated. */
export function formatSeriesNames(lines: readonly ChartSeries[], m: MetricsTranslator): string {
  const maxNames = lines[0]?.peer === undefined ? 3 : 1
  const names = lines
    .slice(0, maxNames)
    .map(({ member, peer }) =>
      peer === undefined ? (member ?? '') : m('between', { from: member ?? '', to: peer }),
    )
  return `${formatList(names, m.lang)}${lines.length > maxNames ? ' …' : ''}`
}
