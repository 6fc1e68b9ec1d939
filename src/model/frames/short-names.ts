/** Shortens members' names where they are alike, so that they can still be told apart. */
import { isValidMemberName, splitAtHostNames } from '../input/member-name.ts'
import type { Name } from '../name.ts'
import { nextMemberName } from '../recording/default-members.ts'
import type { World } from './world.ts'

/** The length up to which a name stays whole in a text. */
const MAX_LABEL_LENGTH = 10

/** Matches a word, a number or a zone such as 1a in a name, with the punctuation before it. */
const TOKEN = /[^a-z\d]*(?:[a-z]+|\d+(?:[a-z]\b)?)/giy

/** Replaces each long member name in a text with its short form. */
export type NameShortener = (text: string) => string

export const KEEP_NAMES: NameShortener = (text) => text

/**
 * Returns a distinct label for each name, such as `12-34` for ip-10-0-12-34.ec2.internal. Names that begin with the same
 * word are shortened in the same way. If no distinct labels pass `fits`, they get the shortest ones.
 */
export function abbreviateNames(
  names: readonly Name[],
  fits: (label: string) => boolean,
): ReadonlyMap<Name, string> {
  const labels = new Map(names.map((name) => [name, name]))
  if (names.every(fits)) return labels
  const siteForms = listSiteForms(names)
  const bySite = siteForms.find((form) => form.every(fits)) ?? siteForms.at(-1)
  if (bySite !== undefined) return new Map(names.map((name, i) => [name, bySite[i] ?? name]))
  const stemOf = (name: Name): string => /^[a-z]*/i.exec(name)?.[0] ?? ''
  for (const stem of new Set(names.map(stemOf))) {
    const family = [...labels.keys()].filter((name) => stemOf(name) === stem)
    const others = [...labels].flatMap(([name, label]) => (family.includes(name) ? [] : [label]))
    const forms = listForms(family).filter(
      (form) => new Set(['', '…', ...form, ...others]).size === labels.size + 2,
    )
    const chosen =
      forms.find((form) => form.every(fits)) ?? forms.toSorted((a, b) => maxLength(a) - maxLength(b))[0]
    for (const [i, name] of family.entries()) labels.set(name, chosen?.[i] ?? name)
  }
  return labels
}

/** Returns distinct labels such as `fra-1` and `f1` for names that are numbered per site, where a number alone is ambiguous, or per zone. */
function listSiteForms(names: readonly Name[]): readonly (readonly string[])[] {
  const pattern = /^([a-z])([a-z]*)(?![a-z])[^.]*?(?<!\d)(\d+[a-z]?)(\.[a-z].*)?$/i
  const format = (template: string) => names.map((name) => name.replace(pattern, template))
  const isDistinct = (form: readonly string[]): boolean => new Set(form).size === new Set(names).size
  const numbers = format('$3')
  const spansRegions = new Set(format('$1$2')).size > 1 && numbers.every((one) => /^\d+[a-z]$/i.test(one))
  return isDistinct(numbers) && !spansRegions ? [] : ['$1$2-$3', '$1$3'].map(format).filter(isDistinct)
}

function maxLength(items: readonly { readonly length: number }[]): number {
  return Math.max(...items.map(({ length }) => length))
}

/** Returns the ways to label similar names, best first. Each has one label per name, which may not be distinct. */
function listForms(names: readonly Name[]): readonly (readonly string[])[] {
  const hosts = names.map((name) => name.replace(/\.[a-z].*/i, ''))
  const tokens = (new Set(hosts).size === names.length ? hosts : names).map(
    (name): readonly string[] => name.match(TOKEN) ?? [],
  )
  const differing = [...Array(maxLength(tokens)).keys()].filter((i) =>
    tokens.some((one) => one[i] !== tokens[0]?.[i]),
  )
  const [first = 0, last = Infinity] = [differing[0], differing.at(-1)]
  const pick = (keeps: (i: number) => boolean): readonly string[] =>
    tokens.map((one) =>
      one
        .filter((_, i) => keeps(i))
        .join('')
        .replace(/^[_.-]+/, ''),
    )
  const cores = pick((i) => i >= first && i <= last)
  // A number on its own would read as a term or an index.
  const mark = (form: readonly string[]) => form.map((label) => label.replace(/^(\d+|.)$/, '…$1'))
  const parts = [
    cores,
    pick((i) => differing.includes(i)),
    ...differing.map((from) => pick((i) => i >= from && i <= last)),
    ...differing.map((only) => pick((i) => i === only)),
  ]
  const cuts = [9, 6, 4, 3, 2, 1].flatMap((length) => [
    names.map((name) => (name.length > length + 1 ? `${name.slice(0, length)}…` : name)),
    cores.map((core) => (core.length > length + 1 ? `${core.slice(0, length)}…` : core)),
    cores.map((core) => (core.length > length + 1 ? `…${core.slice(-length)}` : core)),
  ])
  return [
    names,
    hosts,
    ...(first === last ? [pick((i) => i === first - 1 || i === first)] : []),
    ...parts.map(mark),
    ...parts,
    // Half of a number is another number.
    ...(cores.some((core) => /[a-z]|\d{4}/i.test(core)) ? cuts : []),
  ]
}

const MAX_CACHED_SHORTENERS = 32
const shorteners = new Map<string, NameShortener>()

/** Returns the shortener for these members and the next one. It keeps its identity while they stay the same. */
export function createNameShortener(names: readonly Name[]): NameShortener {
  const fits = (label: string): boolean => label.length <= MAX_LABEL_LENGTH
  if (names.every(fits)) return KEEP_NAMES
  const key = names.join()
  const cached = shorteners.get(key)
  if (cached !== undefined) return cached
  const labels = abbreviateNames([...names, nextMemberName(names)], fits)
  const shorten: NameShortener = (text) =>
    splitAtHostNames(text)
      .map((word) => labels.get(word) ?? word)
      .join('')
  if (shorteners.size >= MAX_CACHED_SHORTENERS) shorteners.clear()
  shorteners.set(key, shorten)
  return shorten
}

/** Returns the shortener for a world's members, and those that a client has asked to add. */
export function getNameShortener({ members, clients }: World): NameShortener {
  const names = members.map(({ name }) => name)
  for (const { requests } of clients)
    for (const { what } of requests)
      if (what.verb === 'member-add' && !names.includes(what.name) && isValidMemberName(what.name))
        names.push(what.name)
  return createNameShortener(names)
}

/** Returns a translator whose texts have short names. */
export function withShortNames<T extends (...args: never[]) => string>(t: T, shorten: NameShortener): T {
  return shorten === KEEP_NAMES ? t : Object.assign((...args: never[]) => shorten(t(...args)), t)
}
