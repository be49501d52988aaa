import type { EditorView } from 'prosemirror-view';
import type { Download, TextHost } from '../host';
import { isInBody } from '../model/parts';
import { schema } from '../model/schema';
import { insertBlock } from './blocks';
import { awaitAt } from './pending';

/** Lets the user choose or upload a document, and links to it at the cursor. */
export function chooseDocument(view: EditorView, host: TextHost): void {
  host.pickDocument().then(
    download => download && insertLink(view, download, view.state.selection.to),
    (error: Error) => host.notify(error.message),
  );
}

/** Uploads documents, and links to each when it has arrived. */
export function addDocuments(view: EditorView, host: TextHost, files: File[], pos: number): void {
  for (const file of view.editable ? files : []) {
    const upload = host
      .uploadDocument(file)
      .catch((error: Error) => {
        host.notify(host.t('text.uploadFailed', { name: file.name, reason: error.message }));
        return undefined;
      });
    void awaitAt(view, pos, host.t('text.uploading', file.name), upload, (download, at) => {
      if (download) insertLink(view, download, at, files.length > 1);
    });
  }
}

function insertLink(view: EditorView, { href, text }: Download, pos: number, isParagraph = false): void {
  const { tr } = view.state;
  const [$pos, link] = [tr.doc.resolve(pos), schema.text(text, [schema.marks.link.create({ href })])];
  const isInLine = isInBody($pos) && $pos.parent.inlineContent && $pos.parent.type.allowsMarkType(schema.marks.link);
  if (isInLine && !isParagraph) tr.insert(pos, link);
  else insertBlock(tr, pos, schema.nodes.paragraph.create(null, link));
  view.dispatch(tr);
}
