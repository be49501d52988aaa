#!/usr/bin/env node
// A busy day in the distributed mode: readers, a wire, editors, newsletters and comments at once.
//
//   tests/bench/run day [--minutes 60] [--articles 5000] [--subscribers 10000] [--pages 200] [--programs FOLDER]
//                       [--no-build]
//
// The gateway and six services run as processes, with RabbitMQ and MongoDB. Readers ask for --pages pages a second.
// Every two seconds, the wire sends an item, a member writes a comment and an article is corrected. Five editors type
// and publish, and a moderator approves. A newsletter goes out every quarter of an hour. The reference for the time
// from a correction to its reader is the same site before the load. FOLDER has the programs of another build.
//
// Exits with 1 if a request fails, if something is lost or mailed twice, or if the programs' memory in the last quarter
// of the run is over a tenth above that in the quarter before.
import { cpu, options, owned, pause, table, uptime } from '../edge/servers.mjs';
import { percentile, rest } from '../edge/platform.mjs';
import { builtPrograms } from '../edge/services.mjs';
import { Load } from './load.mjs';
import { listLosses } from './losses.mjs';
import { openPaper } from './paper.mjs';
import { addAudience, addNewsroom, addReaders, addWire, correct } from './people.mjs';
import { enforcesGoals, shortenInSmokeRun } from '../smoke/mode.mjs';

const defaults = { minutes: 60, articles: 5_000, subscribers: 10_000, pages: 200, programs: builtPrograms };
const { minutes, articles, subscribers, pages, programs } = options(import.meta.url, defaults);
const quarters = [1, 2, 3, 4];
const samplesPerQuarter = 15;
const allowedGrowth = 1.1;
const sum = values => values.reduce((total, value) => total + value, 0);

const paper = await openPaper(programs, { articles, subscribers, members: (minutes + 1) * 4 + 60 });
const idle = new Load();
for (let round = 0; round < shortenInSmokeRun(100); round++) await correct(paper, new Load());
await rest(paper, 600);
for (let round = 0; round < 100; round++) await correct(paper, idle);

const load = new Load();
await addWire(paper, load);
addReaders(paper, load, pages);
addNewsroom(paper, load);
addAudience(paper, load);
// The first minute compiles the programs. Its failures count, but not its times.
await pause(shortenInSmokeRun(60) * 1_000);
load.times.clear();
const usedBefore = Object.values(paper.processes).map(cpu);

// A collection empties a heap now and then, so a quarter has the mean of its samples.
const memory = [];
for (const quarter of quarters) {
  const samples = [];
  while (samples.length < samplesPerQuarter) {
    await pause((minutes * 60_000) / quarters.length / samplesPerQuarter);
    samples.push(paper.servers.map(server => owned(server.process)));
  }
  memory.push(paper.servers.map((_, at) => sum(samples.map(sample => sample[at])) / samples.length));
  console.error(`Quarter ${quarter}: ${load.failures.length} failures, ${Math.round(sum(memory.at(-1)))} MiB`);
}
const cores = Object.values(paper.processes).map((one, at) => (cpu(one) - usedBefore[at]) / (minutes * 60));
await load.stop();
const faults = [...load.failures, ...(await listLosses(paper))];

const describe = (name, times) => [name, times.length, ...[0.5, 0.9, 0.99, 1].map(part => percentile(times, part))];
table([
  ['ms', 'count', 'median', 'p90', 'p99', 'most'],
  ...[...idle.times].map(([name, times]) => describe(`${name}, idle`, times)),
  ...[...load.times].sort().map(([name, times]) => describe(name, times)),
]);
table([
  ['', 'cores', ...quarters.map(quarter => `MiB, quarter ${quarter}`)],
  ...Object.keys(paper.processes).map((name, at) => [name, cores[at], ...memory.map(all => all[at] ?? '')]),
  ['all', sum(cores), ...memory.map(sum)],
]);
if (enforcesGoals && sum(memory[3]) > allowedGrowth * sum(memory[2])) faults.push('The memory has not levelled off.');
console.log(
  `${paper.sent.size} articles, ${paper.comments.length} comments and ${paper.mails.size} mails were checked.`,
);
console.log(`${faults.length} faults. Load average: ${uptime()}`);
for (const fault of faults.slice(0, 20)) console.log('  ' + fault);
process.exit(faults.length > 0 ? 1 : 0);
