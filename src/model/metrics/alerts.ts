import type { SimMicros } from '../position.ts'
import { ALERT_RULES, type AlertName, type Breach, type Severity } from './alert-rules.ts'
import { ScrapeHistory, ROUND_MICROS } from './past.ts'
import type { Scrape } from './scrapes.ts'

/** A rule's condition that holds for something. */
export interface Alert extends Breach {
  readonly name: AlertName
  readonly severity: Severity
  readonly since: SimMicros
  /** When it fires, if the condition still holds then. */
  readonly firesAt: SimMicros
}

/** The rules over a run, looked at every 15 virtual seconds as a Prometheus does. Grows with the run. */
export class Alerts {
  /** One list a round; the first round is at 15 s. */
  private rounds: readonly (readonly Alert[])[] = []

  /** Looks at what was scraped since the last time. */
  look(scrapes: readonly Scrape[]): void {
    while ((scrapes.at(-1)?.at ?? 0) >= (this.rounds.length + 1) * ROUND_MICROS) {
      const past = new ScrapeHistory(scrapes, this.rounds.length + 1)
      this.rounds = [...this.rounds, this.holding(past)]
    }
  }

  /** As of the last round until then. */
  at(now: SimMicros): readonly Alert[] {
    return this.rounds[Math.floor(now / ROUND_MICROS) - 1] ?? []
  }

  clone(): Alerts {
    const copy = new Alerts()
    copy.rounds = this.rounds
    return copy
  }

  private holding(past: ScrapeHistory): readonly Alert[] {
    const before = new Map(this.rounds.at(-1)?.map((alert) => [keyOf(alert), alert.since]))
    const now = (this.rounds.length + 1) * ROUND_MICROS
    return ALERT_RULES.flatMap(({ name, severity, lasts, holds }) =>
      holds(past).map((held) => {
        const since = before.get(keyOf({ name, severity, ...held })) ?? now
        return { name, severity, ...held, since, firesAt: since + lasts }
      }),
    )
  }
}

/** Tells an alert from every other of its round. */
export function keyOf(alert: Breach & Pick<Alert, 'name' | 'severity'>): string {
  const { name, severity, member, peer, method } = alert
  return [name, severity, member, peer, method].join(' ')
}

/** Those that ring then; the others only hold. */
export function firing(alerts: Alerts, now: SimMicros): readonly Alert[] {
  return alerts.at(now).filter(({ firesAt }) => firesAt <= now)
}
