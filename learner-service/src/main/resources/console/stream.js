// The delivered values as they come, the newest first. It reads pages, not the WebSocket: a busy log is more than a page can
// show, so when more than a page is left to read it skips to the newest instance, and says how much it left out. An application
// that must see every value uses the WebSocket. While the user turns the pages of the history, the list stands still.

import { onToken } from './access.js';
import { go, onAddress, onReread, reread } from './address.js';
import { positionOf, read, readPage, RETRY_MILLIS, typedFor } from './history.js';
import { setOtherLog, typedStream } from './submit.js';
import { gap, matches, placeOf, row } from './values.js';

const ROWS = 200;
const PAGE = 100;
const SEARCHED_PAGE = 2000;
/** Between two reads; after it skipped, long enough to read a line. */
const REST_MILLIS = 150;
const SKIPPED_REST_MILLIS = 1000;
const STOPPED_REST_MILLIS = 2000;
const $ = (id) => document.getElementById(id);
const instanceOf = (position) => Number(position.split(':')[0]);
const pause = (millis) => new Promise((done) => { setTimeout(done, millis); });
const hindrance = (page) => (page.stopped ? `The learner delivers no more: ${page.stopped}`
  : page.paused ? `Nothing is delivered for now: ${page.paused}` : page.doubt);

export class Stream {
  constructor() {
    this.body = document.querySelector('#stream tbody');
    this.state = document.getElementById('stream-state');
    this.filter = document.getElementById('filter');
    this.button = document.getElementById('pause');
    /** What is shown: values and gaps, each with its row. */
    this.entries = [];
    this.skipped = 0;
    /** How many instances were left out before the next page. */
    this.gap = 0;
    this.next = 'latest';
    /** Whether the last page was full, and not the end of the log. */
    this.full = false;
    this.paused = false;
    /** Whether the list follows the log, and else shows the page of the history. */
    this.live = false;
    this.page = { older: 'latest', newer: 'latest' };
    /** The stream or prefix that the learner filters by; empty for all values. */
    this.stream = '';
    /** The log that the list is of; empty until the address or the learner has named it. */
    this.log = '';
    /** The address that the list shows; null while the log's page is hidden. */
    this.parts = null;
    /** Why the list could not be read; null if it could. */
    this.failure = null;
    /** How many values a search has read beyond the list. The list has only those of them that match. */
    this.searched = 0;
    /** Ends the reads that an earlier choice of the user has begun. */
    this.turn = new AbortController();
    $('older').addEventListener('click', () => this.older());
    $('newer').addEventListener('click', () => go({ from: this.page.newer, before: '' }));
    $('live').addEventListener('click', () => this.browse({ from: '' }));
    $('this-log').addEventListener('click', () => this.browse({ from: '', value: '', log: '' }));
    $('browse').addEventListener('submit', (event) => {
      event.preventDefault();
      const stream = typedStream();
      this.browse({ stream, from: positionOf($('from').value.trim()), ...(stream !== this.stream && { value: '' }) });
    });
    this.button.addEventListener('click', () => this.toggle());
    $('search-on').addEventListener('click', () => this.searchOn());
    this.filter.addEventListener('input', () => {
      if (this.searched) {
        this.load();
        return;
      }
      this.show();
      this.tell();
    });
    onToken(() => this.load());
    onReread(() => this.load());
    onAddress((parts) => this.follow(parts));
  }

  toggle() {
    this.paused = !this.paused;
    this.button.setAttribute('aria-pressed', this.paused);
    this.button.textContent = this.paused ? 'Continue' : 'Pause';
    this.skipped = 0;
    this.tell();
  }

  async run() {
    for (;;) {
      // A row that moved away under the mouse could not be opened.
      if (this.paused || !this.live || this.body.matches(':active')) {
        await pause(100);
      } else {
        await this.read();
      }
    }
  }

  /** Reads the list anew if the address asks for other values than those that it shows. */
  follow(parts) {
    const before = this.parts;
    this.parts = parts;
    // An address may gain or lose the id of the log that is shown.
    const sameLog = parts?.log === before?.log || (!this.failure && [this.log, ''].includes(parts?.log));
    if (sameLog && ['stream', 'from', 'before'].every((part) => parts?.[part] === before?.[part])) {
      this.markOpen();
      return;
    }
    $('streams').value = parts?.stream ?? '';
    $('from').value = typedFor(parts?.from ?? '');
    this.load();
  }

  /** Goes where the user has asked to, and reads the list anew even if the address stays the same. */
  browse(changes) {
    go({ before: '', ...changes });
    reread();
  }

  /** Shows the page of the history that the address names, or else the newest values and those that follow. */
  async load() {
    this.turn.abort();
    this.turn = new AbortController();
    const { signal } = this.turn;
    this.setLive(false);
    if (!this.parts) return;
    const { stream, from, before, log } = this.parts;
    Object.assign(this, { stream, log, entries: [], skipped: 0, gap: 0, full: false, searched: 0 });
    this.show();
    this.setFailure(null);
    this.tell('Searching…');
    try {
      const page = await readPage(from || before || 'latest', !from, this, signal);
      Object.assign(this, { page, log: page.logId, next: page.newer });
      this.entries = page.values.map((value) => ({ value, row: row(value) }));
      this.show();
      $('older').disabled = page.atBeginning;
      $('newer').disabled = page.atEnd;
      this.setLive(!from && !before);
      this.tell(page.atEnd && hindrance(page));
    } catch (failure) {
      if (signal.aborted) return;
      this.setFailure(failure);
      if (failure.mayPass) setTimeout(() => signal.aborted || this.load(), RETRY_MILLIS);
    }
  }

