/**
 * Lazy loaders for the pages in `guide/en`, by path, one chunk each. The `alone` query keeps them out of the
 * whole-guide chunk.
 */
export const PAGE_LOADERS = import.meta.glob<string>('../../../../guide/en/*.md', {
  query: '?raw&alone',
  import: 'default',
})
