// The delivered values as they come, the newest first. It reads pages, not the WebSocket: a busy log is more than a page can
// show, so when more than a page is left to read it skips to the newest instance, and says how much it left out. An application
// that must see every value uses the WebSocket. While the user turns the pages of the history, the list stands still.

import { call, onToken } from './access.js';
import { positionOf, readPage, streamQuery } from './history.js';
import { gap, row } from './values.js';

const ROWS = 200;
const PAGE = 100;
/** Between two reads; after it skipped, long enough to read a line. */
const REST_MILLIS = 150;
const SKIPPED_REST_MILLIS = 1000;
const STOPPED_REST_MILLIS = 2000;
const $ = (id) => document.getElementById(id);
const instanceOf = (position) => Number(position.split(':')[0]);
const pause = (millis) => new Promise((done) => { setTimeout(done, millis); });
const hindrance = (page) => (page.stopped ? `The learner delivers no more: ${page.stopped}`
  : page.paused && `Nothing is delivered for now: ${page.paused}`);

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
    /** Ends the reads that an earlier choice of the user has begun. */
    this.turn = new AbortController();
    $('older').addEventListener('click', () => this.older());
    $('newer').addEventListener('click', () => this.turnTo(this.page.newer, false));
    $('live').addEventListener('click', () => {
      $('from').value = '';
      this.browse();
    });
    $('browse').addEventListener('submit', (event) => {
      event.preventDefault();
      this.browse();
    });
    this.button.addEventListener('click', () => this.toggle());
    this.filter.addEventListener('input', () => {
      this.show();
      this.tell();
    });
    onToken(() => this.begin());
  }

  toggle() {
    this.paused = !this.paused;
    this.button.setAttribute('aria-pressed', this.paused);
    this.button.textContent = this.paused ? 'Continue' : 'Pause';
    this.skipped = 0;
    this.tell();
  }

  async run() {
    await this.begin();
    for (;;) {
      // A row that moved away under the mouse could not be opened.
      if (this.paused || !this.live || this.body.matches(':active')) {
        await pause(100);
      } else {
        await this.read();
      }
    }
  }

  /** Shows the newest values there are, and then those that follow. */
  async begin() {
    const page = await this.turnTo('latest', true);
    if (page) {
      this.next = page.newer;
      this.gap = 0;
      this.setLive(true);
    }
  }

  /** Shows one page of the history. Returns it; null if it could not be read, or if the user has asked for another meanwhile. */
  async turnTo(from, backwards) {
    this.turn.abort();
    const turn = new AbortController();
    this.turn = turn;
    this.setLive(false);
    this.tell('Searching…');
    try {
      const page = await readPage(from, backwards, this.stream, () => !turn.signal.aborted);
      if (turn.signal.aborted) return null;
      this.page = page;
      this.entries = page.values.map((value) => ({ value, row: row(value) }));
      this.show();
      $('older').disabled = page.atBeginning;
      $('newer').disabled = page.atEnd;
      this.tell(page.atEnd && hindrance(page));
      return page;
    } catch (failure) {
      if (turn.signal.aborted) return null;
      this.entries = [];
      this.show();
      this.tell(`Not read: ${failure.message || 'the learner does not answer'}.`);
      // A learner that was away, or wanted a token, is asked again. A stream's name that it has refused is not.
      if (from === 'latest' && !this.stream) setTimeout(() => turn.signal.aborted || this.begin(), 1000);
      return null;
    }
  }

  setLive(live) {
    this.live = live;
    $('live').disabled = live;
    this.button.disabled = !live;
    if (live) this.tell();
  }

  older() {
    const oldest = this.entries.findLast((entry) => entry.value)?.value;
    return this.turnTo(this.live && oldest ? `${oldest.instance}:${oldest.index}` : this.page.older, true);
  }

  browse() {
    this.stream = $('streams').value;
    const from = $('from').value.trim();
    return from ? this.turnTo(positionOf(from), false) : this.begin();
  }

  async read() {
    const { signal } = this.turn;
    try {
      const answer = await call(`/api/values?limit=${PAGE}&wait=10000&from=${encodeURIComponent(this.next)}${streamQuery(this.stream)}`, { signal });
      const page = await answer.json();
      if (answer.status === 410) {
        this.skipTo(page.firstInstance);
        return;
      }
      if (!answer.ok) throw new Error(page.detail);
      if (this.paused || signal.aborted) return;
      const restMillis = this.take(page);
      await pause(page.stopped ? STOPPED_REST_MILLIS : restMillis);
    } catch (failure) {
      if (signal.aborted) return;
      this.tell(`Not connected: ${failure.message || 'the learner does not answer'}. Trying again.`);
      await pause(1000);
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
    const found = this.filter.value.trim() ? ' Find searches only the rows of this list.' : '';
    const listed = this.live ? `The newest first.${skipped}` : 'A page of the history, the newest first.';
    this.state.textContent = trouble || (this.paused && this.live ? 'Paused; the log continues, and so will this list.'
      : `${this.entries.length ? listed : empty}${dropped}${found}`);
  }

  add(entries) {
    this.entries.unshift(...entries);
    const dropped = this.entries.splice(ROWS);
    dropped.forEach((gone) => gone.row.remove());
    if (dropped.length) $('older').disabled = false;
    this.body.prepend(...this.wanted(entries.slice(0, ROWS)));
  }

  show() {
    this.body.replaceChildren(...this.wanted(this.entries));
  }

  /** The rows of those that the filter lets through. */
  wanted(entries) {
    const words = this.filter.value.trim().toLowerCase();
    return entries.filter(({ value: v }) => !words || (v && (v.value.toLowerCase().includes(words)
      || v.session === words || String(v.instance) === words || `${v.instance}:${v.index}` === words))).map((entry) => entry.row);
  }
}
