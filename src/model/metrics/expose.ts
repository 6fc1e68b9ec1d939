import { FAMILIES, FAMILY_NAMES, type FamilyName, type IdOf, type Labels, type Sample } from './families.ts'
import { countOf, type Histogram } from './histogram.ts'
import type { ProcessMetrics } from './process-metrics.ts'

/** What `/metrics` answers, in Prometheus' text format, with lines of help where `help` has them. `target`: labels that Prometheus adds to each series. */
export function expose(
  process: ProcessMetrics,
  idOf: IdOf,
  target: Labels = {},
  help?: Readonly<Record<FamilyName, string>>,
): string {
  return FAMILY_NAMES.flatMap((name) => {
    const { type, of } = FAMILIES[name]
    const samples = of(process, idOf).flatMap(({ labels, value }) =>
      linesOf(name, { labels: { ...target, ...labels }, value }),
    )
    const told = help === undefined ? [] : [`# HELP ${name} ${help[name]}`]
    return samples.length === 0 ? [] : [...told, `# TYPE ${name} ${type}`, ...samples]
  })
    .map((line) => `${line}\n`)
    .join('')
}

function linesOf(name: string, { labels, value }: Sample): readonly string[] {
  return typeof value === 'number' ? [seriesLine(name, labels, value)] : histogramLines(name, labels, value)
}

function histogramLines(name: string, labels: Labels, histogram: Histogram): readonly string[] {
  let upTo = 0
  const buckets = histogram.counts.map((count, i) => {
    upTo += count
    const bound = histogram.bounds[i]
    return seriesLine(
      `${name}_bucket`,
      { ...labels, le: bound === undefined ? '+Inf' : goFloat(bound) },
      upTo,
    )
  })
  return [
    ...buckets,
    seriesLine(`${name}_sum`, labels, histogram.sumMicros / 1_000_000),
    seriesLine(`${name}_count`, labels, countOf(histogram)),
  ]
}

/** `up{instance="127.0.0.1:2379"} 1` */
export function seriesLine(name: string, labels: Labels, value: number): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}=${JSON.stringify(text)}`)
  return `${name}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${goFloat(value)}`
}

/** As Go's shortest %g prints it: `24576`, `0.0001`, `2.147483648e+09`. */
function goFloat(value: number): string {
  const [digits = '', power = '0'] = value.toExponential().split('e')
  const exponent = Number(power)
  if (exponent >= -4 && exponent < 6) return String(value)
  return `${digits}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`
}
