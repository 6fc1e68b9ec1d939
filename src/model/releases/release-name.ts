import { ok, err, type Result } from '../../base/result.ts'

/** The minor versions of etcd that a member can run, oldest first. */
export const MINOR_VERSIONS = ['3.4', '3.5', '3.6', '3.7'] as const

export type MinorVersion = (typeof MINOR_VERSIONS)[number]

/** A specific etcd patch release, such as `3.6.17`. */
export type EtcdRelease = `${MinorVersion}.${number}`

/** An etcd patch release, or a minor version as shorthand for its default patch. */
export type ReleaseName = EtcdRelease | MinorVersion

interface Patches {
  /** The newest known patch number. */
  readonly last: number
  /** The default patch number: the newest, except for 3.4, where it is the one that Debian ships. */
  readonly defaultPatch: number
}

const PATCHES: Readonly<Record<MinorVersion, Patches>> = {
  '3.4': { last: 45, defaultPatch: 23 },
  '3.5': { last: 37, defaultPatch: 37 },
  '3.6': { last: 18, defaultPatch: 18 },
  '3.7': { last: 5, defaultPatch: 5 },
}

/** The default release of every run. */
export const DEFAULT_RELEASE: EtcdRelease = defaultPatchRelease('3.7')

export function defaultPatchRelease(minor: MinorVersion): EtcdRelease {
  return `${minor}.${PATCHES[minor].defaultPatch}`
}

/** Resolves a release name to a patch release. A minor version becomes its default patch. */
export function resolveRelease(name: ReleaseName): EtcdRelease {
  return isMinor(name) ? defaultPatchRelease(name) : name
}

/** Parses a release such as `3.6.17`, or `3.6` for its default patch. The error message has no final period. */
export function parseRelease(text: string): Result<EtcdRelease> {
  if (isMinor(text)) return ok(defaultPatchRelease(text))
  const minor = MINOR_VERSIONS.find((one) => text.startsWith(`${one}.`))
  const patch = minor === undefined ? '' : text.slice(minor.length + 1)
  return minor !== undefined && /^(0|[1-9]\d?)$/.test(patch) && Number(patch) <= PATCHES[minor].last
    ? ok<EtcdRelease>(`${minor}.${Number(patch)}`)
    : err(
        `there is no etcd "${text.slice(0, 40)}" here: it is ${MINOR_VERSIONS.join(', ')} or one of ${KNOWN_RANGES}`,
      )
}

/** Returns every known patch release, oldest first. */
export function allReleases(): readonly EtcdRelease[] {
  return MINOR_VERSIONS.flatMap((minor) =>
    Array.from({ length: PATCHES[minor].last + 1 }, (_, patch): EtcdRelease => `${minor}.${patch}`),
  )
}

const KNOWN_RANGES = MINOR_VERSIONS.map((minor) => `${minor}.0 to ${minor}.${PATCHES[minor].last}`).join(', ')

export function minorVersionOf(name: ReleaseName): MinorVersion {
  return MINOR_VERSIONS.find((minor) => name === minor || name.startsWith(`${minor}.`)) ?? '3.4'
}

export function patchNumberOf(release: EtcdRelease): number {
  return Number(release.split('.')[2])
}

/** Compares two releases: negative if `a` is older, 0 if equal, positive if newer. */
export function compareReleases(a: EtcdRelease, b: EtcdRelease): number {
  return (
    MINOR_VERSIONS.indexOf(minorVersionOf(a)) - MINOR_VERSIONS.indexOf(minorVersionOf(b)) ||
    patchNumberOf(a) - patchNumberOf(b)
  )
}

function isMinor(text: string): text is MinorVersion {
  return (MINOR_VERSIONS as readonly string[]).includes(text)
}
