import { TextSelection, type Transaction } from 'prosemirror-state';
import { find, h } from '../page/dom';
import { locale, t } from '../page/text';
import { schema } from '../text';
import { suggestMentions } from './mentions';
import { type Comment, createId, type Person } from './model';
import type { Panel } from './panel';
import { attempt, type Session, setText } from './session';

interface Passage {
  from: number;
  to: number;
}

/** Comments in the panel. Their text is stored beside the article, and a mark in the document follows the passage. */
export class Comments {
  private readonly form = find<HTMLFormElement>('#comment-form');
  private readonly input = find<HTMLTextAreaElement>('textarea', this.form);
  private readonly quote = find('blockquote', this.form);
  private readonly list = find('#comments');
  private readonly noteTyped: () => void;
  private passage: Passage | undefined;
  private parent: string | undefined;
  private shown = '';
  private people: Person[] = [];

  constructor(
    private readonly session: Session,
    private readonly panel: Panel,
  ) {
    this.noteTyped = session.outbox.keepTyped(this.input, text => this.restore(text));
    this.form.onreset = () => this.clear();
    this.form.onsubmit = event => {
      event.preventDefault();
      this.add();
    };
    this.input.onkeydown = ({ key, ctrlKey, metaKey }) => {
      if (key === 'Enter' && (ctrlKey || metaKey)) this.form.requestSubmit();
    };
    session.view.dom.addEventListener('click', ({ target }) => {
      const id = (target as Element).closest<HTMLElement>('[data-comment]')?.dataset['comment'];
      if (id && matchMedia('(min-width: 60rem)').matches) this.reveal(id);
    });
    suggestMentions(this.input, () => this.people);
    session.watch(({ comments }) => this.show(comments));
  }

  /** Sets the people who can be mentioned. */
  setPeople(people: Person[]): void {
    this.people = people;
    this.show(this.session.draft.comments);
  }

  /** Opens the form for a comment on a passage. */
  begin(from: number, to: number): void {
    this.aim({ from, to }, undefined, this.session.view.state.doc.textBetween(from, to, ' ').slice(0, 200));
    this.panel.open('review');
    this.input.focus();
  }

  /** Sends the comment that is still in the form, if any. Resolves to false if the server has rejected it. */
  async sendTyped(): Promise<boolean> {
    this.add();
    await this.session.flush();
    return this.input.value.trim() === '';
  }

  /** Keeps the chosen passage in place while the text changes. */
  follow({ mapping }: Transaction): void {
    if (this.passage) this.passage = { from: mapping.map(this.passage.from), to: mapping.map(this.passage.to, -1) };
  }

  private aim(passage: Passage | undefined, parent: string | undefined, quote: string): void {
    [this.passage, this.parent] = [passage, parent];
    this.quote.textContent = quote;
    this.quote.hidden = quote === '';
  }

  private add(): void {
    const text = this.input.value;
    if (!text.trim()) return;
    const id = createId();
    // The cut may have split an emoji.
    const quote = this.passage && this.quote.textContent.replace(/\p{Surrogate}/gu, '');
    const { view, outbox } = this.session;
    outbox.addComment({ id, text, quote, parent: this.parent });
    if (this.passage && this.passage.from < this.passage.to) {
      const marked = view.state.tr.addMark(this.passage.from, this.passage.to, schema.mark('comment', { id }));
      view.dispatch(marked.setMeta('addToHistory', false));
    }
    this.form.reset();
  }

  private clear(): void {
    this.aim(undefined, undefined, '');
    // The form empties its fields only after the event.
    this.input.value = '';
    this.noteTyped();
  }

  private restore(text: string): void {
    if (!this.input.value.includes(text)) this.input.value = `${this.input.value}\n\n${text}`.trim();
    this.noteTyped();
    // The text would otherwise keep the status from saying "Saved", unseen.
    this.panel.open('review');
  }

