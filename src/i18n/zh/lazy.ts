import type { LazyTexts } from '../catalog.ts'
import { idleCaption } from './raft-captions.ts'
import {
  entryStatusCaption,
  matchIndexFact,
  timerRestartedFact,
  uncommittedEntriesFact,
  clientWaitFact,
  runningVotersFact,
  transferProgressFact,
  readAppliedIndexFact,
  blockedOnDiskFact,
  deposedLeaderFact,
  clockSkewFact,
  forwardedProposalFact,
  writeStatusFact,
  droppedWriteFact,
  writeOutcomeFact,
  CITED_RULE_TEXTS,
} from './facts.ts'
import { electionExplanations, logExplanations, memberAndClientExplanations } from './why-cards.ts'
import { glossaryEntries } from './glossary.ts'
import { translateCondition } from './from-model/conditions.ts'
import * as dialogs from './dialogs.ts'
import * as panels from './panels.ts'
import * as staticPages from './static-pages.ts'
import * as views from './views.ts'

export const texts: LazyTexts = {
  ...dialogs,
  ...panels,
  ...staticPages,
  ...views,
  glossary: glossaryEntries,
  explanations: { ...electionExplanations, ...logExplanations, ...memberAndClientExplanations },
  citedRules: CITED_RULE_TEXTS,
  facts: {
    entry: entryStatusCaption,
    idle: idleCaption,
    sends: logExplanations.sends.answer,
    /** A tally is drawn as a graphic and has no text. */
    count: () => [],
    reached: matchIndexFact,
    'timer-restarted': timerRestartedFact,
    'uncommitted-entries': uncommittedEntriesFact,
    waited: clientWaitFact,
    running: runningVotersFact,
    handover: transferProgressFact,
    'read-waits': readAppliedIndexFact,
    'blocked-on-disk': blockedOnDiskFact,
    replaced: deposedLeaderFact,
    'clock-skew': clockSkewFact,
    'forwarded-write': forwardedProposalFact,
    write: writeStatusFact,
    'dropped-write': droppedWriteFact,
    'write-outcome': writeOutcomeFact,
  },
  formatGoal: ({ syntax }) => translateCondition(syntax),
}
