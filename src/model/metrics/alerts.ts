import type { SimMicros } from '../position.ts'
import { ALERT_RULES, type AlertName, type AlertMatch, type AlertSeverity } from './alert-rules.ts'
import { ScrapeHistory, ALERT_EVALUATION_INTERVAL_MICROS } from './scrape-history.ts'
import type { MetricsScrape } from './metrics-scraper.ts'

/** A pending or firing alert: a rule whose condition currently holds. */
export interface PrometheusAlert extends AlertMatch {
  readonly name: AlertName
  readonly severity: AlertSeverity
  readonly since: SimMicros
  /** When the alert fires, if its condition holds until then. */
  readonly firesAt: SimMicros
}

/**
 * Evaluates the alert rules every 15 simulated seconds, as Prometheus does, and keeps the results for the whole run.
 */
export class AlertEvaluator {
  /** The active alerts of each evaluation round. The first round is at 15 s. */
  private rounds: readonly (readonly PrometheusAlert[])[] = []

  /** Evaluates the rounds that were scraped since the last call. */
  update(scrapes: readonly MetricsScrape[]): void {
    while ((scrapes.at(-1)?.at ?? 0) >= (this.rounds.length + 1) * ALERT_EVALUATION_INTERVAL_MICROS) {
      const history = new ScrapeHistory(scrapes, this.rounds.length + 1)
      this.rounds = [...this.rounds, this.evaluateRound(history)]
    }
  }

  /** Returns the pending and firing alerts of the latest round at or before `now`. */
  at(now: SimMicros): readonly PrometheusAlert[] {
    return this.rounds[Math.floor(now / ALERT_EVALUATION_INTERVAL_MICROS) - 1] ?? []
  }

  clone(): AlertEvaluator {
    const copy = new AlertEvaluator()
    copy.rounds = this.rounds
    return copy
  }

  private evaluateRound(history: ScrapeHistory): readonly PrometheusAlert[] {
    const before = new Map(this.rounds.at(-1)?.map((alert) => [alertKey(alert), alert.since]))
    const now = (this.rounds.length + 1) * ALERT_EVALUATION_INTERVAL_MICROS
    return ALERT_RULES.flatMap(({ name, severity, forDuration, evaluate }) =>
      evaluate(history).map((match) => {
        const since = before.get(alertKey({ name, severity, ...match })) ?? now
        return { name, severity, ...match, since, firesAt: since + forDuration }
      }),
    )
  }
}

/** Returns a key that uniquely identifies an alert within an evaluation round. */
export function alertKey(alert: AlertMatch & Pick<PrometheusAlert, 'name' | 'severity'>): string {
  const { name, severity, member, peer, method } = alert
  return [name, severity, member, peer, method].join(' ')
}

/** Returns the alerts that are firing at `now`, excluding pending ones. */
export function firingAlerts(alerts: AlertEvaluator, now: SimMicros): readonly PrometheusAlert[] {
  return alerts.at(now).filter(({ firesAt }) => firesAt <= now)
}
