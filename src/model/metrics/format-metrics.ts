import {
  METRIC_FAMILIES,
  METRIC_FAMILY_NAMES,
  type MetricFamilyName,
  type MemberIdLookup,
  type MetricLabels,
  type LabeledMetricSample,
} from './families.ts'
import { histogramCount, type Histogram } from './histogram.ts'
import type { ProcessMetrics } from './process-metrics.ts'

/**
 * Renders a process's `/metrics` page in Prometheus text format, with HELP lines if `help` is given. `target` holds the
 * labels that Prometheus adds to every series.
 */
export function formatMetrics(
  process: ProcessMetrics,
  idOf: MemberIdLookup,
  target: MetricLabels = {},
  help?: Readonly<Record<MetricFamilyName, string>>,
): string {
  return METRIC_FAMILY_NAMES.flatMap((name) => {
    const { type, collect } = METRIC_FAMILIES[name]
    const samples = collect(process, idOf).flatMap(({ labels, value }) =>
      linesOf(name, { labels: { ...target, ...labels }, value }),
    )
    const helpLines = help === undefined ? [] : [`# HELP ${name} ${help[name]}`]
    return samples.length === 0 ? [] : [...helpLines, `# TYPE ${name} ${type}`, ...samples]
  })
    .map((line) => `${line}\n`)
    .join('')
}

function linesOf(name: string, { labels, value }: LabeledMetricSample): readonly string[] {
  return typeof value === 'number'
    ? [formatMetricSampleLine(name, labels, value)]
    : histogramLines(name, labels, value)
}

function histogramLines(name: string, labels: MetricLabels, histogram: Histogram): readonly string[] {
  let upTo = 0
  const buckets = histogram.counts.map((count, i) => {
    upTo += count
    const bound = histogram.bounds[i]
    return formatMetricSampleLine(
      `${name}_bucket`,
      { ...labels, le: bound === undefined ? '+Inf' : goFloat(bound) },
      upTo,
    )
  })
  return [
    ...buckets,
    formatMetricSampleLine(`${name}_sum`, labels, histogram.sumMicros / 1_000_000),
    formatMetricSampleLine(`${name}_count`, labels, histogramCount(histogram)),
  ]
}

/** Formats one sample, such as `up{instance="127.0.0.1:2379"} 1`. */
export function formatMetricSampleLine(name: string, labels: MetricLabels, value: number): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}=${JSON.stringify(text)}`)
  return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${goFloat(value)}`
}

/** Formats a number like Go's shortest %g: `24576`, `0.0001`, `2.147483648e+09`. */
function goFloat(value: number): string {
  const [digits = '', power = '0'] = value.toExponential().split('e')
  const exponent = Number(power)
  if (exponent >= -4 && exponent < 6) return String(value)
  return `${digits}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`
}
