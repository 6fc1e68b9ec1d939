import type { StorageCaptionFacts } from '../../../../model/steps/storage-captions.ts'
import { b, type StepCaptionTable } from '../../text-part.ts'

export const storageStepCaptions: StepCaptionTable<StorageCaptionFacts> = {
  'rotation-setup': () => b`First, writes fill the WAL segment.`,
}
