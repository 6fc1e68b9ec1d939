/** The demos of the Show me list by group, in display order. The IDs are public: `#demo=<id>` plays one. */
export const DEMO_GROUPS = {
  raft: ['heartbeats', 'election', 'rejected-vote', 'commit'],
  members: ['add-member', 'replace-member', 'catch-up'],
  revisions: ['revision-history', 'read-the-past', 'compaction'],
  wal: ['wal-rotation', 'snapshot', 'purge', 'crash-recovery'],
} as const

type DemoGroup = keyof typeof DEMO_GROUPS
export type DemoId<G extends DemoGroup = DemoGroup> = (typeof DEMO_GROUPS)[G][number]

export const DEMO_IDS: readonly DemoId[] = Object.values(DEMO_GROUPS).flat()
