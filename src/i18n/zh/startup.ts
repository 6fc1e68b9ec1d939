import type { StartupTexts } from '../catalog.ts'
import {
  clientCaptions,
  keySpaceCaptions,
  diskCaptions,
  networkCaptions,
  processCaptions,
  violationCaption,
} from './cluster-captions.ts'
import {
  electionCaptions,
  voteCaption,
  replicationCaptions,
  membershipCaptions,
  idleCaption,
} from './raft-captions.ts'
import { storageTexts } from './storage-captions.ts'
import {
  clientInputTexts,
  diskInputTexts,
  networkInputTexts,
  processInputTexts,
  raftInputTexts,
} from './inputs.ts'
import { locale, phrases } from './phrases.ts'
import { actionStepCaptions, clusterStepCaptions, storageStepCaptions } from './steps.ts'
import * as guide from './guide.ts'
import * as picture from './picture.ts'
import * as shell from './shell.ts'
import * as stage from './stage.ts'
import * as standalone from './standalone.ts'
import { summaryTexts } from './summary-captions.ts'

export const texts: StartupTexts = {
  ...guide,
  ...picture,
  ...shell,
  ...stage,
  ...standalone,
  locale,
  phrases,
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
  steps: { ...actionStepCaptions, ...clusterStepCaptions, ...storageStepCaptions },
  inputs: {
    ...processInputTexts,
    ...raftInputTexts,
    ...networkInputTexts,
    ...diskInputTexts,
    ...clientInputTexts,
  },
  storage: storageTexts,
  summaries: summaryTexts,
  idleStatus: idleCaption,
}
