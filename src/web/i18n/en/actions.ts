/** Texts of the action bar and the quorum display. */
export const actionTexts = {
  title: 'Cluster actions',
  selection: 'Selection',
  more: 'More actions',
  write: 'Write a key',
  writeHint: 'Put a sample key and value',
  editRequest: 'Edit the request',
  crash: 'Crash…',
  crashLeader: (p: { name: string }) => `Crash the leader (${p.name})`,
  crashMember: (p: { name: string }) => `Crash ${p.name}`,
  restartMember: (p: { name: string }) => `Restart ${p.name}`,
  addMember: 'Add member',
  removeMember: 'Remove member…',
  pauseMember: 'Pause member…',
  cutLink: 'Cut link…',
  slowDisk: 'Slow disk…',
  trafficOn: 'Traffic: on',
  trafficOff: 'Traffic: off',
  trafficHint: 'Turn the background writes on or off',
  reset: 'Reset',
  resetHint: 'Start over with a healthy cluster',

  quorum: 'Quorum',
  votersUp: (p: { up: number; voters: number; quorum: number }) =>
    `${p.up} of ${p.voters} up, ${p.quorum} needed`,
  outgoingVoters: (p: { up: number; voters: number; quorum: number }) =>
    `old: ${p.up} of ${p.voters}, ${p.quorum} needed`,
  countedBy: (p: { name: string }) => `by ${p.name}’s member list`,
  connected: (p: { n: number }) => `at most ${p.n} connected`,
} as const
