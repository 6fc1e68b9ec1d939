/** The texts of `guide/zh` by their paths: the build makes one part of them. */
export const PAGES = import.meta.glob<string>('../../../../guide/zh/*.md', {
  query: '?raw',
  import: 'default',
  eager: true,
})
