import { LANGS } from '../../../src/web/i18n/catalogue.ts'
import { carry, plain } from '../../../src/web/i18n/part.ts'
import { committedAgain } from '../../../src/web/i18n/captions/log.ts'
import { sentence } from '../../../src/web/i18n/captions/sentence.ts'
import { sayCard, sayFact } from '../../../src/web/i18n/explain/say.ts'
import type { Claim } from '../../../src/model/claims/claim.ts'

type Path = readonly string[]
type Data = Readonly<Record<string, unknown>>

export interface Forged<T> {
  /** `vote.own.index`; `*` for whichever place of a list. */
  readonly field: string
  readonly data: T
}

/** Makes data with one fact changed, for tests of those who hold claims against a run: what nobody holds may be false. */
export class Forger {
  /** What a field was before: for a name another name, for a reason another reason. */
  private readonly seen = new Map<string, Map<string, unknown>>()

  /** All that differs from `data` in a single one of the facts that `say` reads, and says something else. */
  forge<T extends { readonly kind: string }>(data: T, say: (data: T) => string): readonly Forged<T>[] {
    const said = say(data)
    return pathsRead(data, say).flatMap((path) => {
      const field = `${data.kind}.${path.map((key) => (/^\d+$/.test(key) ? '*' : key)).join('.')}`
      return this.othersOf(field, valueAt(data, path))
        .map((other): Forged<T> => ({ field, data: withValue(data, path, other) as T }))
        .filter((forged) => ![said, null].includes(tried(() => say(forged.data))))
    })
  }

  private othersOf(field: string, value: unknown): readonly unknown[] {
    if (typeof value === 'boolean') return [!value]
    if (typeof value === 'number') return value === 0 ? [1] : [value + 1, value - 1]
    const seen = this.seen.get(field) ?? new Map<string, unknown>()
    this.seen.set(field, seen.set(JSON.stringify(value), value))
    return [...seen.values()].filter((other) => other !== value)
  }
}

/** null for what cannot be: a kind of claim without what only another kind has. */
export function tried<T>(make: () => T): T | null {
  try {
    return make()
  } catch {
    return null
  }
}

/** All that the page can say of a claim: its sentence, and the question and answer of its card if it has one. */
export function wordsOf(claim: Claim, isAsked: boolean): string {
  return LANGS.flatMap((lang) => {
    const said = 'id' in claim ? sentence(claim, lang) : sayFact(claim, lang)
    const again = claim.kind === 'committed' ? committedAgain[lang](carry(claim)) : null
    const card = isAsked ? sayCard({ of: claim, more: [], counts: [], rule: 'commit' }, lang) : null
    return [said, again, card?.title, card?.text].map((parts) => plain(parts ?? []))
  }).join('\n')
}

/** The fields that are read, down to numbers, names, and yes or no. */
function pathsRead<T extends object>(data: T, say: (data: T) => string): readonly Path[] {
  const paths = new Map<string, Path>()
  const watched = (part: object, at: Path): object =>
    new Proxy(part, {
      get(target, key): unknown {
        const value: unknown = Reflect.get(target, key)
        if (typeof key !== 'string' || value === undefined || typeof value === 'function') return value
        const path = [...at, key]
        if (typeof value === 'object' && value !== null) return watched(value, path)
        if (key !== 'kind') paths.set(path.join('.'), path)
        return value
      },
    })
  say(watched(data, []) as T)
  return [...paths.values()]
}

function valueAt(data: unknown, path: Path): unknown {
  return path.reduce<unknown>((value, key) => (value as Data | null)?.[key], data)
}

function withValue(data: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value
  if (!Array.isArray(data)) return { ...(data as Data), [key]: withValue((data as Data)[key], rest, value) }
  const items: readonly unknown[] = data
  if (key !== 'length') return items.map((one, i) => (String(i) === key ? withValue(one, rest, value) : one))
  // One more, or one less.
  return (value as number) > items.length ? [...items, items.at(-1)] : items.slice(0, value as number)
}
