import type { BoltFile, ParsedBoltPage } from '../../src/etcd/backend/bolt-reader.ts'

type BoltPageKind = 'meta' | 'branch' | 'leaf' | 'overflow' | 'freelist' | 'free'

/**
 * The kind of every page in a db file, and the pages that belong to one bucket's tree. A page that no tree reaches is
 * free.
 */
export interface BoltPageMap {
  /** The kind of each page, indexed by page ID up to the high-water mark. */
  readonly kinds: readonly BoltPageKind[]
  readonly bucketPages: ReadonlySet<number>
  /** The bucket's branch pages by level, from the root down. */
  readonly levels: readonly (readonly ParsedBoltPage[])[]
  /** The bucket's leaf pages in key order. A leaf with ID 0 is stored inline in the root bucket. */
  readonly leaves: readonly ParsedBoltPage[]
}

export function buildBoltPageMap(file: BoltFile, bucket: string): BoltPageMap {
  const kinds: BoltPageKind[] = Array.from({ length: file.pages.highWater }, (_, id) =>
    id < 2 ? 'meta' : 'free',
  )
  if (file.freelist !== null) kinds[file.freelist] = 'freelist'
  const bucketPages = new Set<number>()
  const levels: ParsedBoltPage[][] = []
  const leaves: ParsedBoltPage[] = []
  const walk = (page: ParsedBoltPage, wanted: boolean, level: number): void => {
    for (let i = page.id === 0 ? page.span : 0; i < page.span; i++) {
      kinds[page.id + i] = i > 0 ? 'overflow' : page.leaf ? 'leaf' : 'branch'
    }
    if (wanted && page.id !== 0) bucketPages.add(page.id)
    if (wanted && page.leaf && page.items.length > 0) leaves.push(page)
    if (wanted && !page.leaf) levels[level] = [...(levels[level] ?? []), page]
    for (const { key, child, bucket: inner } of page.items) {
      if (child !== null) walk(child, wanted, level + 1)
      if (inner !== null) walk(inner, String.fromCharCode(...key) === bucket, 0)
    }
  }
  walk(file.root, false, 0)
  return { kinds, bucketPages, levels, leaves }
}
