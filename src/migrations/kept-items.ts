/** The forms in which the page has kept runs, drafts and progress in the browser. */
import {
  array,
  fallback,
  literal,
  nullable,
  number,
  object,
  optional,
  picklist,
  record,
  safeParse,
  string,
  unknown,
} from 'valibot'

import { migratePageRef } from './page-names.ts'

/** Raise it when the stored form of a run or a draft changes, and convert the earlier form in `migrateKeptItem`. */
export const KEPT_ITEM_VERSION = 1

/** A run or a draft in browser storage. */
export interface KeptItem {
  readonly version: typeof KEPT_ITEM_VERSION
  readonly id: string
  /** The key of its copy in localStorage. */
  readonly copy: string
  /** In Unix milliseconds. */
  readonly savedAt: number
  /** 1 if a later version of it could not be stored. It is a digit, so that full storage has room to change it. */
  readonly outdated: 0 | 1
  readonly value: unknown
}

const KEPT_ITEM = object({
  version: literal(KEPT_ITEM_VERSION),
  id: string(),
  copy: string(),
  savedAt: number(),
  outdated: optional(picklist([0, 1]), 0),
  value: unknown(),
})

/** Returns a stored run or draft in today's form, or null if it is damaged or from a later release. */
export function migrateKeptItem(json: unknown): KeptItem | null {
  const parsed = safeParse(KEPT_ITEM, json)
  return parsed.success ? parsed.output : null
}

/**
 * Returns the draft that release 1.0 has left in a tab, or null.
 * @param take Reads a key of the tab's storage as JSON, and removes it.
 */
export function migrateTabDraft(name: string, take: (key: string) => unknown): unknown {
  const parsed = safeParse(object({ state: unknown() }), take(`draft.${name}`))
  return parsed.success ? parsed.output.state : null
}

export const PROGRESS_VERSION = 1

/** The progress through the guide. `seen` has entries such as `lesson:votes`, and `step` counts from 0. */
export interface StoredProgress {
  readonly version: typeof PROGRESS_VERSION
  readonly seen: readonly string[]
  /** The furthest step that was reached in order in each story, by the same keys. */
  readonly reached: Readonly<Record<string, number>>
  readonly last: {
    readonly kind: string
    readonly id: string
    readonly list?: string | undefined
    readonly step: number
  } | null
}

/** Release 1.0 wrote neither `version` nor `reached`. */
const PROGRESS = object({
  seen: fallback(array(unknown()), []),
  reached: fallback(record(string(), number()), {}),
  last: fallback(
    nullable(object({ kind: string(), id: string(), list: optional(string()), step: number() })),
    null,
  ),
})

/**
 * Returns stored progress in today's form. A bookmark in a deleted page moves to the start of its successor. Having finished
 * that page does not finish the successor.
 */
export function migrateProgress(json: unknown): StoredProgress {
  const parsed = safeParse(PROGRESS, json)
  const { seen, reached, last } = parsed.success ? parsed.output : { seen: [], reached: {}, last: null }
  const page = last && migratePageRef(last)
  const hasMoved = page !== null && (page.kind !== last?.kind || page.id !== last.id)
  return {
    version: PROGRESS_VERSION,
    seen: seen.filter((key) => typeof key === 'string'),
    reached: last === null || hasMoved ? reached : { [`${last.kind}:${last.id}`]: last.step, ...reached },
    last: hasMoved ? { kind: page.kind, id: page.id, step: 0 } : last,
  }
}
