// A reader for mail.mjs: requests a page a hundred times a second until it is told to stop, and returns the times.
import { Agent, get } from 'node:http';
import { setTimeout } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';

const agent = new Agent({ keepAlive: true }),
  times = [];
parentPort.once('message', () => parentPort.postMessage(times));
for (;;) {
  const began = performance.now();
  await new Promise((done, fail) =>
    get(workerData, { agent, headers: { 'Accept-Encoding': 'gzip' } }, page => page.resume().on('end', done)).on(
      'error',
      fail,
    ),
  );
  times.push(performance.now() - began);
  await setTimeout(10);
}
