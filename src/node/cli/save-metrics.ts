import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { idToHex } from '../../base/id64.ts'
import { ok, err, type Result } from '../../base/result.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { AlertEvaluator } from '../../model/metrics/alerts.ts'
import { formatMetrics } from '../../model/metrics/format-metrics.ts'
import { formatAlertRuleFile, formatPromtoolTest, type ScrapeTargetLabels } from './promtool.ts'
import { MetricsScraper } from '../../model/metrics/metrics-scraper.ts'

/**
 * Writes each running member's final `/metrics` output to a file such as `DIR/n1.txt`. Also writes the alert rules and
 * a test of them over the whole run, for `promtool test rules DIR/test.yml`.
 */
export function saveMetrics(dir: string, sim: Simulation): Result<null> {
  const scrapes = new MetricsScraper(sim.config)
  for (const event of sim.trace.since(0)) scrapes.observe(event)
  const now = scrapes.read(sim.pos.at)
  const alerts = new AlertEvaluator()
  alerts.update(scrapes.taken)
  const targets: ScrapeTargetLabels = {
    idOf: (name) => idToHex(sim.member(name).id),
    instanceOf: (name) => sim.member(name).identity.clientURLs[0]?.replace(/^https?:\/\//, '') ?? name,
  }
  const files = [...now].flatMap(([name, process]) =>
    process === null ? [] : [[`${name}.txt`, formatMetrics(process, targets.idOf)] as const],
  )
  try {
    mkdirSync(dir, { recursive: true })
    for (const [name, text] of [
      ...files,
      ['rules.yml', formatAlertRuleFile()] as const,
      ['test.yml', formatPromtoolTest(scrapes.taken, alerts, targets)] as const,
    ])
      writeFileSync(join(dir, name), text)
    return ok(null)
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
    return err(`${dir} cannot be written (${code})`)
  }
}
