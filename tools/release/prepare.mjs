/**
 * The `prepare` script, which is the only one that npm runs when it packs a git dependency. It writes the release's files
 * into `package/`, so that a site gets the same command from a git URL as from the tarball.
 */
import { isAbsolute } from 'node:path'

// `npm ci` and `npm link` run this script too, and need no package. Only packing sets this variable to a plain path.
if (isAbsolute(process.env.npm_package_resolved ?? '')) {
  const { writePackage } = await import('./write-package.ts')
  await writePackage()
}
