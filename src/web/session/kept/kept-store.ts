import { createStore } from 'zustand/vanilla'

import { migrateKeptItem, type KeptItem, KEPT_ITEM_VERSION } from '../../../migrations/kept-items.ts'
import {
  listStoredKeys,
  readStoredJson,
  writeBrowserStorage,
  writeMakingRoom,
  type StorageScope,
} from '../store/browser-storage.ts'

/** One kind of kept item, such as runs or drafts. */
export interface KeptKind<T> {
  /** Part of each storage key. */
  readonly name: string
  /** How long an item lasts: until a reload, until its tab closes, or beyond that. */
  lasts(value: T): 'page' | StorageScope
  /** The number of items that are kept of each group, in a tab and in the browser. */
  readonly limit: number
  /** A new item displaces only an old one of its own group. */
  groupOf(value: T): string
  /** Returns whether nothing is lost if `value` replaces `older`. */
  includes(value: T, older: T): boolean
  toJson(value: T): unknown
  /** Returns null for a damaged item. */
  parse(json: unknown): T | null
  /** Lists the storage keys that may be deleted to make room for `value`, in that order. */
  listExpendable(value: T, scope: StorageScope): readonly string[]
  /** Returns the file that the page offers while an item cannot be stored. */
  toFile(value: T): File
}

export interface Saved<T> {
  /** Identifies the item within a tab. */
  readonly id: string
  /** In Unix milliseconds. */
  readonly savedAt: number
  /** Whether it lacks later changes, which could not be stored. */
  readonly isOutdated: boolean
  readonly value: T
}

/** `copy` is the key of its copy in localStorage. */
type Item<T> = Saved<T> & Pick<KeptItem, 'copy'>

/** An item whose latest version could not be stored. */
export interface UnsavedItem {
  readonly kind: string
  readonly id: string
  readonly toFile: () => File
}

/** The items that are not saved now, newest first. */
export const unsavedItems = createStore<{ readonly items: readonly UnsavedItem[] }>(() => ({ items: [] }))

export function createKeptId(): string {
  return crypto.getRandomValues(new Uint32Array(2)).join('-')
}

/**
 * Keeps the last few items of one kind. A tab owns its items, in sessionStorage, and writes a copy of each to localStorage
 * for later tabs. Those read the copies but continue under keys of their own, so tabs never overwrite each other's items.
 */
export class KeptStore<T> {
  private readonly kind: KeptKind<T>
  private readonly isPersistent: boolean
  private items: readonly Item<T>[]

  /** @param isPersistent If false, browser storage is neither read nor written. */
  constructor(kind: KeptKind<T>, isPersistent: boolean) {
    this.kind = kind
    this.isPersistent = isPersistent
    this.items = this.read('tab')
  }

  /** Lists this tab's items, newest first. */
  listOwn(): readonly Saved<T>[] {
    return this.items
  }

  /** Lists the items of other tabs, open or closed, that this one lacks, newest first. Each gets a new ID. */
  listOthers(): readonly Saved<T>[] {
    const isKnown = ({ copy, savedAt, value }: Item<T>): boolean =>
      this.items.some(
        (own) => (own.copy === copy && own.savedAt >= savedAt) || this.kind.includes(own.value, value),
      )
    return this.read('browser')
      .filter((item) => !isKnown(item))
      .map(({ savedAt, isOutdated, value }) => ({ id: createKeptId(), savedAt, isOutdated, value }))
  }

  /** Adds or updates an item, which becomes the newest. */
  save(id: string, value: T): void {
    const before = this.items.find((item) => item.id === id)
    const savedAt = Math.max(Date.now(), (this.items[0]?.savedAt ?? 0) + 1)
    const lasts = this.isPersistent ? this.kind.lasts(value) : 'page'
    const hasCopy = lasts === 'browser' && before !== undefined && this.ownsCopy(before)
    const copy = hasCopy ? before.copy : createKeptId()
    const item: Item<T> = { id, savedAt, isOutdated: false, value, copy }
    const all = [item, ...this.items.filter((other) => other !== before)]
    const surplus = this.listSurplus(all)
    this.items = all.filter((one) => !surplus.includes(one))
    for (const old of surplus) this.forget(old.id)
    if (lasts === 'page') return this.forget(id)
    const json = this.kind.toJson(value)
    const stored: KeptItem = { version: KEPT_ITEM_VERSION, id, copy, savedAt, outdated: 0, value: json }
    const text = JSON.stringify(stored)
    const write = (scope: StorageScope, key: string): boolean =>
      writeMakingRoom(this.keyOf(key), text, scope, () => this.kind.listExpendable(value, scope))
    const isInTab = write('tab', id)
    // An outdated item would win over the URL after a reload.
    if (!isInTab) this.erase('tab', id)
    const isSaved = lasts === 'tab' ? isInTab : write('browser', copy)
    if (isSaved && lasts === 'browser' && !hasCopy) this.pruneCopies(item)
    if (!isSaved && hasCopy) this.markOutdated(copy)
    this.setUnsaved(id, isSaved ? null : () => this.kind.toFile(value))
  }

