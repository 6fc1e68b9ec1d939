import { defined } from '../../base/assert.ts'
import type { AlertName } from '../../model/metrics/alert-rules.ts'
import { Alerts, firing } from '../../model/metrics/alerts.ts'
import { ROUND_MICROS } from '../../model/metrics/past.ts'
import { Scrapes } from '../../model/metrics/scrapes.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** No alert of etcd's has to hold for longer. */
const LONGEST_SILENCE: SimMicros = 20 * 60_000_000

/** Lets time go on until that alert rings, and says when; null when it keeps silent. `each` sees every step. */
export function untilItRings(
  sim: Simulation,
  alert: AlertName,
  each: (sim: Simulation) => void = () => undefined,
): SimMicros | null {
  return firstRinging(sim, alert, each)?.at ?? null
}

/** The same for any alert that wakes somebody where `alert` is null; with all that ring then. */
export function firstRinging(
  sim: Simulation,
  alert: AlertName | null,
  each: (sim: Simulation) => void,
): { readonly at: SimMicros; readonly alerts: readonly AlertName[] } | null {
  const end = sim.pos.at + LONGEST_SILENCE
  const scrapes = new Scrapes(sim.config)
  const alerts = new Alerts()
  let traced = 0
  for (let at = Math.ceil(sim.pos.at / ROUND_MICROS) * ROUND_MICROS; at < end; at += ROUND_MICROS) {
    runUntil(sim, at, each)
    for (; traced < sim.trace.length; traced++) scrapes.observe(sim.trace.at(traced))
    scrapes.takeBefore(at + 1)
    alerts.look(scrapes.taken)
    const rings = firing(alerts, at).flatMap(({ name, severity }) => (severity === 'critical' ? [name] : []))
    if (rings.some((name) => name === (alert ?? name))) return { at, alerts: [...new Set(rings)] }
  }
  return null
}

export function runUntil(
  sim: Simulation,
  at: SimMicros,
  each: (sim: Simulation) => void = () => undefined,
): void {
  while (defined(sim.nextAt(), 'a cluster always has something to do') <= at) {
    sim.step()
    each(sim)
  }
  sim.advanceTo(at)
}
