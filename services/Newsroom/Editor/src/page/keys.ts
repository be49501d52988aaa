/** Whether a key belongs to an input method. Safari before 27 tells this of the last Enter only by its code. */
export function isComposing(event: KeyboardEvent): boolean {
  return event.isComposing || event.keyCode === 229;
}
