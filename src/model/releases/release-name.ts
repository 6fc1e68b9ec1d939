import { ok, refuse, type Result } from '../../base/result.ts'

/** Minor releases of etcd that a member can run, oldest first. */
export const MINORS = ['3.4', '3.5', '3.6', '3.7'] as const

export type Minor = (typeof MINORS)[number]

/** A release of etcd: one patch of a minor, `3.6.17`. */
export type Release = `${Minor}.${number}`

/** A release, or a minor, which stands for its usual patch. */
export type ReleaseName = Release | Minor

interface Patches {
  /** The newest one that is known here. */
  readonly last: number
  /** What the minor stands for: the newest; of 3.4 the one that Debian ships. */
  readonly usual: number
}

const PATCHES: Readonly<Record<Minor, Patches>> = {
  '3.4': { last: 45, usual: 23 },
  '3.5': { last: 37, usual: 37 },
  '3.6': { last: 17, usual: 17 },
  '3.7': { last: 4, usual: 4 },
}

/** The default release of every run. */
export const NEWEST: Release = usualPatch('3.7')

export function usualPatch(minor: Minor): Release {
  return `${minor}.${PATCHES[minor].usual}`
}

/** The release that a name stands for. */
export function releaseNamed(name: ReleaseName): Release {
  return isMinor(name) ? usualPatch(name) : name
}

/** `3.6.17`, or `3.6` for its usual patch. Refuses in one sentence that ends without a stop. */
export function parseRelease(text: string): Result<Release> {
  if (isMinor(text)) return ok(usualPatch(text))
  const minor = MINORS.find((one) => text.startsWith(`${one}.`))
  const patch = minor === undefined ? '' : text.slice(minor.length + 1)
  return minor !== undefined && /^(0|[1-9]\d?)$/.test(patch) && Number(patch) <= PATCHES[minor].last
    ? ok<Release>(`${minor}.${Number(patch)}`)
    : refuse(`there is no etcd "${text.slice(0, 40)}" here: it is ${MINORS.join(', ')} or one of ${KNOWN}`)
}

/** Every patch of every minor, oldest first. */
export function allReleases(): readonly Release[] {
  return MINORS.flatMap((minor) =>
    Array.from({ length: PATCHES[minor].last + 1 }, (_, patch): Release => `${minor}.${patch}`),
  )
}

const KNOWN = MINORS.map((minor) => `${minor}.0 to ${minor}.${PATCHES[minor].last}`).join(', ')

export function minorNameOf(name: ReleaseName): Minor {
  return MINORS.find((minor) => name === minor || name.startsWith(`${minor}.`)) ?? '3.4'
}

export function patchOf(release: Release): number {
  return Number(release.split('.')[2])
}

/** Below 0 when `a` is the older one. */
export function compareReleases(a: Release, b: Release): number {
  return MINORS.indexOf(minorNameOf(a)) - MINORS.indexOf(minorNameOf(b)) || patchOf(a) - patchOf(b)
}

function isMinor(text: string): text is Minor {
  return (MINORS as readonly string[]).includes(text)
}
