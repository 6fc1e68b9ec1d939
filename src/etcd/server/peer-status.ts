import type { Id64 } from '../../base/id64.ts'

/**
 * Tracks which peers are active, like rafthttp's `peerStatus`. It is used only for logging.
 * DIFF(etcd): there are no streams here, so a connection counts as established when the first message arrives.
 */
export class PeerStatus {
  private active: ReadonlySet<Id64> = new Set()

  /** Records a message from a peer. Returns true if the peer was inactive before. */
  activate(peer: Id64): boolean {
    if (this.active.has(peer)) return false
    this.active = new Set(this.active).add(peer)
    return true
  }

  /** Records a failed send to a peer. Returns true if the peer was active before. */
  deactivate(peer: Id64): boolean {
    if (!this.active.has(peer)) return false
    this.active = new Set([...this.active].filter((other) => other !== peer))
    return true
  }

  clone(): PeerStatus {
    const copy = new PeerStatus()
    copy.active = this.active
    return copy
  }
}
