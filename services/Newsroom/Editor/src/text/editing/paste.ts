import { Fragment, type ResolvedPos, Slice } from 'prosemirror-model';
import { Plugin } from 'prosemirror-state';
import type { EditorView } from 'prosemirror-view';
import { isDocument, isRecording, isSubtitles } from '../../library/files';
import type { TextHost } from '../host';
import { findDepth, findPart, isEmptyParagraph, isInBody } from '../model/parts';
import { parseInert } from '../model/readHtml';
import { schema } from '../model/schema';
import { acceptsBlocks, insert, moveCursor } from './blocks';
import { addDocuments } from './documents';
import { pasteForeign, pasteTable, prepareHtml } from './foreignPaste';
import { hasTable } from './foreignTables';
import { readEmbedCode, setLink, toUrl } from './links';
import { isMarkdown, isMarkdownTable, splitParagraphs } from './plainText';
import { addRecordings } from './recordings';
import { addPictures, setLead } from './uploads';

const { nodes } = schema;
const longestHeadline = 120;
const players =
  /^https:\/\/(www\.|m\.)?(youtube\.com\/(watch|shorts|live)|youtu\.be\/|vimeo\.com\/\d|aparat\.com\/v\/)/;

/** Handles what is pasted or dropped: pictures, URLs, and HTML from other programs. */
export function pasteAndDrop(host: TextHost): Plugin {
  // Ctrl+Shift+V pastes the text as it is.
  let isLiteral = false;
  return new Plugin({
    props: {
      handleKeyDown(_, { shiftKey, code }) {
        isLiteral = shiftKey && code === 'KeyV';
      },
      transformCopied: withoutPart,
      // ProseMirror parses every paste, also one that is then handled below.
      transformPastedHTML: prepareHtml,
      handlePaste: (view, { clipboardData: data }) => data !== null && receive(view, host, data, isLiteral),
      handleDrop(view, event) {
        const target = view.posAtCoords({ left: event.clientX, top: event.clientY });
        if (!target || !event.dataTransfer) return false;
        const $target = view.state.doc.resolve(target.pos);
        // Blocks would split a line outside the body.
        const dragged = view.dragging?.slice.content;
        if (dragged) return !isInBody($target) && (dragged.childCount > 1 || !dragged.firstChild?.isTextblock);
        if (!isInBody($target) && event.dataTransfer.files.length > 0) {
          addFiles(view, host, [...event.dataTransfer.files], $target);
          return true;
        }
        view.dispatch(moveCursor(view.state.tr, $target.pos));
        return receive(view, host, event.dataTransfer);
      },
    },
  });
}

// Text that is copied from the headline or the body is plain text or blocks, wherever it goes.
function withoutPart(slice: Slice): Slice {
  const part = slice.content.firstChild;
  if (part?.type === nodes.body) return new Slice(part.content, slice.openStart - 1, slice.openEnd - 1);
  if (!part || ![nodes.headline, nodes.standfirst, nodes.lead].includes(part.type)) return slice;
  const text = slice.content.textBetween(0, slice.content.size, ' ');
  return new Slice(Fragment.from(createParagraph(text)), 1, 1);
}

function addFiles(view: EditorView, host: TextHost, files: File[], $pos: ResolvedPos): void {
  const pictures = files.filter(file => !isDocument(file) && !isRecording(file) && !isSubtitles(file));
  if (files.some(isSubtitles)) host.notify(host.t('text.dropSubtitles'));
  const posInBody = isInBody($pos) ? $pos.pos : findPart(view.state.doc, 'body').start;
  addRecordings(view, host, files.filter(isRecording), posInBody);
  addDocuments(view, host, files.filter(isDocument), $pos.pos);
  if (isInBody($pos)) addPictures(view, host, pictures, $pos.pos, false);
  else setLead(view, host, pictures);
}

/** Puts the content at the selection. Returns false if ProseMirror's own paste is right for it. */
function receive(view: EditorView, host: TextHost, data: DataTransfer, isLiteral = false): boolean {
  const [html, text, files] = [data.getData('text/html'), data.getData('text/plain'), [...data.files]];
  const { state, dispatch } = view;
  const { $from, empty } = state.selection;
  // Word adds a picture of the copied text.
  if (files.length > 0 && !parseInert(html).textContent.trim()) {
    addFiles(view, host, files, $from);
    return true;
  }
  const takesTables = isInBody($from) && !$from.parent.type.spec.code;
  if (!isLiteral && takesTables && pasteTable(view, host, html, text)) return true;
  if (!isLiteral && !isInBody($from) && (hasTable(parseInert(html)) || isMarkdownTable(text)))
    host.notify(host.t('text.table.asText'));
  const [first = '', ...rest] = splitParagraphs(text);
  // Two short lines are a headline that was broken; more is a story.
  const isStory = rest.length > 0 && (rest.length > 1 || text.length > longestHeadline || first.startsWith('# '));
  if ($from.parent.type === nodes.headline && isStory) {
    const remainder = text.trimStart().replace(/^.*\s*/, '');
    const isFormatted = !html && !isLiteral && isMarkdown(remainder) && text.trimStart().startsWith(first);
    const tr = state.tr.insertText(first.replace(/^# /, ''));
    const { start, node } = findPart(tr.doc, 'body');
    const paragraphs = isFormatted ? [createParagraph('')] : rest.map(createParagraph);
    const end = node.childCount === 1 && isEmptyParagraph(node.firstChild) ? start + node.content.size : start;
    dispatch(moveCursor(tr.replaceWith(start, end, paragraphs), start + Fragment.from(paragraphs).size, -1));
    if (isFormatted) pasteForeign(view, host, null, remainder);
    return true;
  }
  if (!isInBody($from)) {
    const line = (text || parseInert(html).textContent).replace(/\s*[\r\n]\s*/g, ' ');
    dispatch(state.tr.insertText(/[\r\n]/.test(text) ? line.trim() : line).scrollIntoView());
    return true;
  }
  if ($from.parent.type.spec.code || html.includes('data-pm-slice')) return false;
  const url = /^https?:/i.test(text) && $from.parent.inlineContent ? toUrl(text) : null;
  if (url && empty && isEmptyParagraph($from.parent) && acceptsBlocks($from) && players.test(url))
    return insert(() => nodes.embed.create({ href: url }))(state, dispatch);
  if (url) return setLink(url, text.trim())(state, dispatch);
  if (isLiteral) return false;
  const href = /^\s*</.test(text) && /<\/\w+>\s*$/.test(text) && readEmbedCode(text);
  if (href && acceptsBlocks($from)) return insert(() => nodes.embed.create({ href }))(state, dispatch);
  if (!html && acceptsBlocks($from) && isMarkdown(text)) {
    pasteForeign(view, host, null, text);
    return true;
  }
  if (!html && acceptsBlocks($from) && rest.length + 1 < text.trim().split(/[\r\n]+/).length) {
    const slice = new Slice(Fragment.from([first, ...rest].map(createParagraph)), 1, 1);
    dispatch(state.tr.replaceSelection(slice).setMeta('paste', true).scrollIntoView());
    return true;
  }
  // Cells of a spreadsheet fill the table's cells: see `pasteTable`.
  if (!html || (findDepth($from, 'table') && /<table/i.test(html))) return false;
  pasteForeign(view, host, html, text);
  return true;
}

const createParagraph = (text: string) => nodes.paragraph.create(null, text ? schema.text(text) : null);
