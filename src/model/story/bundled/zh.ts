/** The source of every page in `guide/zh`, by path, bundled into one chunk. */
export const PAGE_SOURCES = import.meta.glob<string>('../../../../guide/zh/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
})
