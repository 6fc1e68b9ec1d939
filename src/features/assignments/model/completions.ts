import { ANNOTATED_PARTS, LAYER_PRESETS } from '../../../model/frames/layers.ts'
import { CLUSTER_SETTING_KEYS } from '../../../model/recording/settings.ts'
import { LAB_VERBS } from '../../../story/script/lab-script.ts'
import { STORY_MEMBER_PREDICATES } from '../../../story/conditions/predicates.ts'
import { STORY_METRICS } from '../../../story/conditions/story-metrics.ts'
import { parseConditionSubject } from '../../../story/conditions/subject.ts'
import {
  isObviousName,
  matchConditionPattern,
  splitConditionWords,
} from '../../../story/conditions/syntax.ts'
import { STORY_CLUSTER_CONDITIONS } from '../../../story/conditions/cluster-conditions.ts'
import { SHOW_DIRECTIVE_EXAMPLES } from '../../../story/page/side-view.ts'

/** Completion candidates for the end of a line. Each replaces the text from offset `from` onward. */
export interface StoryEditorCompletions {
  readonly from: number
  readonly words: readonly string[]
}

const VERBS = [
  'etcdctl',
  'wait until',
  'check',
  'goal',
  'show',
  'layers',
  'explain',
  'button',
  'free',
  'after',
  'at',
  ...LAB_VERBS,
]
const SUBJECTS = ['somebody', 'everybody', 'nobody', 'the leader', 'n1']

/**
 * Completes a line in a `lab` block from the grammar tables. Returns null where a cluster is needed, as for member
 * names and etcdctl arguments.
 */
export function labLineCompletions(
  line: string,
  names: readonly string[] = [],
): StoryEditorCompletions | null {
  const [, verb, rest = ''] =
    /^\s*(wait until|check|goal|set|free|show|layers|explain|button) +(.*)/.exec(line) ?? []
  if (verb === undefined)
    return /^\s*[\w-]*$|^\s*wait \w*$/.test(line) ? completeFrom(line, line.trimStart(), VERBS) : null
  if (verb === 'show') return completeFrom(line, rest, SHOW_DIRECTIVE_EXAMPLES, names)
  if (verb === 'layers') return completeFrom(line, rest, [...Object.keys(LAYER_PRESETS), 'all'])
  if (verb === 'explain') return completeFrom(line, rest, ANNOTATED_PARTS)
  if (verb === 'button') return completeFrom(line, rest, ['put city oslo', 'get city'])
  if (verb === 'free') return completeFrom(line, rest, CLUSTER_SETTING_KEYS)
  if (verb === 'set')
    return completeFrom(
      line,
      rest,
      ['seed', ...CLUSTER_SETTING_KEYS].map((key) => (key === 'etcd-defaults' ? key : `${key}=`)),
    )
  const condition = verb === 'goal' ? rest.replace(/^[^"]*(: |：)/, '').trimStart() : rest
  const prefix = condition.replace(/^(.* (and|or) +)?(not +)?/, '')
  const subject = prefix.includes(' ') ? parseConditionSubject(splitConditionWords(prefix) ?? []) : null
  // The first word of `term of n1` could be a name too.
  const isKnown = (name: string): boolean =>
    isObviousName(name) || names.includes(name) || prefix.includes(`"${name}"`)
  if (subject === null || (subject.syntax.kind === 'names' && !subject.syntax.names.every(isKnown))) {
    const compared = STORY_METRICS.filter(({ isNumeric }) => isNumeric !== false)
    return completeFrom(
      line,
      prefix,
      [...SUBJECTS, ...[...STORY_CLUSTER_CONDITIONS, ...compared].map(({ example }) => example)],
      names,
    )
  }
  const typed = subject.rest.join(' ') + (subject.rest.length > 0 && line.endsWith(' ') ? ' ' : '')
  return completeFrom(
    line,
    typed,
    STORY_MEMBER_PREDICATES.map((row) => fillWithExample(subject.isPlural ? row.plural : row.singular, row)),
    names,
  )
}

/** Completes a placeholder after an open brace in a caption. */
export function placeholderCompletions(line: string, names: readonly string[] = []): StoryEditorCompletions {
  const [, prefix] = /\{([^{}]*)$/.exec(line) ?? []
  return completeFrom(
    line,
    prefix ?? '',
    prefix === undefined ? [] : STORY_METRICS.map(({ example }) => `${example}}`),
    names,
  )
}

/** Fills a pattern's slots with the values from its predicate's example. */
function fillWithExample(
  pattern: string,
  { singular, plural, example }: (typeof STORY_MEMBER_PREDICATES)[number],
): string {
  const words = parseConditionSubject(splitConditionWords(example) ?? [])?.rest ?? []
  const slots = [...(matchConditionPattern(singular, words) ?? matchConditionPattern(plural, words) ?? [])]
  return pattern.replaceAll(/[A-Z]{2,}/g, (slot) =>
    slot === 'TEXT' ? `"${slots.shift()}"` : (slots.shift() ?? ''),
  )
}

/** Offers the examples that continue `prefix`. If the story has its own `names`, they take the place of n1, n2 and so on. */
function completeFrom(
  line: string,
  prefix: string,
  examples: readonly string[],
  names: readonly string[] = [],
): StoryEditorCompletions {
  const rename = (example: string, first: number): string =>
    example.replaceAll(/\bn\d\b/g, () => names[first++ % names.length] ?? '')
  const all = names.length === 0 ? examples : examples.flatMap((one) => names.map((_, i) => rename(one, i)))
  const words = [...new Set(all)].filter((one) => one.startsWith(prefix) && one !== prefix)
  return { from: line.length - prefix.length, words }
}
