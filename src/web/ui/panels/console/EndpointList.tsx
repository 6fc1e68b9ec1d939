import { useT } from '../../kit/use-t.ts'
import type { ConsoleView, Endpoint } from '../../../../model/panels/console.ts'
import styles from './ConsolePanel.module.css'
import { consoleTexts } from '../../../../i18n/console-texts.ts'

/**
 * Lists each member's client address, because etcdctl uses addresses while the stage shows names. A click inserts the
 * address into the prompt.
 */
export function EndpointList({
  endpoints,
  onInsert,
}: {
  readonly endpoints: readonly Endpoint[]
  readonly onInsert: (address: string) => void
}) {
  const t = useT(consoleTexts)
  return (
    <div className={styles.endpoints} role="group" aria-label={t('endpoints')}>
      {endpoints.map((endpoint) => (
        <button
          key={endpoint.address}
          type="button"
          className={styles.choice}
          title={t('writeEndpoint', endpoint)}
          onClick={() => onInsert(endpoint.address)}
        >
          {formatEndpoint(endpoint)}
        </button>
      ))}
    </div>
  )
}

/** Returns the label of a tab completion. An endpoint address is prefixed with its member's name. */
export function tabCompletionLabel(word: string, endpoints: readonly Endpoint[]): string {
  const known = endpoints.find(({ address }) => address === word)
  return known === undefined ? word : formatEndpoint(known)
}

function formatEndpoint({ member, address }: Endpoint): string {
  return `${member} = ${address}`
}

/** Returns whether an endpoint address appears in the console transcript, or the draft contains `--endpoints`. */
export function mentionsEndpoints({ lines, endpoints }: ConsoleView, draft: string): boolean {
  const containsAddress = (text: string): boolean => endpoints.some(({ address }) => text.includes(address))
  return (
    draft.includes('--endpoints') ||
    lines.some(
      ({ text, pieces }) => containsAddress(text) || pieces.some((piece) => containsAddress(piece.text)),
    )
  )
}

/**
 * Inserts an address into the draft at the caret, adding `--endpoints=` unless the caret is already in that flag's
 * value.
 */
export function insertEndpointAtCaret(
  draft: string,
  caret: number,
  address: string,
): { readonly line: string; readonly at: number } {
  const before = draft.slice(0, caret)
  const flag = before === '' ? 'etcdctl --endpoints=' : /\s$/.test(before) ? '--endpoints=' : ' --endpoints='
  const isValue = /--endpoints(=|\s+)(\S*,)?$/.test(before)
  const word = isValue ? address : `${flag}${address} `
  return { line: `${before}${word}${draft.slice(caret)}`, at: caret + word.length }
}
