import type { Lang } from '../../base/lang.ts'
import type { ClusterConfig } from '../../model/recording/config.ts'
import { settingText } from '../../model/recording/settings.ts'
import { BUGS, bugsOf } from '../../model/releases/bugs.ts'
import type { Beside, Both, Difference, ClientHeard } from '../../model/story/beside.ts'
import type { AreaTexts } from './catalogue.ts'
import { beside as en } from './en/beside.ts'
import { texts } from './texts.ts'
import { beside as zh } from './zh/beside.ts'

export const BESIDE: AreaTexts<typeof en> = { en, zh }

/** What is written over and under the picture of one of two runs. */
export interface HalfWords {
  /** `etcd 3.6.8`, `With the rule`. */
  readonly name: string
  readonly note: string
  readonly isBroken: boolean
  /** The same things in both halves, and what each is here: `c3 get tickets`, `8`. */
  readonly rows: readonly { readonly about: string; readonly is: string }[]
}

const MOST_ROWS = 2
/** Of what a watch has heard. */
const MOST_CHANGES = 6

/** `own`: the cluster of the story itself. */
export function halfWords(own: ClusterConfig, beside: Beside, lang: Lang): Both<HalfWords> {
  const configs = [own, beside.recording.config] as const
  const isMended = beside.broken[0] && !beside.broken[1] && lacksBugsOf(configs[1], own)
  const half = (side: 0 | 1): HalfWords => {
    const [config, other] = side === 0 ? configs : [configs[1], configs[0]]
    const t = BESIDE[lang]
    const rules = config.rulesOff.map((rule) => texts(lang)(`rules.${rule}`)).join(' · ')
    return {
      name: beside.keys.map((key) => nameOf(key, config, other, lang)).join(', '),
      note: (isMended ? [t.hasBug, t.hasFix] : [rules, t.same])[side] ?? '',
      isBroken: beside.broken[side],
      rows: beside.differences.slice(0, MOST_ROWS).map((one) => rowOf(one, side, lang)),
    }
  }
  return [half(0), half(1)]
}

/** Whether the other's release has a bug that breaks a promise, and this one's has it not. */
function lacksBugsOf(config: ClusterConfig, other: ClusterConfig): boolean {
  const mine = bugsOf(config.release)
  return [...bugsOf(other.release)].some((bug) => BUGS[bug].breaks !== null && !mine.has(bug))
}

function nameOf(key: string, config: ClusterConfig, other: ClusterConfig, lang: Lang): string {
  if (key === 'release') return `etcd ${config.release}`
  const more = config.rulesOff.length - other.rulesOff.length
  if (key === 'rulesOff' && more !== 0) return BESIDE[lang][more > 0 ? 'without' : 'with']
  return `${key}=${settingText(config, key)}`
}

function rowOf(difference: Difference, side: 0 | 1, lang: Lang): HalfWords['rows'][number] {
  const t = BESIDE[lang]
  const listed = (names: readonly string[]): string => names.join(lang === 'zh' ? '、' : ', ')
  if (difference.kind === 'told') {
    const command = difference.command.replace(/ --?[a-z].*|(?<=^txn) .*/, '')
    return { about: `${difference.client}: ${command}`, is: toldWords(difference.is[side], lang) }
  }
  if (difference.kind === 'down') return { about: t.down, is: listed(difference.is[side]) || t.nobody }
  if (difference.kind === 'leads')
    return { about: t.leads, is: difference.is[side].map((one) => t.inTerm(one)).join(' · ') || t.nobody }
  const held = difference.is[side].map(({ value, members }) =>
    value === null ? t.lacks({ members: listed(members) }) : t.holds({ value, members: listed(members) }),
  )
  return { about: difference.key, is: held.join(' · ') }
}

function toldWords({ status, words, listens }: ClientHeard, lang: Lang): string {
  const t = BESIDE[lang]
  if (listens) {
    const last = words.length > MOST_CHANGES ? ['…', ...words.slice(-MOST_CHANGES)] : words
    return last.join(', ') || t.heardNothing
  }
  if (status === 'waiting') return t.waits
  const [answer] = words
  if (answer === undefined) return status === 'ok' ? t.ok : t.noAnswer
  return answer === '' ? t.nothing : answer
}
