import { create, type StoreApi, type UseBoundStore } from 'zustand'

import { migrateTabDraft } from '../../../migrations/kept-items.ts'
import {
  mayUseBrowserStorage,
  readStoredJson,
  requestPersistentStorage,
  type StorageScope,
  writeBrowserStorage,
} from '../../../web/session/store/browser-storage.ts'
import { listOldRunKeys } from '../../../web/session/kept/kept-run.ts'
import { createKeptId, type Saved, KeptStore } from '../../../web/session/kept/kept-store.ts'

/** Each tab in which a text is edited adds a draft. */
const KEPT_DRAFTS = 20

interface DraftKind<T, Field extends keyof T> {
  readonly name: string
  readonly empty: T
  /** The fields that are stored, which must be strings or numbers. The first is the text, and a change of it saves them. */
  readonly fields: readonly [Field, ...Field[]]
  /** How long a draft lasts. */
  readonly lasts: (draft: Pick<T, Field>) => StorageScope
  /** The name of the file that is offered while the text cannot be stored. */
  readonly fileName: string
}

export interface DraftStore<T, Draft> {
  readonly useDraft: UseBoundStore<StoreApi<T>>
  /** Opens another draft, and keeps the open one. With the `id` of a listed draft, it continues that one. */
  readonly open: (draft: Draft, id?: string) => void
  /** Lists the drafts that outlast their tab, newest first. */
  readonly list: () => readonly Saved<Draft>[]
  /** Deletes a draft from the browser. If it is open, the editor starts over. */
  readonly remove: (draft: Draft) => void
}

/** Creates the state of an editor. It starts with this tab's draft. Another tab's may be someone else's, so it opens only when asked. */
export function createDraftStore<T extends object, Field extends keyof T & string>({
  name,
  empty,
  fields,
  lasts,
  fileName,
}: DraftKind<T, Field>): DraftStore<T, Pick<T, Field>> {
  type Draft = Pick<T, Field>
  const [text] = fields
  const pick = (state: Draft) => Object.fromEntries(fields.map((field) => [field, state[field]])) as Draft
  const parse = (json: unknown): Draft | null =>
    fields.every((field) => typeof (json as Partial<Draft> | null)?.[field] === typeof empty[field])
      ? pick(json as Draft)
      : null
  const drafts = new KeptStore<Draft>(
    {
      name,
      limit: KEPT_DRAFTS,
      lasts,
      groupOf: lasts,
      includes: (draft, older) => draft[text] === older[text],
      toJson: pick,
      parse,
      listExpendable: (_, scope) => listOldRunKeys(scope),
      toFile: (draft) => new File([String(draft[text])], fileName, { type: 'text/plain;charset=utf-8' }),
    },
    mayUseBrowserStorage(),
  )
  const migrated = parse(migrateTabDraft(name, takeFromTab))
  if (migrated !== null) drafts.save(createKeptId(), migrated)
  const [latest] = drafts.listOwn()
  let id = latest?.id ?? createKeptId()
  const useDraft = create<T>(() => ({ ...empty, ...latest?.value }))
  useDraft.subscribe((now, before) => {
    if (now[text] === before[text]) return
    drafts.save(id, pick(now))
    if (lasts(now) === 'browser') requestPersistentStorage()
  })
  const open = (draft: Draft, next = createKeptId()): void => {
    id = next
    useDraft.setState(draft as Partial<T>)
  }
  return {
    useDraft,
    open,
    list: () =>
      [...drafts.listOwn(), ...drafts.listOthers()]
        .filter(({ value }) => lasts(value) === 'browser')
        .sort((a, b) => b.savedAt - a.savedAt),
    remove: (draft) => {
      drafts.remove(draft)
      if (draft[text] === useDraft.getState()[text]) open(pick(empty))
    },
  }
}

function takeFromTab(key: string): unknown {
  const value = readStoredJson(key, 'tab')
  writeBrowserStorage(key, null, 'tab')
  return value
}
