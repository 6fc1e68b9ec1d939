import type { Lang } from '../../../base/lang.ts'
import type { ObjectRevision } from '../../../model/application.ts'
import type { ApplicationPicture } from '../../../renderer/close-up/revisions/picture.ts'
import type { KubeChange } from '../model/change.ts'
import { getLanguagePack } from '../../../i18n/translator.ts'

/** Returns the change of a revision that this feature's codec described. */
export function getChange({ change }: ObjectRevision): KubeChange {
  return change as KubeChange
}

/** Returns a field manager's name, without the prefix or suffix that Kubernetes' own programs add. */
export function shortenManager(manager: string): string {
  return manager.replace(/^kube-|(?<=^kubectl)-.*/, '')
}

/** Says what a revision changed, and which field manager wrote it. */
export function describeRevision(
  object: ObjectRevision,
  lang: Lang,
): ReturnType<ApplicationPicture['describeRevision']> {
  const texts = getLanguagePack(lang).kubernetes
  const [change, brief] = [texts.change(getChange(object)), texts.changeBrief(getChange(object))]
  const { writer } = object
  return writer === null
    ? { full: change, labels: [change, brief] }
    : { full: `${change} · ${writer}`, labels: [`${change} · ${shortenManager(writer)}`, change, brief] }
}
