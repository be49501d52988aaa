/**
 * The fields whose items are independent. A section is one path, and `restrictedTo` one decision: two people who each
 * remove a level must not make the article free.
 */
export const listFields = new Set(['topics', 'bylines', 'keyPoints', 'relatedIds', 'videos', 'audio']);

export const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** The stored form of a field's value, which is null for an empty one. */
export const toStored = <T>(value: T): T | null => (value === '' || isSame(value, []) ? null : value);

/**
 * Merges two changes of a field that began with the same value. Where both changed a single value, theirs stays,
 * because only this tab is sure to be there to keep the loser's text and to tell them.
 */
export function mergeField(name: string, base: unknown, mine: unknown, theirs: unknown) {
  if (isSame(mine, base) || isSame(mine, theirs)) return { value: theirs, isLost: false };
  if (isSame(theirs, base)) return { value: mine, isLost: false };
  if (!listFields.has(name)) return { value: theirs, isLost: true };
  const keys = mergeKeys(toKeys(base), toKeys(mine), toKeys(theirs));
  return { value: toStored(keys.map(key => (JSON.parse(key) as unknown[])[0])), isLost: false };
}

// A key counts the equal items before its own, so that a repeated item stays repeated.
function toKeys(list: unknown): string[] {
  const items = [list ?? []].flat();
  return items.map((item, index) => {
    const equals = items.slice(0, index).filter(one => isSame(one, item));
    return JSON.stringify([item, equals.length]);
  });
}

function mergeKeys(base: string[], mine: string[], theirs: string[]): string[] {
  const isKept = (key: string) => !base.includes(key) || (mine.includes(key) && theirs.includes(key));
  const isReordered = !isSame(
    mine.filter(key => base.includes(key)),
    base.filter(key => mine.includes(key)),
  );
  const [leading, following] = isReordered ? [mine, theirs] : [theirs, mine];
  const merged = [...leading];
  let place = 0;
  for (const key of following) {
    if (!merged.includes(key)) {
      // Items that both added at one place stay in two runs.
      const isAdded = (other: string | undefined) => other && !base.includes(other) && !following.includes(other);
      while (isAdded(merged[place])) place++;
      merged.splice(place, 0, key);
    }
    place = merged.indexOf(key) + 1;
  }
  return merged.filter(isKept);
}
