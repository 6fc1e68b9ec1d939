/** The texts of `guide/en` by their paths: the build makes one part of them. */
export const PAGES = import.meta.glob<string>('../../../../guide/en/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
})
