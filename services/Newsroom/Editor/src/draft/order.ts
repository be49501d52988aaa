import { find, h } from '../page/dom';
import { request } from '../page/request';
import { t } from '../page/text';
import { attempt, notify, type Session } from './session';

/** See OrderStatus.cs. */
interface OrderStatus {
  isUnfinished: boolean;
  notice?: string;
}

const pollMs = 3_000;

/** Keeps an unfinished publishing in sight until the server has finished it, and offers to cancel it. */
export class UnfinishedOrder {
  private readonly element = find('#order');
  private shown = '';
  private timer: number | undefined;

  constructor(
    private readonly session: Session,
    private readonly onFinished: () => void,
  ) {
    this.refresh();
  }

  refresh(): void {
    clearTimeout(this.timer);
    request<OrderStatus>('GET', `${this.session.path}/order`).then(
      status => this.show(status),
      () => this.poll(),
    );
  }

  private poll(): void {
    clearTimeout(this.timer);
    if (this.shown) this.timer = setTimeout(() => this.refresh(), pollMs);
  }

  private show({ isUnfinished, notice }: OrderStatus): void {
    const before = this.shown;
    this.shown = isUnfinished ? (notice ?? '') : '';
    this.poll();
    if (this.shown === before) return;
    const onclick = () => attempt(() => this.cancel());
    const cancel = this.session.start.mayPublish ? h('button', { onclick }, t('order.cancel')) : '';
    this.element.replaceChildren(
      this.shown && h('div', { className: 'notice warn row' }, h('span', {}, this.shown), cancel),
    );
    if (!this.shown) this.onFinished();
  }

  private async cancel(): Promise<void> {
    const status = await request<OrderStatus>('DELETE', `${this.session.path}/order`);
    this.show(status);
    if (!status.isUnfinished) notify(status.notice ?? '');
    // The pressed button is gone now.
    this.session.view.focus();
  }
}
