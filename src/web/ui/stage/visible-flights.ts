import type { Flight } from '../../../model/protocol/view/world.ts'
import { FLIGHT_FADE_OUT_MS } from '../../scene/flights.ts'

/**
 * Returns the flights that may be visible at time `at`. It runs on every frame, and cheaply filters out hundreds of
 * others.
 */
export function possiblyVisibleFlights(
  flights: Iterable<Flight>,
  at: number,
  time: { viewMs(at: number): number; atViewMs(ms: number): number },
): readonly Flight[] {
  const since = time.atViewMs(time.viewMs(at) - FLIGHT_FADE_OUT_MS)
  const near: Flight[] = []
  for (const flight of flights) if (flight.arrivesAt >= since && flight.sent.at <= at) near.push(flight)
  return near
}
