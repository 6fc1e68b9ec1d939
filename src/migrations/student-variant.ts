/**
 * The versions of the homework that gives each student a table of logs. A version counts from 1, and is raised when the
 * goal changes. A class keeps the goal that its link was made with.
 */

/** The version that a new class gets. */
export const VARIANT_VERSION = 2

const EARLIER_GOALS = new Map([[1, 'nobody has entry 5 of term 5 and term = 6']])

/** Returns the goal of an earlier version, or null for today's. */
export function getEarlierVariantGoal(version: number): string | null {
  return EARLIER_GOALS.get(version) ?? null
}

/** Upgrades the value of `variant:` in a story's front matter. Version 1 began with the class's seed. */
export function migrateVariantValue(value: string): string {
  return /^\d/.test(value) ? `v1 ${value}` : value
}

/** Returns the version of a class's link from its key `variant`, which version 1 did not have. */
export function migrateClassLinkVersion(variant: string | undefined): number {
  return Number(variant ?? 1)
}
