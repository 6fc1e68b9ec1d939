/** Strings of `<etcd-scope>`. Its script bundles them for all languages, so import little here. */
import type { ElementMessages } from '../element-messages.ts'

export const elementMessages: ElementMessages = {
  start: 'Try it live',
  title: 'An etcd cluster, running in this page',
  missing: 'The story could not be loaded.',
}
