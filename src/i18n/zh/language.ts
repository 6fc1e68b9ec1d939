import type { LanguagePack } from '../language.ts'
import { clientCaptions } from './captions/client.ts'
import { diskCaptions } from './captions/disk.ts'
import { electionCaptions } from './captions/election.ts'
import { keySpaceCaptions } from './captions/key-space.ts'
import { replicationCaptions } from './captions/replication.ts'
import { processCaptions } from './captions/process.ts'
import { membershipCaptions } from './captions/membership.ts'
import { networkCaptions } from './captions/network.ts'
import { storageTexts } from './captions/storage.ts'
import { violationCaption } from './captions/violation.ts'
import { voteCaption } from './captions/vote.ts'
import { INVARIANT_DESCRIPTIONS } from './captions/invariants.ts'
import { catalogs } from './catalogs.ts'
import { idleCaption } from './captions/idle.ts'
import { entryStatusCaption } from './captions/entry.ts'
import * as facts from './explain/facts.ts'
import { logExplanations } from './explain/logs.ts'
import { clientInputTexts } from './inputs/client.ts'
import { diskInputTexts } from './inputs/disk.ts'
import { networkInputTexts } from './inputs/network.ts'
import { processInputTexts } from './inputs/process.ts'
import { raftInputTexts } from './inputs/raft.ts'
import { locale } from './locale.ts'
import { phrases } from './phrases.ts'
import { actionStepCaptions } from './steps/action.ts'
import { clusterStepCaptions } from './steps/cluster.ts'
import { storageStepCaptions } from './steps/storage.ts'
import { storyWording } from './story.ts'
import { tourStepCaptions } from './steps/tour.ts'

export const texts: LanguagePack = {
  locale,
  phrases,
  catalogs,
  captions: {
    ...clientCaptions,
    ...diskCaptions,
    ...electionCaptions,
    ...keySpaceCaptions,
    ...replicationCaptions,
    ...membershipCaptions,
    ...networkCaptions,
    ...processCaptions,
    violation: violationCaption,
    vote: voteCaption,
  },
  steps: { ...actionStepCaptions, ...clusterStepCaptions, ...storageStepCaptions, ...tourStepCaptions },
  invariants: INVARIANT_DESCRIPTIONS,
  inputs: {
    ...processInputTexts,
    ...raftInputTexts,
    ...networkInputTexts,
    ...diskInputTexts,
    ...clientInputTexts,
  },
  storage: storageTexts,
  facts: {
    entry: entryStatusCaption,
    idle: idleCaption,
    sends: logExplanations.sends.answer,
    /** A tally is drawn as a graphic and has no text. */
    count: () => [],
    reached: facts.matchIndexFact,
    'timer-restarted': facts.timerRestartedFact,
    'uncommitted-entries': facts.uncommittedEntriesFact,
    waited: facts.clientWaitFact,
    running: facts.runningVotersFact,
    handover: facts.transferProgressFact,
    'read-waits': facts.readAppliedIndexFact,
    'blocked-on-disk': facts.blockedOnDiskFact,
    replaced: facts.deposedLeaderFact,
    'clock-skew': facts.clockSkewFact,
    'forwarded-write': facts.forwardedProposalFact,
    write: facts.writeStatusFact,
    'dropped-write': facts.droppedWriteFact,
    'write-outcome': facts.writeOutcomeFact,
  },
  story: storyWording,
}
