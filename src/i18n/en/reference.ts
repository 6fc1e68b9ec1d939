import { electionExplanations } from './explain/elections.ts'
import { logExplanations } from './explain/logs.ts'
import { memberAndClientExplanations } from './explain/machines.ts'
import { CITED_RULE_TEXTS } from './explain/rules.ts'
import { glossaryEntries } from './glossary.ts'
import type { ReferenceTexts } from '../language.ts'

export const texts: ReferenceTexts = {
  glossary: glossaryEntries,
  explanations: {
    ...electionExplanations,
    ...logExplanations,
    ...memberAndClientExplanations,
  },
  citedRules: CITED_RULE_TEXTS,
}
