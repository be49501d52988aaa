import type { MarkType } from 'prosemirror-model';
import { wrapInList } from 'prosemirror-schema-list';
import type { Command } from 'prosemirror-state';
import { insert } from '../editing/blocks';
import { findLink, readEmbedCode, removeLink, setLink, toUrl } from '../editing/links';
import type { TextHost } from '../host';
import { getText } from '../model/parts';
import { schema } from '../model/schema';
import { openField } from './field';
import type { Choice } from './Listbox';

const { nodes, marks } = schema;
const searchDelayMs = 150;

/** Asks for a URL, or for words with which to find one of the site's articles. */
export function askForLink(host: TextHost): Command {
  return ({ selection: { $from } }, dispatch, view) => {
    if (!$from.parent.type.allowsMarkType(marks.link)) return false;
    if (!dispatch || !view) return true;
    const run = (command: Command) => () => void command(view.state, view.dispatch);
    const present = findLink($from);
    const removal: Choice[] = present ? [{ label: host.t('text.unlink'), icon: 'unlink', run: run(removeLink) }] : [];
    let latest = '';
    openField(view, host, {
      label: host.t('text.linkField'),
      value: (present && getText(present.mark, 'href')) ?? '',
      submit(text) {
        const url = toUrl(text);
        if (text && !url) return host.t('text.notAUrl');
        run(url ? setLink(url, text) : removeLink)();
      },
      suggest(text, show) {
        latest = text;
        // Enter must not choose a result of earlier words.
        show(removal, -1);
        if (toUrl(text) || text.startsWith('#')) return;
        const search = async () => {
          if (text !== latest) return;
          const found = await host.searchArticles(text).catch(() => null);
          if (text !== latest) return;
          if (!found) return show(removal, -1, host.t('text.searchFailed'));
          const choices = found.map(({ headline, url }) => ({ label: headline, run: run(setLink(url, headline)) }));
          const message = found.length === 0 ? text && host.t('text.nothingFound') : text ? '' : host.t('text.latest');
          show([...choices, ...removal], text && found.length > 0 ? 0 : -1, message);
        };
        setTimeout(() => void search(), text ? searchDelayMs : 0);
      },
    });
    return true;
  };
}

/** Asks for the URL of a video, a post or a map. The code that such sites offer for embedding is understood too. */
export function askForEmbed(host: TextHost): Command {
  return (_, dispatch, view) => {
    if (!dispatch || !view) return true;
    openField(view, host, {
      label: host.t('text.embedField'),
      submit(text) {
        const href = readEmbedCode(text) ?? toUrl(text);
        if (!href?.startsWith('http')) return host.t('text.notAnEmbed');
        insert(() => nodes.embed.create({ href }))(view.state, view.dispatch);
      },
    });
    return true;
  };
}

/** Asks for the number at which a new list starts. */
export function askForListStart(host: TextHost): Command {
  return (state, dispatch, view) => {
    if (!dispatch || !view) return wrapInList(nodes.orderedList)(state);
    const label = host.t('text.listStartField');
    openField(view, host, {
      label,
      submit(start) {
        if (!/^\d{1,6}$/.test(start)) return label;
        wrapInList(nodes.orderedList, { start })(view.state, view.dispatch);
      },
    });
    return true;
  };
}

/** Asks for the attribute of an abbreviation or a time. An empty answer removes the mark. */
export function askForMark(host: TextHost, type: MarkType, attribute: string, pattern: RegExp): Command {
  return ({ selection: { $from } }, dispatch, view) => {
    if (!$from.parent.type.allowsMarkType(type)) return false;
    if (!dispatch || !view) return true;
    const present = type.isInSet($from.nodeAfter?.marks ?? []);
    const label = host.t(`text.${type.name}Field`);
    openField(view, host, {
      label,
      value: (present && getText(present, attribute)) ?? '',
      submit(text) {
        if (text && !pattern.test(text)) return label;
        const { tr, selection } = view.state;
        tr.removeMark(selection.from, selection.to, type);
        view.dispatch(text ? tr.addMark(selection.from, selection.to, type.create({ [attribute]: text })) : tr);
      },
    });
    return true;
  };
}

/** Asks for the reading that stands above Chinese or Japanese signs. */
export function askForReading(host: TextHost): Command {
  return ({ selection: { $from } }, dispatch, view) => {
    if (!$from.parent.type.allowsMarkType(marks.ruby)) return false;
    if (!dispatch || !view) return true;
    openField(view, host, {
      label: host.t('text.rubyField'),
      submit(text) {
        if (!text) return undefined;
        const { from, to } = view.state.selection;
        const tr = view.state.tr.insert(to, schema.text(text, [marks.reading.create()]));
        view.dispatch(tr.addMark(from, to + text.length, marks.ruby.create()));
      },
    });
    return true;
  };
}

/** Starts a comment on the selection, or on the paragraph that the cursor is in. */
export function askForComment(host: TextHost): Command {
  return ({ selection: { $from, empty, from, to }, doc }, dispatch) => {
    const [start, end] = empty ? [$from.start(), $from.end()] : [from, to];
    if ((empty && !$from.parent.isTextblock) || !doc.textBetween(start, end)) return false;
    if (dispatch) host.comment?.(start, end);
    return 'comment' in host;
  };
}
