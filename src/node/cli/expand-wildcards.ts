import { existsSync } from 'node:fs'
import { isAbsolute } from 'node:path'
import { convertPathToPattern, globSync } from 'tinyglobby'

/**
 * Replaces each argument that has a `*` with the files that it matches, in sorted order, because cmd and PowerShell leave
 * that to the program. An argument stays as it is if it names a file or matches none. No other character is special.
 */
export function expandWildcards(args: readonly string[]): readonly string[] {
  return args.flatMap((arg) => {
    if (!arg.includes('*') || existsSync(arg)) return arg
    const pattern = arg.split('*').map(convertPathToPattern).join('*')
    const files = globSync(pattern, { absolute: isAbsolute(arg), expandDirectories: false })
    return files.length === 0 ? arg : files.toSorted()
  })
}