  /** Reads older values until some match the words of Find, and adds those to the list. */
  async searchOn() {
    this.turn.abort();
    this.turn = new AbortController();
    const { signal } = this.turn;
    const words = this.words();
    let from = this.oldest();
    this.setLive(false);
    this.searched ||= this.entries.length;
    try {
      for (let found = [], page; !found.length && !page?.atBeginning; from = page.older) {
        this.tell(`Searching… ${this.searched.toLocaleString()} values so far.`);
        page = await readPage(from, true, this, signal, SEARCHED_PAGE);
        found = page.values.filter((value) => matches(value, words));
        this.entries.push(...found.map((value) => ({ value, row: row(value) })));
        this.searched += page.values.length;
        this.page = { ...this.page, older: page.older, atBeginning: page.atBeginning, dropped: page.dropped };
      }
      $('older').disabled = this.page.atBeginning;
      this.show();
      this.tell();
    } catch (failure) {
      if (!signal.aborted) this.setFailure(failure);
    }
  }

  setFailure(failure) {
    this.failure = failure;
    const isOtherLog = failure?.status === 409;
    $('this-log').hidden = !isOtherLog;
    setOtherLog(isOtherLog);
    this.state.classList.toggle('bad', Boolean(failure));
    if (!failure) return;
    $('older').disabled = true;
    $('newer').disabled = true;
    this.setLive(false);
    this.tell();
  }

  setLive(live) {
    this.live = live;
    $('live').disabled = live;
    this.button.disabled = !live;
  }

  /** Returns the position before which the values lie that are older than the list. */
  oldest() {
    const oldest = this.entries.findLast((entry) => entry.value)?.value;
    return this.live && oldest ? placeOf(oldest) : this.page.older;
  }

  older() {
    go({ from: '', before: this.oldest() });
  }

  async read() {
    const { signal } = this.turn;
    try {
      const page = await read('/api/values',
        { limit: PAGE, wait: 10000, from: this.next, stream: this.stream, log: this.log, linearizable: false }, signal);
      if (this.paused || signal.aborted) return;
      const restMillis = this.take(page);
      await pause(page.stopped ? STOPPED_REST_MILLIS : restMillis);
    } catch (failure) {
      if (signal.aborted) return;
      if (failure.status === 410) {
        this.skipTo(failure.problem.firstInstance);
      } else if (failure.status === 409) {
        this.setFailure(failure);
      } else {
        this.tell(`${failure.message} Trying again.`);
        await pause(RETRY_MILLIS);
      }
    }
  }

  /**
   * Shows a page, or skips to the newest instance if more than another page is left to read.
   *
   * @return for how many milliseconds to rest then
   */
  take(page) {
    const left = page.lastInstance - instanceOf(page.next);
    const full = page.values.length === PAGE && left >= 0;
    // What it has skipped to it shows, however fast the log grows.
    if (left > 0 && !this.gap && ((full && this.full) || (left > PAGE && !this.stream))) {
      this.skipTo(page.lastInstance);
      return 0;
    }
    const skipped = this.gap > 0;
    const entries = page.values.reverse().map((value) => ({ value, row: row(value) }));
    this.add(skipped ? [...entries, { row: gap(this.gap) }] : entries);
    this.gap = 0;
    this.next = page.next;
    this.full = full;
    this.tell(hindrance(page));
    return skipped ? SKIPPED_REST_MILLIS : full ? 0 : REST_MILLIS;
  }

  skipTo(instance) {
    const left = Math.max(0, instance - instanceOf(this.next));
    this.skipped += left;
    this.gap += left;
    this.next = String(instance);
  }

  tell(trouble) {
    const skipped = this.skipped
      ? ` More is delivered than a list can show: ${this.skipped.toLocaleString()} instances were left out.` : '';
    const empty = this.stream ? 'No value of this stream is here.' : this.live ? 'Nothing was delivered yet.' : 'No value is here.';
    const dropped = this.page.atBeginning && this.page.dropped ? ' Retention has dropped what came before.' : '';
    const count = this.body.rows.length;
    const among = (this.searched || this.entries.filter((entry) => entry.value).length).toLocaleString();
    const found = this.words() ? ` ${count.toLocaleString()} of ${among} values match.` : '';
    $('search-on').hidden = !this.words();
    $('search-on').disabled = $('older').disabled || Boolean(trouble?.startsWith?.('Searching'));
    const listed = this.live ? `The newest first.${skipped}` : 'A page of the history, the newest first.';
    this.state.textContent = trouble || this.failure?.message || (this.paused && this.live
      ? 'Paused; the log continues, and so will this list.'
      : `${this.entries.length ? listed : empty}${dropped}${found}`);
  }

  add(entries) {
    this.entries.unshift(...entries);
    const dropped = this.entries.splice(ROWS);
    dropped.forEach((gone) => gone.row.remove());
    if (dropped.length) $('older').disabled = false;
    this.body.prepend(...this.wanted(entries.slice(0, ROWS)));
    this.markOpen();
  }

  show() {
    this.body.replaceChildren(...this.wanted(this.entries));
    this.markOpen();
  }

  markOpen() {
    for (const tr of this.body.rows) tr.classList.toggle('open', tr.dataset.place === this.parts?.value);
  }

  words() {
    return this.filter.value.trim().toLowerCase();
  }

  /** The rows of those that the filter lets through. */
  wanted(entries) {
    const words = this.words();
    return entries.filter(({ value }) => !words || (value && matches(value, words))).map((entry) => entry.row);
  }
}
