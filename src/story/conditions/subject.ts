import { STORY_MEMBER_PREDICATES } from './predicates.ts'
import { type MemberAtMoment, isCurrentMember, type StoryEvalContext } from './moment.ts'
import { isMemberWord, isObviousName, unquote, type ConditionSubjectAst } from './syntax.ts'

/** The subject of a story condition, such as `everybody` or `n1 n2`, with the words that follow it. */
export interface ConditionSubject {
  readonly rest: readonly string[]
  readonly syntax: ConditionSubjectAst
  /** Whether the subject takes a plural verb (`lead` rather than `leads`). */
  readonly isPlural: boolean
  readonly isSomebody: boolean
  readonly holds: (context: StoryEvalContext, predicate: (member: MemberAtMoment) => boolean) => boolean
  /** Returns whether the subject refers to this member. Always true if it names no particular members. */
  readonly refersTo: (context: StoryEvalContext, member: MemberAtMoment) => boolean
}

const VERBS = new Set(
  STORY_MEMBER_PREDICATES.flatMap(({ singular, plural }) =>
    [singular, plural].map((pattern) => pattern.split(' ')[0]),
  ),
)

const ANY = { isPlural: false, isSomebody: false, refersTo: () => true }

/** Parses the subject at the start of a condition, or returns null if there is none. */
export function parseConditionSubject(words: readonly string[]): ConditionSubject | null {
  const [first = ''] = words
  const rest = words.slice(1)
  if (first === 'somebody')
    return {
      ...ANY,
      rest,
      syntax: { kind: 'somebody' },
      isSomebody: true,
      holds: ({ moment }, predicate) => moment.members.some(predicate),
    }
  if (first === 'nobody')
    return {
      ...ANY,
      rest,
      syntax: { kind: 'nobody' },
      holds: ({ moment }, predicate) => !moment.members.some(predicate),
    }
  if (first === 'everybody')
    return {
      ...ANY,
      rest,
      syntax: { kind: 'everybody' },
      holds: ({ moment }, predicate) => moment.members.filter(isCurrentMember).every(predicate),
    }
  if (first === 'the leader')
    return {
      ...ANY,
      rest,
      syntax: { kind: 'leader' },
      holds: ({ moment: { leader } }, predicate) => leader !== null && predicate(leader),
      refersTo: ({ moment }, { name }) => name === moment.leader?.name,
    }
  if (/^\d{1,2}$/.test(first)) {
    const holds: ConditionSubject['holds'] = ({ moment }, predicate) =>
      moment.members.filter(predicate).length === Number(first)
    return { ...ANY, rest, syntax: { kind: 'count', count: first }, isPlural: first !== '1', holds }
  }
  return parseNamedSubject(words)
}

/** Parses a subject that lists members, such as `n1 n2` or `only n1`. */
function parseNamedSubject(words: readonly string[]): ConditionSubject | null {
  const isOnly = words[0] === 'only'
  const from = isOnly ? 1 : 0
  const verb = words.findIndex((word, i) => i > from && VERBS.has(word))
  // The names end at the verb. If there is none, a plain word after the first name is probably a misspelled one.
  const certain = verb < 0 ? from + 1 : verb
  const end = words.findIndex((word, i) => i >= from && !(i < certain ? isMemberWord : isObviousName)(word))
  const names = words.slice(from, end < 0 ? words.length : end).map(unquote)
  if (names.length === 0) return null
  return {
    rest: end < 0 ? [] : words.slice(end),
    syntax: { kind: 'names', names, isOnly },
    isPlural: names.length > 1,
    isSomebody: false,
    holds: ({ moment }, predicate) =>
      names.every((name) => predicate(moment.member(name))) &&
      (!isOnly || moment.members.every((member) => names.includes(member.name) || !predicate(member))),
    refersTo: (_, { name }) => names.includes(name),
  }
}
