import { create, type StoreApi, type UseBoundStore } from 'zustand'

import { migrateTabDraft } from '../../../migrations/stored-work.ts'
import {
  mayUseBrowserStorage,
  readStoredJson,
  type StorageScope,
  writeBrowserStorage,
} from '../../../web/session/store/browser-storage.ts'
import { createWorkId, type Saved, WorkStore } from '../../../web/session/work/work-store.ts'

/** Each tab in which a text is edited adds a draft. */
const KEPT_DRAFTS = 20

interface DraftKind<T, Field extends keyof T> {
  readonly name: string
  readonly empty: T
  /** The fields that are stored, which must be strings or numbers. The first is the text, and a change of it saves them. */
  readonly fields: readonly [Field, ...Field[]]
  /** How long a draft lasts. */
  readonly lasts: (draft: Pick<T, Field>) => StorageScope
}

export interface DraftStore<T, Draft> {
  readonly useDraft: UseBoundStore<StoreApi<T>>
  /** Opens another draft, and keeps the open one. With the `id` of a listed draft, it continues that one. */
  readonly open: (draft: Draft, id?: string) => void
  /** Lists the drafts that outlast their tab, newest first, except the open one. */
  readonly listOthers: () => readonly Saved<Draft>[]
}

/** Creates the state of an editor. It starts with this tab's draft, or else with the latest in the browser. */
export function createDraftStore<T extends object, Field extends keyof T & string>({
  name,
  empty,
  fields,
  lasts,
}: DraftKind<T, Field>): DraftStore<T, Pick<T, Field>> {
  type Draft = Pick<T, Field>
  const [text] = fields
  const pick = (state: Draft) => Object.fromEntries(fields.map((field) => [field, state[field]])) as Draft
  const parse = (json: unknown): Draft | null =>
    fields.every((field) => typeof (json as Partial<Draft> | null)?.[field] === typeof empty[field])
      ? pick(json as Draft)
      : null
  const drafts = new WorkStore<Draft>(
    {
      name,
      limit: KEPT_DRAFTS,
      lasts,
      groupOf: lasts,
      includes: (draft, older) => draft[text] === older[text],
      toJson: pick,
      parse,
    },
    mayUseBrowserStorage(),
  )
  const migrated = parse(migrateTabDraft(name, takeFromTab))
  if (migrated !== null) drafts.save(createWorkId(), migrated)
  const [own] = drafts.listOwn()
  const latest = own ?? drafts.listOthers()[0]
  let id = latest?.id ?? createWorkId()
  // The other tab's draft stays as it is, and a reload must not bring a later one here.
  if (own === undefined && latest !== undefined) drafts.save(id, latest.value, 'tab')
  const useDraft = create<T>(() => ({ ...empty, ...latest?.value }))
  useDraft.subscribe((now, before) => {
    if (now[text] !== before[text]) drafts.save(id, pick(now))
  })
  return {
    useDraft,
    open: (draft, next = createWorkId()) => {
      id = next
      useDraft.setState(draft as Partial<T>)
    },
    listOthers: () =>
      [...drafts.listOwn(), ...drafts.listOthers()]
        .filter(({ value }) => lasts(value) === 'browser' && value[text] !== useDraft.getState()[text])
        .sort((a, b) => b.savedAt - a.savedAt),
  }
}

function takeFromTab(key: string): unknown {
  const value = readStoredJson(key, 'tab')
  writeBrowserStorage(key, null, 'tab')
  return value
}
