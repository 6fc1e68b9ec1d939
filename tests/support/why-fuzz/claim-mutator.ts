import { LANGS } from '../../../src/base/lang.ts'
import { partsToPlainText } from '../../../src/i18n/text-part.ts'
import { formatWhyCard, formatClusterStateClaim } from '../../../src/i18n/format-why-card.ts'
import { formatEventCaption, formatStorageText } from '../../../src/i18n/captions.ts'
import type { Claim } from '../../../src/model/claims/claim.ts'
import { isStorageEvent } from '../../../src/model/events/storage-topics.ts'

type Path = readonly string[]
type Data = Readonly<Record<string, unknown>>

export interface ClaimMutation<T> {
  /** Path of the changed field, such as `vote.own.index`. `*` stands for any array index. */
  readonly field: string
  readonly data: T
}

/**
 * Mutates one field of a claim at a time, to test the claim checkers: a field that no checker verifies could be false
 * unnoticed.
 */
export class ClaimMutator {
  /** The values seen so far for each field. They serve as replacements, so a name is replaced by another name. */
  private readonly seen = new Map<string, Map<string, unknown>>()

  /** Returns every variant of `data` that differs in one field that `render` reads, and that renders differently. */
  mutate<T extends { readonly kind: string }>(
    data: T,
    render: (data: T) => string,
  ): readonly ClaimMutation<T>[] {
    const text = render(data)
    return pathsRead(data, render).flatMap((path) => {
      const field = `${data.kind}.${path.map((key) => (/^\d+$/.test(key) ? '*' : key)).join('.')}`
      return this.alternativesFor(field, valueAt(data, path))
        .map((other): ClaimMutation<T> => ({ field, data: withValue(data, path, other) as T }))
        .filter((mutation) => ![text, null].includes(tryOrNull(() => render(mutation.data))))
    })
  }

  private alternativesFor(field: string, value: unknown): readonly unknown[] {
    if (typeof value === 'boolean') return [!value]
    if (typeof value === 'number') return value === 0 ? [1] : [value + 1, value - 1]
    const seen = this.seen.get(field) ?? new Map<string, unknown>()
    this.seen.set(field, seen.set(JSON.stringify(value), value))
    return [...seen.values()].filter((other) => other !== value)
  }
}

/** Returns the result of `make`, or null if it throws, as it does for a mutated claim that lacks a required field. */
export function tryOrNull<T>(make: () => T): T | null {
  try {
    return make()
  } catch {
    return null
  }
}

/**
 * Returns all text that the page can show for a claim, in every language: its caption and, optionally, its why-card.
 */
export function renderClaimText(claim: Claim, includesCard: boolean): string {
  return LANGS.flatMap((lang) => {
    const text = 'id' in claim ? formatEventCaption(claim, lang) : formatClusterStateClaim(claim, lang)
    const card = includesCard
      ? formatWhyCard({ subject: claim, relatedFacts: [], counts: [], rule: 'commit' }, lang)
      : null
    const inside = 'id' in claim && isStorageEvent(claim) ? formatStorageText(claim, 'caption', lang) : null
    return [text, inside, card?.title, card?.text].map((parts) => partsToPlainText(parts ?? []))
  }).join('\n')
}

/** Returns the paths of the primitive fields that `render` reads. */
function pathsRead<T extends object>(data: T, render: (data: T) => string): readonly Path[] {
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
  render(watched(data, []) as T)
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
  // Mutating `length` adds or removes one item.
  return (value as number) > items.length ? [...items, items.at(-1)] : items.slice(0, value as number)
}
