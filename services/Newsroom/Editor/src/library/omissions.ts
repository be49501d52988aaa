import { t } from '../page/text';

/** A part of an uploaded file that readers do not get, see OmissionKind.cs. */
export interface Omission {
  kind: string;
}

/** The sentences for the person; empty if nothing was left out. */
export function describeOmissions(omissions: Omission[] = []): string {
  return omissions.map(({ kind }) => t(`media.omission.${kind}`)).join(' ');
}
