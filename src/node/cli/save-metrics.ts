import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

import { hexOf } from '../../base/id64.ts'
import { ok, refuse, type Result } from '../../base/result.ts'
import type { Simulation } from '../../sim/cluster/simulation.ts'
import { Alerts } from '../../model/metrics/alerts.ts'
import { expose } from '../../model/metrics/expose.ts'
import { ruleFile, testFile, type Targets } from '../../model/metrics/promtool.ts'
import { Scrapes } from '../../model/metrics/scrapes.ts'

/**
 * Writes what every member that runs answers to `/metrics` at the end of the run, a file each: `DIR/n1.txt`. Beside them the whole run as
 * a test of alert rules: `promtool test rules DIR/test.yml`.
 */
export function saveMetrics(dir: string, sim: Simulation): Result<null> {
  const scrapes = new Scrapes(sim.config)
  for (const event of sim.trace.since(0)) scrapes.observe(event)
  const now = scrapes.read(sim.pos.at)
  const alerts = new Alerts()
  alerts.look(scrapes.taken)
  const targets: Targets = {
    idOf: (name) => hexOf(sim.member(name).id),
    instanceOf: (name) => sim.member(name).identity.clientURLs[0]?.replace(/^https?:\/\//, '') ?? name,
  }
  const files = [...now].flatMap(([name, process]) =>
    process === null ? [] : [[`${name}.txt`, expose(process, targets.idOf)] as const],
  )
  try {
    mkdirSync(dir, { recursive: true })
    for (const [name, text] of [
      ...files,
      ['rules.yml', ruleFile()] as const,
      ['test.yml', testFile(scrapes.taken, alerts, targets)] as const,
    ])
      writeFileSync(join(dir, name), text)
    return ok(null)
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'it failed'
    return refuse(`${dir} cannot be written (${code})`)
  }
}
