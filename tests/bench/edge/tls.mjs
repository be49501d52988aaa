#!/usr/bin/env node
// CPU time of a cached page over plain HTTP/1.1, TLS and HTTP/2, compared with nginx.
//
//   tests/bench/run tls [--rounds 3] [--seconds 3] [--warm 15] [--no-build]
//
// Both servers send the same compressed page with the same headers, on 32 keep-alive connections. They run on core 0
// and take turns; h2load runs on core 1. Needs openssl.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { cpu, folder, freePort, install, median, nginx, oneProcess, options, table, until } from './servers.mjs';

const { rounds, seconds, warm } = options(import.meta.url, { rounds: 3, seconds: 3, warm: 15 });
install('nginx', 'nghttp2-client');

const files = folder('tls');
const [certificate, key] = [join(files, 'certificate.pem'), join(files, 'key.pem')];
const request = 'req -x509 -newkey rsa:2048 -nodes -days 30 -subj /CN=localhost'.split(' ');
execFileSync('openssl', [...request, '-out', certificate, '-keyout', key], { stdio: 'ignore', timeout: 60_000 });

const [ourTlsPort, nginxTlsPort] = [await freePort(), await freePort()];
const site = await oneProcess({
  core: 0,
  tlsPort: ourTlsPort,
  settings: [`--Gateway:CertificateFile=${certificate}`, `--Gateway:CertificateKeyFile=${key}`],
});
const origin = `http://127.0.0.1:${site.port}`;
let path;
await until('an article', async () => {
  path = /href="(\/[^"]+-[a-z0-9]{16})"/.exec(await (await fetch(origin)).text())?.[1];
  return path;
});

// The samples' pictures are still being encoded when the first article is there.
let used = 0;
const isIdle = () => {
  const before = used;
  used = cpu(site.process);
  return used - before < 0.15;
};
await until('an idle site', isIdle, 300, 3_000);

const page = await fetch(origin + path);
const html = await page.text();
writeFileSync(join(files, 'index.html'), html);
writeFileSync(join(files, 'index.html.gz'), gzipSync(html));
const reference = await nginx(files, {
  core: 0,
  tlsPort: nginxTlsPort,
  headers: Object.fromEntries([...page.headers].filter(([name]) => /policy|options|cache-control/.test(name))),
  settings: `ssl_protocols TLSv1.3; ssl_certificate ${certificate}; ssl_certificate_key ${key};`,
});

function measureMicroseconds(server, url, flags, duration) {
  const before = cpu(server.process);
  const command = ['-c', '1', 'h2load', '-c32', `-D${duration}`, '-H', 'accept-encoding: gzip', ...flags, url];
  const report = execFileSync('taskset', command, { encoding: 'utf8', timeout: (duration + 30) * 1_000 });
  const served = Number(/(\d+) 2xx, 0 3xx, 0 4xx, 0 5xx/.exec(report)?.[1]);
  if (!served) throw new Error(`${url} did not serve every request:\n${report}`);
  return ((cpu(server.process) - before) * 1e6) / served;
}

const protocols = [
  ['HTTP/1.1', 'http', site.port, reference.port, ['--h1']],
  ['HTTP/1.1 with TLS', 'https', ourTlsPort, nginxTlsPort, ['--h1']],
  ['HTTP/2 with TLS', 'https', ourTlsPort, nginxTlsPort, []],
];
table([
  ['', 'ours, µs', 'nginx, µs', 'ours : nginx'],
  ...protocols.map(([name, scheme, ourPort, nginxPort, flags]) => {
    console.error(`measuring ${name}`);
    const url = `${scheme}://127.0.0.1:${ourPort}${path}`;
    measureMicroseconds(site, url, flags, warm);
    const results = Array.from({ length: rounds }, () => ({
      ours: measureMicroseconds(site, url, flags, seconds),
      theirs: measureMicroseconds(reference, `${scheme}://127.0.0.1:${nginxPort}/`, flags, seconds),
    }));
    const columns = [result => result.ours, result => result.theirs, result => result.ours / result.theirs];
    return [name, ...columns.map(column => median(results.map(column)))];
  }),
]);
process.exit(0);
