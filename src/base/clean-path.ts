/** The one name of a file or folder that `./a//b/` is another name of: `a/b`. */
export function cleanPath(path: string): string {
  const parts = path.split('/').filter((part, place) => part !== '.' && (part !== '' || place === 0))
  return parts.join('/') || path
}
