import type { ApplicationCodec } from '../../../model/application.ts'
import { isObjectKey, OBJECT_KEY_PREFIX } from '../../../model/stored-objects.ts'
import { APPLICATION_NAME } from '../model/constants.ts'
import { classifyKubeBackground } from './key.ts'
import { isKubeBackgroundRequest, toKubeRequest } from './request.ts'
import { describeKubeRevision } from './revision.ts'
import { parseKubeValue } from './value.ts'

export const kubernetes: ApplicationCodec = {
  name: APPLICATION_NAME,
  bulkPrefix: `${OBJECT_KEY_PREFIX}events/`,
  usesStore: (read) => {
    // Every API server creates this Namespace when it starts, and refuses to delete it.
    const namespace = read(`${OBJECT_KEY_PREFIX}namespaces/default`)
    return namespace !== undefined && parseKubeValue(namespace) !== null
  },
  classifyKey: (key) => {
    if (classifyKubeBackground(key) !== null) return 'background'
    return isObjectKey(key) ? 'foreground' : null
  },
  isBackgroundRequest: isKubeBackgroundRequest,
  decodeRequest: toKubeRequest,
  describeWrite: describeKubeRevision,
}
