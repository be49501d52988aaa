import { setBlockType, toggleMark } from 'prosemirror-commands';
import type { MarkType } from 'prosemirror-model';
import { wrapInList } from 'prosemirror-schema-list';
import type { Command, EditorState } from 'prosemirror-state';
import { createEmpty, createTable, insert, isHeading, isQuote, toggleHeading, toggleQuote } from '../editing/blocks';
import { openChart } from '../editing/charts';
import { chooseDocument } from '../editing/documents';
import { insertFootnote } from '../editing/footnotes';
import { removeLink } from '../editing/links';
import { placePaywall } from '../editing/paywall';
import { chooseRecording } from '../editing/recordings';
import { tableCommands } from '../editing/tables';
import { addPictures, chooseFromLibrary, choosePictures } from '../editing/uploads';
import type { TextHost } from '../host';
import type { Icon } from '../icons';
import { schema } from '../model/schema';
import { askForComment, askForEmbed, askForLink, askForListStart, askForMark, askForReading } from './prompts';

/** A command in a menu or a toolbar. Its label is the UI text "text.NAME". */
export interface Entry {
  name: string;
  command: Command;
  /** The value for the placeholder in its label. */
  subject?: string;
  icon?: Icon;
  /** Its Markdown shortcut or its keys. */
  hint?: string;
  isActive?(state: EditorState): boolean;
  /** Whether it works within a sentence. */
  isInline?: boolean;
}

const { nodes, marks } = schema;
const isApple = /Mac|iP(hone|ad)/.test(navigator.platform);
const describeKeys = (host: TextHost, names: string) =>
  isApple ? `⌘${names.replace('Alt+', '⌥')}` : `${host.t('key.control')}+${names}`;

/** The entries of the menu that "/" and the plus button open. */
export function listInsertEntries(host: TextHost): Entry[] {
  const keys = (names: string) => describeKeys(host, names);
  const pictures =
    (isGallery: boolean): Command =>
    (_, dispatch, view) => {
      if (dispatch && view)
        choosePictures(view, true, files => addPictures(view, host, files, view.state.selection.to, isGallery));
      return true;
    };
  const library: Command = (_, dispatch, view) => {
    if (dispatch && view)
      chooseFromLibrary(host, true, chosen => addPictures(view, host, chosen, view.state.selection.to, true));
    return true;
  };
  const download: Command = (_, dispatch, view) => {
    if (dispatch && view) chooseDocument(view, host);
    return true;
  };
  const recording =
    (kind: 'video' | 'audio'): Command =>
    (_, dispatch, view) => {
      if (dispatch && view) chooseRecording(view, host, kind);
      return true;
    };
  const entry = (name: Icon, command: Command, hint?: string): Entry => ({ name, icon: name, command, hint });
  const definitions = () => createEmpty(nodes.definitions, nodes.term.create(), createEmpty(nodes.definition));
  return [
    entry('picture', pictures(false)),
    entry('gallery', pictures(true)),
    entry('library', library),
    ...(host.recordings ? [entry('video', recording('video')), entry('audio', recording('audio'))] : []),
    { ...entry('document', download), isInline: true },
    entry('heading', toggleHeading(2), '##'),
    entry('subheading', toggleHeading(3), '###'),
    entry('bulletList', wrapInList(nodes.bulletList), '-'),
    entry('orderedList', wrapInList(nodes.orderedList), '1.'),
    { name: 'listStart', icon: 'orderedList', command: askForListStart(host) },
    entry('quote', toggleQuote, '>'),
    entry('pullQuote', insert(createPullQuote)),
    entry('box', insert(createBox)),
    entry('table', insert(createTable)),
    entry('embed', askForEmbed(host)),
    ...(host.recordings?.channels ?? []).map(({ name, url }) => ({
      ...entry('channel', insert(() => nodes.embed.create({ href: url, title: name }))),
      subject: name,
    })),
    { name: 'articleLink', icon: 'link', command: askForLink(host), hint: keys('K'), isInline: true },
    { ...entry('footnote', insertFootnote, keys('Alt+F')), isInline: true },
    entry('details', insert(createDetails)),
    entry('definitions', insert(definitions)),
    entry('code', setBlockType(nodes.codeBlock), '```'),
    entry('rule', insert(createRule), '---'),
    ...(host.accessLevel ? [entry('paywall', placePaywall(host.accessLevel))] : []),
  ];
}

const createPullQuote = () => createEmpty(nodes.box, createEmpty(nodes.quote));
const createBox = () => createEmpty(nodes.box);
const createDetails = () => createEmpty(nodes.details);
const createRule = () => nodes.rule.create();

function markEntry(name: string, type: MarkType): Entry {
  const isActive = ({ doc, selection }: EditorState) => doc.rangeHasMark(selection.from, selection.to, type);
  return { name, command: toggleMark(type), isActive };
}

/** A toolbar's buttons, and the entries of the menu behind its last button. */
export interface Tools {
  label: string;
  buttons: Entry[];
  more: Entry[];
}

export function listTools(host: TextHost): Record<'text' | 'link' | 'table', Tools> {
  const keys = (names: string) => describeKeys(host, names);
  const link: Entry = { ...markEntry('link', marks.link), icon: 'link', command: askForLink(host), hint: keys('K') };
  const comment: Entry = { name: 'comment', icon: 'comment', command: askForComment(host), hint: keys('Alt+M') };
  const chart: Entry = { name: 'chart', command: openChart };
  const table = Object.entries(tableCommands).map(([name, command]) => ({ name, command }));
  return {
    text: {
      label: host.t('text.formatting'),
      buttons: [
        { ...markEntry('bold', marks.strong), icon: 'bold', hint: keys('B') },
        { ...markEntry('italic', marks.em), icon: 'italic', hint: keys('I') },
        link,
        { name: 'heading', icon: 'heading', command: toggleHeading(2), isActive: state => isHeading(state, 2) },
        { name: 'subheading', icon: 'subheading', command: toggleHeading(3), isActive: state => isHeading(state, 3) },
        { name: 'quote', icon: 'quote', command: toggleQuote, isActive: isQuote },
        ...('comment' in host ? [comment] : []),
      ],
      more: [
        { name: 'footnote', command: insertFootnote, hint: keys('Alt+F') },
        { name: 'bulletList', command: wrapInList(nodes.bulletList) },
        { name: 'orderedList', command: wrapInList(nodes.orderedList) },
        ...(['strike', 'highlight', 'code', 'sup', 'sub', 'cite', 'quotation', 'inserted', 'deleted'] as const).map(
          name => markEntry(name, marks[name]),
        ),
        { name: 'abbreviation', command: askForMark(host, marks.abbreviation, 'title', /^.{1,200}$/) },
        { name: 'time', command: askForMark(host, marks.time, 'datetime', /^\d[\dTZW:.+ -]{1,39}$/) },
        { name: 'ruby', command: askForReading(host) },
      ],
    },
    link: {
      label: host.t('text.link'),
      buttons: [
        { name: 'editLink', command: link.command, hint: keys('K') },
        { name: 'unlink', icon: 'unlink', command: removeLink },
      ],
      more: [],
    },
    table: { label: host.t('text.table'), buttons: [...table.slice(0, 2), chart], more: table.slice(2) },
  };
}
