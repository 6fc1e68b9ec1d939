import type { StorageCaptionFacts } from '../../../../model/steps/storage-captions.ts'
import { b, type StepCaptionTable } from '../../text-part.ts'

export const storageStepCaptions: StepCaptionTable<StorageCaptionFacts> = {
  'rotation-setup': () => b`先不断写入，把当前段写满。`,
}
