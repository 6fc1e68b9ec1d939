import type { UserOpenedFile } from '../model/protocol.ts'

const MAX_FILES = 10_000
const MAX_DEPTH = 8

/** Collects the files from a file picker's result, which is either files or a directory. */
export function collectPickedFiles(list: FileList): UserOpenedFile[] {
  return [...list].map((file) => ({ path: file.webkitRelativePath || file.name, blob: file }))
}

/** An item of a drop, which must be extracted while the drop event is being handled. Null if it is not a file. */
export type DroppedFileItem = FileSystemEntry | File | null

/** Collects the files from dropped items, walking directories recursively. */
export async function collectDroppedFiles(entries: readonly DroppedFileItem[]): Promise<UserOpenedFile[]> {
  const found: UserOpenedFile[] = []
  for (const entry of entries) {
    if (entry instanceof File) found.push({ path: entry.name, blob: entry })
    else if (entry !== null) await walk(entry, entry.name, 0, found)
  }
  return found
}

async function walk(
  entry: FileSystemEntry,
  path: string,
  depth: number,
  found: UserOpenedFile[],
): Promise<void> {
  if (found.length >= MAX_FILES || depth > MAX_DEPTH) return
  if (entry.isFile) {
    const file = await new Promise<File>((done, fail) => (entry as FileSystemFileEntry).file(done, fail))
    found.push({ path, blob: file })
    return
  }
  const reader = (entry as FileSystemDirectoryEntry).createReader()
  for (;;) {
    const batch = await new Promise<FileSystemEntry[]>((done, fail) => reader.readEntries(done, fail))
    if (batch.length === 0) return
    for (const one of batch) await walk(one, `${path}/${one.name}`, depth + 1, found)
  }
}
