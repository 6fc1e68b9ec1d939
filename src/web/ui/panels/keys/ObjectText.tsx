import { shortenManager, type KubeRevision } from '../../../../features/kubernetes/worker/revision.ts'
import { useT } from '../../kit/use-t.ts'

/** Says what a revision of a Kubernetes object changed, and which field manager wrote it. */
export function KubeRevisionText({ object: { change, manager } }: { readonly object: KubeRevision }) {
  const text = useT()('picture.kubeChange', change)
  const append = (name: string | null): string => (name === null ? text : `${text} · ${name}`)
  return <span title={append(manager)}>{append(manager && shortenManager(manager))}</span>
}
