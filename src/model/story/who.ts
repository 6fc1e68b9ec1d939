import type { MemberNow } from './moment.ts'
import { belongs, type StoryNow } from './now.ts'

/** Whom a condition is about, and the words behind. */
export interface Who {
  readonly rest: readonly string[]
  readonly zh: string
  /** `lead`, not `leads`. */
  readonly isMany: boolean
  readonly isSomebody: boolean
  readonly holds: (now: StoryNow, does: (member: MemberNow) => boolean) => boolean
  /** Whether the words speak of this member; of all, where they name nobody. */
  readonly names: (now: StoryNow, member: MemberNow) => boolean
}

const MEMBER = /^n\d{1,2}$/
const ANY = { isMany: false, isSomebody: false, names: () => true }

/** null where the words begin with nobody. */
export function whoOf(words: readonly string[]): Who | null {
  const [first = ''] = words
  const rest = words.slice(1)
  if (first === 'somebody')
    return { ...ANY, rest, zh: '有成员', isSomebody: true, holds: ({ m }, does) => m.members.some(does) }
  if (first === 'nobody')
    return { ...ANY, rest, zh: '没有成员', holds: ({ m }, does) => !m.members.some(does) }
  if (first === 'everybody')
    return { ...ANY, rest, zh: '每个成员', holds: ({ m }, does) => m.members.filter(belongs).every(does) }
  if (first === 'the leader')
    return {
      ...ANY,
      rest,
      zh: '领导者',
      holds: ({ m: { leader } }, does) => leader !== null && does(leader),
      names: ({ m }, { name }) => name === m.leader?.name,
    }
  if (/^\d{1,2}$/.test(first)) {
    const holds: Who['holds'] = ({ m }, does) => m.members.filter(does).length === Number(first)
    return { ...ANY, rest, zh: `${first} 个成员`, isMany: first !== '1', holds }
  }
  return named(words)
}

/** `n1 n2`, `only n1`. */
function named(words: readonly string[]): Who | null {
  const isOnly = words[0] === 'only'
  const from = isOnly ? 1 : 0
  const end = words.findIndex((word, i) => i >= from && !MEMBER.test(word))
  const names = words.slice(from, end < 0 ? words.length : end)
  if (names.length === 0) return null
  return {
    rest: end < 0 ? [] : words.slice(end),
    zh: `${isOnly ? '只有 ' : ''}${names.join('、')}`,
    isMany: names.length > 1,
    isSomebody: false,
    holds: ({ m }, does) =>
      names.every((name) => does(m.member(name))) &&
      (!isOnly || m.members.every((member) => names.includes(member.name) || !does(member))),
    names: (_, { name }) => names.includes(name),
  }
}