  /** Deletes every item that `value` includes, from this tab and from the browser. Other open tabs keep their own. */
  remove(value: T): void {
    const isIncluded = (item: Item<T>): boolean => this.kind.includes(value, item.value)
    const own = this.items.filter(isIncluded)
    this.items = this.items.filter((item) => !own.includes(item))
    for (const { id } of own) this.forget(id)
    for (const { copy } of [...own, ...this.read('browser').filter(isIncluded)]) this.erase('browser', copy)
  }

  /** A duplicated tab inherits its items with their keys. The second of the two to save finds that the copy has changed. */
  private ownsCopy({ copy, savedAt }: Item<T>): boolean {
    const stored = migrateKeptItem(readStoredJson(this.keyOf(copy)))
    return stored?.savedAt === savedAt || stored?.outdated === 1
  }

  private markOutdated(copy: string): void {
    const stored = migrateKeptItem(readStoredJson(this.keyOf(copy)))
    if (stored?.outdated === 0)
      writeBrowserStorage(this.keyOf(copy), JSON.stringify({ ...stored, outdated: 1 }))
  }

  /** Lists an item among the unsaved ones, or with null takes it off that list. */
  private setUnsaved(id: string, toFile: UnsavedItem['toFile'] | null): void {
    const { items } = unsavedItems.getState()
    const others = items.filter((item) => item.id !== id)
    if (toFile !== null) unsavedItems.setState({ items: [{ kind: this.kind.name, id, toFile }, ...others] })
    else if (others.length < items.length) unsavedItems.setState({ items: others })
  }

  /** Removes an item from this tab's storage. */
  private forget(id: string): void {
    this.erase('tab', id)
    this.setUnsaved(id, null)
  }

  private pruneCopies(added: Item<T>): void {
    const others = this.read('browser', added.copy)
    const distinct = others.filter(({ value }) => !this.kind.includes(added.value, value))
    const surplus = this.listSurplus([added, ...distinct])
    for (const old of others)
      if (!distinct.includes(old) || surplus.includes(old)) this.erase('browser', old.copy)
  }

  /** Returns the items of a list, newest first, that exceed the limit of their group. */
  private listSurplus(items: readonly Item<T>[]): readonly Item<T>[] {
    const groups = items.map(({ value }) => this.kind.groupOf(value))
    return items.filter(
      (_, i) => groups.slice(0, i).filter((group) => group === groups[i]).length >= this.kind.limit,
    )
  }

  private read(scope: StorageScope, except?: string): readonly Item<T>[] {
    return this.isPersistent ? readStoredItems(this.kind, scope, except) : []
  }

  private erase(scope: StorageScope, key: string): void {
    if (this.isPersistent) writeBrowserStorage(this.keyOf(key), null, scope)
  }

  private keyOf(key: string): string {
    return toStorageKey(this.kind, key)
  }
}

/**
 * Reads the stored items of a kind with their storage keys, newest first. Those that this version cannot read stay in
 * storage, untouched.
 * @param except The ID or the copy of an item that need not be parsed.
 */
export function readStoredItems<T>(
  kind: KeptKind<T>,
  scope: StorageScope,
  except?: string,
): readonly (Item<T> & { readonly key: string })[] {
  return listStoredKeys(toStorageKey(kind, ''), scope)
    .filter((key) => except === undefined || key !== toStorageKey(kind, except))
    .flatMap((key) => {
      const stored = migrateKeptItem(readStoredJson(key, scope))
      const value = stored && kind.parse(stored.value)
      if (stored === null || value === null) return []
      const { id, savedAt, copy, outdated } = stored
      return [{ key, id, savedAt, copy, isOutdated: outdated === 1, value }]
    })
    .sort((a, b) => b.savedAt - a.savedAt)
}

function toStorageKey({ name }: { readonly name: string }, key: string): string {
  return `work.${name}.${key}`
}
