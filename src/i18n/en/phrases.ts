import type { ReplyFinding } from '../../model/events/reply.ts'
import { createPhraseFormatters, type LocaleConventions } from '../phrases.ts'
import { type BrandedCaptionString, codeTextPart, p, type RichTextPart } from '../text-part.ts'

export const locale: LocaleConventions = {
  // Unlike en-US, en-GB writes lists without a comma before "and".
  intl: 'en-GB',
  listSeparator: ', ',
  comma: ', ',
  semicolon: '; ',
  period: '.',
  space: ' ',
  termBoundaries: [String.raw`(?<![\w-])`, String.raw`(?![\w-])`],
}

export const phrases = createPhraseFormatters(locale, {
  you: 'you',
  your: 'your',
  possessive: (name) => `${name}’s`,
  nobody: 'no member',
  term: (n) => `term ${n}`,
  logPoint: (term, index) => p`${term}, index ${index}`,
  entryOfTerm: (at) => `entry ${at.index} of term ${at.term}`,
  rangeSeparator: ' to ',
  numerals: 'none one two three four five six seven eight nine ten eleven twelve'.split(' '),
  units: { ms: 'ms', s: 's' },
  sources: { raft: 'Raft ', thesis: 'Raft thesis ', docs: 'etcd documentation: ' },
  entryLabels: {
    change: {
      added: 'add',
      'learner-added': 'learner',
      removed: 'remove',
      promoted: 'promote',
      updated: 'update',
    },
    joint: 'joint',
    leaveJoint: 'leave joint',
    attributes: (name) => `${name} starts`,
    noOp: 'no-op',
    granted: (id, ttl) => `lease ${id} ${ttl}s`,
    revoked: (id) => `revoke ${id}`,
    alarms: 'alarm list',
    raised: 'alarm',
    disarmed: 'disarm',
  },
})

export const {
  clientListParts,
  clientPart,
  clientPossessive,
  entryRangeParts,
  formatEntryLabel,
  formatInteger,
  formatList,
  formatLocalizedDuration,
  logPointParts,
  memberListParts,
  termListParts,
  termPart,
} = phrases

const pluralRules = new Intl.PluralRules(locale.intl)

/** Picks the singular or plural form for a count. */
export function pluralize(n: number, singular: string, plural: string): string {
  return pluralRules.select(n) === 'one' ? singular : plural
}

/** Formats what a read of one key has returned. */
export function readValueParts(value: BrandedCaptionString | null): readonly RichTextPart[] {
  return p`${value === null ? 'no key' : value === '' ? 'an empty value' : codeTextPart(value)}`
}

/** Formats the news in a successful reply, briefly enough for a request's row. */
export function formatReplyFinding(finding: ReplyFinding): string {
  switch (finding.kind) {
    case 'alarms':
      return finding.alarms.length === 0 ? 'no alarms' : `alarm: ${finding.alarms.join(', ')}`
    case 'leases':
      return `${finding.count} ${pluralize(finding.count, 'lease', 'leases')}`
    case 'lease-left':
      return `${finding.seconds} s left`
    case 'lease-expired':
      return 'lease expired'
    case 'first-in-line':
      return 'first in line'
    case 'queued':
      return 'not first in line'
    case 'no-keys':
      return 'no keys'
    case 'auth-on':
      return 'auth is on'
    case 'auth-off':
      return 'auth is off'
    case 'leader':
      return 'is the leader'
    case 'not-leader':
      return 'not the leader'
    case 'no-leader':
      return 'no leader'
    case 'nothing-deleted':
      return 'nothing deleted'
    case 'condition-failed':
      return 'condition not met'
  }
}
