import { readdirSync } from 'node:fs'
import { basename, sep } from 'node:path'

/**
 * Lists the Markdown pages in a language's folder, such as `guide/en`, and in all its subfolders. Throws if two have the
 * same name, because a page's name is its ID.
 * @returns Each page's path relative to the folder, with forward slashes, keyed and sorted by page name.
 */
export function listGuidePages(folder: string): ReadonlyMap<string, string> {
  const paths = new Map<string, string>()
  for (const file of readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()) {
    if (!file.endsWith('.md')) continue
    const name = basename(file, '.md')
    const path = file.replaceAll(sep, '/')
    const other = paths.get(name)
    if (other !== undefined) throw new Error(`${folder} has two pages named "${name}": ${other} and ${path}`)
    paths.set(name, path)
  }
  return new Map([...paths].sort(([a], [b]) => (a < b ? -1 : 1)))
}
