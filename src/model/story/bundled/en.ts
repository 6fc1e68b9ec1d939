/** The source of every page in `guide/en`, by path, bundled into one chunk. */
export const PAGE_SOURCES = import.meta.glob<string>('../../../../guide/en/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
})
