import type { Lang } from '../../../base/lang.ts'
import type { Input } from '../../../model/input/input.ts'
import { carry, type Part, type Say } from '../part.ts'
import { clientWords } from '../inputs/client.ts'
import { diskWords } from '../inputs/disk.ts'
import { networkWords } from '../inputs/network.ts'
import { processWords } from '../inputs/process.ts'
import { raftWords } from '../inputs/raft.ts'
import type { AllInputWords, InputWords } from '../inputs/words.ts'

const WORDS: AllInputWords = { ...processWords, ...raftWords, ...networkWords, ...diskWords, ...clientWords }

/** What the narration says of an action whose effect is no event of its own. */
export const input: Say<'input'> = {
  en: (e) => wordsOf(e.input).told?.en(e.input) ?? null,
  zh: (e) => wordsOf(e.input).told?.zh(e.input) ?? null,
}

/** What the reader did, short, for the undo line: `n2 crashed`. */
export function inputDone(made: Input, lang: Lang): readonly Part[] {
  return wordsOf(made).done[lang](carry(made))
}

/** The same beside its sign on the tape: `crash n2`. */
export function inputMark(made: Input, lang: Lang): string {
  return wordsOf(made).mark[lang](carry(made))
}

/** An SVG path around 0,0. */
export function inputSign(made: Input): string {
  return wordsOf(made).sign
}

function wordsOf({ kind }: Pick<Input, 'kind'>): InputWords<Input> {
  return WORDS[kind] as unknown as InputWords<Input>
}
