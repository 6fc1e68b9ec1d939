/** The texts of `guide/en` by their paths, each a part of its own. The query keeps them apart from those of the whole guide. */
export const EACH_PAGE = import.meta.glob<string>('../../../../guide/en/*.md', {
  query: '?raw&alone',
  import: 'default',
})
