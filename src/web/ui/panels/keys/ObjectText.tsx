import { keyPanelTexts } from '../../../../i18n/keys-texts.ts'
import type { KeyValueView } from '../../../../model/panels/keys.ts'
import { useApplicationPicture } from '../../kit/use-application-picture.ts'
import { useT } from '../../kit/use-t.ts'

/** Stands in for a masked value: what its revision changed, if its application can say, or else its size. */
export function ObjectText({ value: { object, valueBytes } }: { readonly value: KeyValueView }) {
  const t = useT(keyPanelTexts)
  const picture = useApplicationPicture(object?.application)
  const text = object && picture?.describeRevision(object, t.lang)
  return <span title={text?.full}>{text?.labels[0] ?? t('maskedValue', { bytes: valueBytes })}</span>
}
