#!/usr/bin/env node
// CPU time of a whole page view (HTML, stylesheet, script, ten pictures), compared with nginx and with an empty Kestrel
// app. Then the memory of a gateway that is asked for more pages and pictures than its caches hold.
//
//   tests/bench/run view [--rounds 3] [--views 4000] [--warm 15000] [--only cpu|memory] [--gateway] [--no-build]
//
//   --views    page views in a round; --warm is the number before the first round
//   --gateway  measure a gateway process in front of the all-in-one site, as in the distributed mode
//
// All servers send the same headers and bodies, on 32 keep-alive connections, to a client with a browser's headers.
// They run on core 0 and take turns; h2load runs on core 1. A ratio compares figures of the same round. Needs openssl.
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { measureMemory } from './budgets.mjs';
import { ask, rest } from './platform.mjs';
import * as servers from './servers.mjs';

const { cpu, folder, freePort, median, table, until } = servers;
const { rounds, views, warm, only, gateway } = servers.options(import.meta.url, {
  rounds: 3,
  views: 4_000,
  warm: 15_000,
  only: '',
  gateway: false,
});
servers.install('nginx', 'nghttp2-client');

const browser = {
  'accept-encoding': 'gzip, deflate, br, zstd',
  'accept-language': 'en-GB,en;q=0.9',
  'user-agent': 'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36',
  'sec-fetch-site': 'same-origin',
};
const files = folder('view');
const [certificate, key] = [join(files, 'certificate.pem'), join(files, 'key.pem')];

// An article, its stylesheet and script, and the home page's first ten pictures as a desktop loads them.
async function findPaths(site) {
  const read = async path => (await ask(site, path)).body.toString();
  const findPictures = html => [...new Set(html.match(/\/media\/\w+\/640[^" ,]*\.avif/g))].slice(0, 10);
  await until('ten pictures on the home page', async () => findPictures(await read('/')).length === 10, 600, 1_000);
  await rest({ processes: [site.process] }, 900);
  const home = await read('/');
  const page = /href="(\/[^"]+-[a-z0-9]{16})"/.exec(home)[1];
  const html = await read(page);
  const stylesheet = /<link rel="stylesheet" href="([^"]+)"/.exec(html)[1];
  const script = /<script[^>]* src="([^"]+)"/.exec(html)[1];
  const pictures = findPictures(home);
  // Until a rendition is ready, a provisional one without an entity tag stands in.
  for (const path of pictures) await until(path, async () => (await ask(site, path)).headers.etag, 300, 500);
  return [page, stylesheet, script, ...pictures];
}

// Writes the responses for the other servers, and returns their headers by path.
async function record(site, paths) {
  const recorded = {};
  let bytes = 0;
  for (const path of paths) {
    const { status, headers, body } = await ask(site, path, { headers: browser });
    if (status !== 200) throw new Error(`${path}: status ${status}`);
    mkdirSync(dirname(join(files, path)), { recursive: true });
    writeFileSync(join(files, path), body);
    bytes += body.length;
    recorded[path] = Object.fromEntries(
      Object.entries(headers).filter(([name]) => name !== 'date' && name !== 'content-length'),
    );
  }
  writeFileSync(join(files, 'headers.json'), JSON.stringify(recorded));
  console.log(`A page view has ${paths.length} requests and ${bytes} bytes of bodies.`);
  return recorded;
}

async function startNginx(recorded) {
  const tlsPort = await freePort();
  const locations = Object.entries(recorded).map(([path, { 'content-type': type, ...headers }]) => {
    delete headers['accept-ranges'];
    const lines = Object.entries(headers).map(([name, value]) => `add_header ${name} ${JSON.stringify(value)};`);
    return `location = ${path} { etag off; types {} default_type "${type}"; ${lines.join(' ')} }`;
  });
  const settings = `ssl_protocols TLSv1.3; ssl_certificate ${certificate}; ssl_certificate_key ${key};`;
  return { ...(await servers.nginx(files, { core: 0, tlsPort, settings, locations })), tlsPort };
}

