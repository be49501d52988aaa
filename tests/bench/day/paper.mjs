// Starts the site of the busy day, with an archive, subscribers, signed-in members and an editor.
import { until } from '../edge/servers.mjs';
import { article, ask, pathOf, publish } from '../edge/platform.mjs';
import { startServices } from '../edge/services.mjs';
import { api } from '../growth/archive.mjs';
import { importReaders } from '../mail/readers.mjs';
import { startSink } from '../mail/sink.mjs';
import { signIn } from '../newsroom/session.mjs';

const patienceSeconds = 1_800;

// Sends a request as a browser does, and fails unless it succeeds or redirects.
export async function browse(site, path, cookie = {}, body = undefined) {
  const isForm = body instanceof URLSearchParams;
  const type = isForm ? 'application/x-www-form-urlencoded' : 'application/json';
  const sending = body && {
    method: 'POST',
    body: isForm ? body.toString() : JSON.stringify(body),
    headers: { ...cookie, Origin: site.site, 'Content-Type': type },
  };
  const response = await ask(site, path, sending ?? { headers: cookie });
  if (response.status < 400) return response;
  const text = response.headers['content-encoding'] ? '' : response.body.toString().slice(0, 200);
  throw new Error(`${path}: ${response.status} ${text}`);
}

async function signInMember(site, email, codes) {
  const asked = await browse(site, '/_account/sign-in', {}, new URLSearchParams({ email }));
  await until('a sign-in code', () => codes.has(email));
  const signedIn = await browse(site, asked.headers.location, {}, new URLSearchParams({ code: codes.get(email) }));
  return { Cookie: signedIn.headers['set-cookie'].find(cookie => cookie.startsWith('reader=')).split(';')[0] };
}

export async function openPaper(programs, { articles, subscribers, members }) {
  const codes = new Map();
  const mails = new Map();
  const relay = await startSink(text => {
    const to = /^To: (\S+)/m.exec(text)[1];
    if (to.endsWith('@members.example')) codes.set(to, /^\d{6}/m.exec(text)?.[0]);
    if (!to.endsWith('@readers.example')) return;
    const key = `${to} ${/^Subject: (.*)/m.exec(text)[1]}`;
    mails.set(key, (mails.get(key) ?? 0) + 1);
  });
  const {
    gateway: site,
    servers,
    rabbitmq,
    mongodb,
  } = await startServices(programs, {
    'ConnectionStrings:Smtp': relay,
    'Mail:From': 'news@paper.example',
    'Site:Accounts': true,
    'Site:Newsletters:0:Id': 'bench',
    'Site:Newsletters:0:Name': 'Bench',
    'Audience:SignUpsPerClient': members,
  });
  const editor = await signIn(site);
  await api(site, '/api/comments/settings', '{"enabled": true}', { method: 'PATCH' });
  const archive = Array.from({ length: articles }, (_, at) => article(at));
  const ids = await publish(site, archive, { seconds: patienceSeconds });
  console.error(`${articles} articles are stored`);
  await pathOf(site, ids.at(-1));
  const paths = [];
  for (let after = ''; after !== undefined;) {
    const page = JSON.parse(await api(site, `/api/articles?limit=500${after && '&after=' + after}`));
    paths.push(...page.articles.map(one => one.path));
    after = page.next ?? undefined;
  }
  await importReaders(site, subscribers, editor);
  const cookies = [];
  while (cookies.length < members) cookies.push(await signInMember(site, `m${cookies.length}@members.example`, codes));
  console.error(`${subscribers} subscribers and ${members} members are stored`);

  const processes = Object.fromEntries(servers.map(server => [server.name, server.process]));
  if (rabbitmq.process) processes.RabbitMQ = rabbitmq.process;
  if (mongodb.process) processes.MongoDB = mongodb.process;
  // The last four record what the day has sent: articles with their headlines, comments, newsletters and mails.
  const records = { sent: new Map(), comments: [], newsletters: [], mails };
  return { site, servers, processes, editor, members: cookies, subscribers, paths, threads: [], ...records };
}
