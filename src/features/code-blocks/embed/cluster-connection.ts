import { RequestClient, type ResponseMessage } from '../../../base/request-client.ts'
import type { CodeBlockRequests } from '../model/doc-blocks.ts'
import type { RunnableDocsPage } from './runnable-page.ts'

export type ClusterClient = RequestClient<CodeBlockRequests, string>

/** Starts the simulated cluster that runs a page's code blocks. The client disconnects if the script fails to load. */
export function connectToCluster(page: RunnableDocsPage): ClusterClient {
  const client: ClusterClient = new RequestClient(`${page.cluster} did not load.`)
  const connect = (port: Worker | MessagePort): void => {
    port.onmessage = ({ data }: MessageEvent<ResponseMessage<string>>) => client.receive(data)
    client.connect(port)
  }
  // A worker cannot load cross-origin or from a file, and a CSP may forbid it, but a script tag is allowed wherever
  // this script was.
  const startOnMainThread = (): void => {
    const { port1, port2 } = new MessageChannel()
    globalThis.etcdscopePort = port2
    page.load(page.cluster).catch(() => client.disconnect())
    connect(port1)
  }
  try {
    const worker = new Worker(page.folder + page.cluster)
    worker.onerror = () => {
      worker.terminate()
      startOnMainThread()
    }
    connect(worker)
  } catch {
    startOnMainThread()
  }
  return client
}
