// Measures the CPU time that one operation costs a site, its MongoDB and any command that it runs.
import { readFileSync, readdirSync } from 'node:fs';
import { pause } from '../edge/servers.mjs';

// Nanoseconds by thread. The clock ticks of a process are too coarse for one request.
function readThreads(site) {
  const threads = new Map();
  for (const { pid } of Object.values(site.processes))
    for (const thread of readdirSync(`/proc/${pid}/task`))
      try {
        threads.set(thread, parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8')));
      } catch {
        // The thread has just ended.
      }
  return threads;
}

// Milliseconds of CPU that ended child processes have used.
function readCommands() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ')[1].split(' ');
  return (Number(fields[13]) + Number(fields[14])) * 10;
}

export async function measure(site, operation) {
  const input = await operation.prepare?.(site);
  const [threads, commands, began] = [readThreads(site), readCommands(), performance.now()];
  const result = await operation.run(site, input);
  const wall = performance.now() - began;
  if (operation.settleMilliseconds) await pause(operation.settleMilliseconds);
  const used = [...readThreads(site)].reduce((sum, [thread, time]) => sum + time - (threads.get(thread) ?? 0), 0);
  const cpu = used / 1e6 + (result?.commandMilliseconds ?? readCommands() - commands);
  await operation.finish?.(site, input);
  return { cpu, wall, isCached: result?.isCached };
}
