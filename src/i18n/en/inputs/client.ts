import { USER_CLIENT_NAME } from '../../../model/input/client-name.ts'
import type { Name } from '../../../model/name.ts'
import { b, codeTextPart, p } from '../../text-part.ts'
import { clientPart } from '../phrases.ts'
import type { UserActionTextsByKind } from '../../inputs/input-texts.ts'
import { ETCDUTL_COMMANDS, formatClientCommand } from '../../captions/caption-data.ts'

/** Picks the English verb form for a client: "you stall", but "c1 stalls". */
function conjugate(
  { client: name }: { readonly client: Name },
  [yours, its]: readonly [string, string],
): string {
  return name === USER_CLIENT_NAME ? yours : its
}

export const clientInputTexts = {
  client: {
    done: (i) => p`${clientPart(i.client)}: ${codeTextPart(formatClientCommand(i.request))}`,
  },
  traffic: {
    done: (i) => p`background traffic ${i.on ? 'on' : 'off'}`,
    caption: (i) =>
      i.on
        ? p`${b`Background traffic is on:`} a client keeps writing keys.`
        : p`${b`Background traffic is off.`}`,
  },
  stall: {
    done: (i) =>
      p`${clientPart(i.client)} ${conjugate(i, i.stalled ? ['stall', 'stalls'] : ['resume', 'resumes'])}`,
    caption: (i) =>
      i.stalled
        ? p`${b`${clientPart(i.client, true)} ${conjugate(i, ['stall', 'stalls'])}:`} nothing is sent, renewed or received, but the clock keeps running.`
        : p`${b`${clientPart(i.client, true)} ${conjugate(i, ['resume', 'resumes'])}`} as if no time had passed.`,
  },
  interrupt: {
    done: (i) => p`${clientPart(i.client)}: cancel a request`,
    caption: (i) =>
      p`${b`${clientPart(i.client, true)} ${i.client === USER_CLIENT_NAME ? 'stop' : 'stops'} waiting:`} the request is canceled.`,
  },
  'restore-files': {
    done: (i) => p`${clientPart(i.client)}: ${codeTextPart(`snapshot restore ${i.path}`)}`,
  },
  'write-db': {
    done: (i) => p`${clientPart(i.client)}: ${codeTextPart(`${ETCDUTL_COMMANDS[i.does]} ${i.path}`)}`,
  },
} satisfies Partial<UserActionTextsByKind>