  private show(stored: Comment[]): void {
    const unsent = this.session.outbox.content.comments
      .filter(({ id }) => !stored.some(one => one.id === id))
      .map(one => ({ ...one, author: '', time: '', isResolved: false }));
    const comments: Comment[] = [...stored, ...unsent];
    // Drawing the list again would swallow a click that has begun, so only the people whom it names count.
    const named = this.people.filter(({ id }) => comments.some(({ waitsFor }) => waitsFor?.includes(id)));
    const next = JSON.stringify([comments, named]);
    if (this.shown === next) return;
    this.shown = next;
    const threads = comments.filter(({ parent }) => !parent).reverse();
    const open = threads.filter(({ isResolved }) => !isResolved);
    const focused = this.list.contains(document.activeElement) && document.activeElement?.id;
    this.list.replaceChildren(
      ...[...open, ...threads.filter(({ isResolved }) => isResolved)].map(thread =>
        this.createThread(
          thread,
          comments.filter(({ parent }) => parent === thread.id),
        ),
      ),
    );
    if (focused) document.getElementById(focused)?.focus();
    const count = find('#comment-count');
    count.hidden = open.length === 0;
    setText(count, open.length.toLocaleString(locale));
  }

  private createThread(thread: Comment, replies: Comment[]): HTMLElement {
    const createButton = (action: string, label: string, onclick: () => void) =>
      h('button', { className: 'plain', id: `${action}-${thread.id}`, onclick }, t(label));
    const reply = () => {
      this.aim(undefined, thread.id, `${thread.author}: ${thread.text.slice(0, 200)}`);
      this.input.focus();
    };
    const waiting = this.people
      .filter(({ id }) => [thread, ...replies].some(({ waitsFor }) => waitsFor?.includes(id)))
      .map(({ name }) => name);
    return h(
      'li',
      { id: `comment-${thread.id}`, className: thread.isResolved ? 'resolved' : '' },
      thread.quote ? h('blockquote', { dir: 'auto' }, thread.quote) : '',
      ...[thread, ...replies].flatMap(({ author, time, text, unreached }) => [
        h('p', { className: 'quiet' }, ...this.describeOrigin(author, time)),
        h('p', { dir: 'auto' }, text),
        unreached
          ? h('p', { className: 'notice warn' }, t('draft.unreached', new Intl.ListFormat(locale).format(unreached)))
          : '',
      ]),
      waiting.length > 0 && !thread.isResolved
        ? h('p', { className: 'quiet' }, t('draft.waitsFor', new Intl.ListFormat(locale).format(waiting)))
        : '',
      h(
        'div',
        { className: 'row', hidden: !thread.time },
        createButton('reply', 'draft.reply', reply),
        createButton('resolve', thread.isResolved ? 'draft.reopen' : 'draft.resolve', () =>
          attempt(() => this.resolve(thread)),
        ),
        thread.quote && !thread.isResolved && this.findPassage(thread.id)
          ? createButton('show', 'draft.showPassage', () => this.select(thread.id))
          : '',
      ),
    );
  }

  // A comment has an author and a time once it is stored.
  private describeOrigin(author: string, time: string): (Node | string)[] {
    if (!time) return [t('draft.commentUnsent')];
    return [h('b', {}, h('bdi', {}, author)), ` ${t('separator')} `, this.session.formatTime(time)];
  }

  private async resolve({ id, isResolved }: Comment): Promise<void> {
    await this.session.send('PATCH', `/comments/${encodeURIComponent(id)}`, { isResolved: !isResolved });
    const { view } = this.session;
    const passage = this.findPassage(id);
    if (passage)
      view.dispatch(
        view.state.tr
          .removeMark(passage.from, passage.to, schema.mark('comment', { id }))
          .setMeta('addToHistory', false),
      );
  }

  private select(id: string): void {
    const { view } = this.session;
    const passage = this.findPassage(id);
    if (!passage) return;
    this.panel.uncoverText();
    view.focus();
    view.dispatch(
      view.state.tr.setSelection(TextSelection.create(view.state.doc, passage.from, passage.to)).scrollIntoView(),
    );
  }

  private reveal(id: string): void {
    this.panel.open('review');
    for (const thread of this.list.children) thread.classList.toggle('current', thread.id === `comment-${id}`);
    document.getElementById(`comment-${id}`)?.scrollIntoView({ block: 'nearest' });
  }

  private findPassage(id: string): Passage | undefined {
    const mark = schema.mark('comment', { id });
    let passage: Passage | undefined;
    this.session.view.state.doc.descendants((node, position) => {
      if (mark.isInSet(node.marks)) passage = { from: passage?.from ?? position, to: position + node.nodeSize };
    });
    return passage;
  }
}
