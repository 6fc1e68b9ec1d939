import { defined } from '../../base/assert.ts'
import type { AlertName } from '../../model/metrics/alert-rules.ts'
import { AlertEvaluator, firingAlerts } from '../../model/metrics/alerts.ts'
import { ALERT_EVALUATION_INTERVAL_MICROS } from '../../model/metrics/scrape-history.ts'
import { MetricsScraper } from '../../model/metrics/metrics-scraper.ts'
import type { SimMicros } from '../../model/position.ts'
import type { Simulation } from '../cluster/simulation.ts'

/** Longest time to wait for an alert. None of etcd's alert rules has a longer `for` duration. */
const MAX_ALERT_WAIT: SimMicros = 20 * 60_000_000

/**
 * Advances a simulation until the alert fires and returns that time, or null if it never does. `each` is called after
 * every step.
 */
export function runUntilAlert(
  sim: Simulation,
  alert: AlertName,
  each: (sim: Simulation) => void = () => undefined,
): SimMicros | null {
  return runUntilCriticalAlerts(sim, alert, each)?.at ?? null
}

/**
 * Advances a simulation until `alert` fires, or any critical alert if it is null. Returns the time and all critical
 * alerts firing then, or null.
 */
export function runUntilCriticalAlerts(
  sim: Simulation,
  alert: AlertName | null,
  each: (sim: Simulation) => void,
): { readonly at: SimMicros; readonly alerts: readonly AlertName[] } | null {
  const end = sim.pos.at + MAX_ALERT_WAIT
  const scrapes = new MetricsScraper(sim.config)
  const alerts = new AlertEvaluator()
  let traced = 0
  for (
    let at = Math.ceil(sim.pos.at / ALERT_EVALUATION_INTERVAL_MICROS) * ALERT_EVALUATION_INTERVAL_MICROS;
    at < end;
    at += ALERT_EVALUATION_INTERVAL_MICROS
  ) {
    runSimToTime(sim, at, each)
    for (; traced < sim.trace.length; traced++) scrapes.observe(sim.trace.at(traced))
    scrapes.scrapeUntil(at + 1)
    alerts.update(scrapes.taken)
    const critical = firingAlerts(alerts, at).flatMap(({ name, severity }) =>
      severity === 'critical' ? [name] : [],
    )
    if (critical.some((name) => name === (alert ?? name))) return { at, alerts: [...new Set(critical)] }
  }
  return null
}

export function runSimToTime(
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
