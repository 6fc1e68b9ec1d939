/** Normalizes a path by dropping `.` segments and redundant slashes: `./a//b/` becomes `a/b`. */
export function cleanPath(path: string): string {
  const parts = path.split('/').filter((part, index) => part !== '.' && (part !== '' || index === 0))
  return parts.join('/') || path
}