async function startEmptyKestrel(path) {
  const [port, tlsPort] = [await freePort(), await freePort()];
  const program = join(servers.root, 'tests/bench/edge/empty/bin/Release/net11.0/Broadsheet.Bench.EmptyKestrel.dll');
  const urls = `http://127.0.0.1:${port};https://127.0.0.1:${tlsPort}`;
  const server = { process: servers.start('dotnet', [program, urls, files], { core: 0 }), port, tlsPort };
  await until('the empty app', async () => (await ask(server, path)).status === 200);
  return server;
}

// Microseconds of the server's CPU for one page view.
async function measure(server, paths, { isSecure, flags }, count) {
  const origin = isSecure ? `https://127.0.0.1:${server.tlsPort}` : `http://127.0.0.1:${server.port}`;
  const headers = Object.entries(browser).flatMap(([name, value]) => ['-H', `${name}: ${value}`]);
  const command = ['-c', '1', 'h2load', '-c32', `-n${count * paths.length}`, ...headers, ...flags];
  command.push('--tls13-ciphers=TLS_AES_128_GCM_SHA256', ...paths.map(path => origin + path));
  const before = cpu(server.process);
  const { stdout } = await promisify(execFile)('taskset', command, { timeout: 600_000 });
  const served = Number(/(\d+) 2xx, 0 3xx, 0 4xx, 0 5xx/.exec(stdout)?.[1]);
  if (!served || !/ 0 failed, 0 errored/.test(stdout)) throw new Error(`${origin} failed requests:\n${stdout}`);
  return ((cpu(server.process) - before) * 1e6 * paths.length) / served;
}

async function measureCpu() {
  const request = 'req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=localhost'.split(' ');
  execFileSync('openssl', [...request, '-out', certificate, '-keyout', key], { stdio: 'ignore', timeout: 60_000 });
  const tlsPort = await freePort();
  const settings = [`--Gateway:CertificateFile=${certificate}`, `--Gateway:CertificateKeyFile=${key}`];
  const site = await servers.oneProcess(gateway ? {} : { core: 0, tlsPort, settings });
  const paths = await findPaths(site);
  settings.push(...servers.serviceSettings(site.port));
  const ours = { ...(gateway ? await servers.gateway(site.port, { core: 0, tlsPort, settings }) : site), tlsPort };

  // Popular pages are compressed again, ten seconds after their third request.
  await measure(ours, paths, { flags: ['--h1'] }, 100);
  await servers.pause(12_000);
  const nginx = await startNginx(await record(ours, paths));
  const empty = await startEmptyKestrel(paths[0]);

  const rows = [['µs per page view', 'ours', 'nginx', 'empty Kestrel', 'nginx : ours', 'ours : empty']];
  for (const protocol of [
    { name: 'HTTP/1.1', flags: ['--h1'] },
    { name: 'HTTP/1.1 with TLS', isSecure: true, flags: ['--h1'] },
    { name: 'HTTP/2, 1 stream', isSecure: true, flags: [] },
    { name: 'HTTP/2, 12 streams', isSecure: true, flags: ['-m12'] },
  ]) {
    for (const server of [ours, empty]) await measure(server, paths, protocol, warm);
    const results = [];
    for (let round = 0; round < rounds; round++) {
      const times = [];
      for (const server of [ours, nginx, empty]) times.push(await measure(server, paths, protocol, views));
      results.push([...times, times[1] / times[0], times[0] / times[2]]);
    }
    rows.push([protocol.name, ...results[0].map((_, column) => median(results.map(result => result[column])))]);
    console.error(`measured ${rows.at(-1).map(cell => cell.toFixed?.(2) ?? cell)}`);
  }
  table(rows);
  servers.stop();
}

if (only !== 'memory') await measureCpu();
if (only !== 'cpu') await measureMemory();
console.log(`load average ${servers.uptime()}`);
process.exit(0);
