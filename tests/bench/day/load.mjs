// Runs actions on a schedule, and keeps their times and failures.
import { pause } from '../edge/servers.mjs';

const limitMs = 60_000;

export class Load {
  times = new Map();
  failures = [];
  #running = new Set();
  #isStopped = false;
  #began = performance.now();

  // Each round starts on time, so that slow responses do not reduce the load.
  repeat(intervalMs, action) {
    this.#schedule(intervalMs, round => void this.#track(action(round)));
  }

  // For a person, who does one thing at a time.
  repeatInTurn(intervalMs, action) {
    this.#schedule(intervalMs, round => this.#track(action(round)));
  }

  async time(name, action) {
    const began = performance.now();
    const result = await action();
    if (!this.times.has(name)) this.times.set(name, []);
    this.times.get(name).push(performance.now() - began);
    return result;
  }

  async stop() {
    this.#isStopped = true;
    await Promise.race([Promise.all(this.#running), pause(limitMs)]);
    if (this.#running.size > 0) this.failures.push(`${this.#running.size} actions have not ended.`);
  }

  async #schedule(intervalMs, start) {
    const began = performance.now();
    for (let round = 0; !this.#isStopped; round++) {
      await start(round);
      const waitMs = began + (round + 1) * intervalMs - performance.now();
      if (waitMs > 0) await pause(waitMs);
    }
  }

  #fail(message) {
    const failure = `After ${Math.round((performance.now() - this.#began) / 1_000)} s: ${message}`;
    // A run takes an hour, so the first failures show at once.
    if (this.failures.push(failure) <= 10) console.error(failure);
  }

  #track(work) {
    const tracked = work.catch(error => this.#fail(error.message)).finally(() => this.#running.delete(tracked));
    this.#running.add(tracked);
    return tracked;
  }
}
