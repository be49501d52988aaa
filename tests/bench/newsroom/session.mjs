// Uses the newsroom as its first administrator.
import { KEY } from '../edge/platform.mjs';

export async function post(site, path, body, headers) {
  const init = { method: 'POST', body, redirect: 'manual', headers: { Origin: site.site, ...headers } };
  const response = await fetch(site.site + path, init);
  if (response.status >= 400) throw new Error(`${path}: ${response.status}`);
  return response;
}

export async function signIn(site) {
  const headers = { Authorization: 'Bearer ' + KEY };
  const { url } = await (await post(site, '/api/people/first-link', undefined, headers)).json();
  const token = new URL(url).searchParams.get('token');
  const form = { token, email: 'desk@paper.example', name: 'Desk', password: 'a password of the benchmark' };
  const cookies = (await post(site, '/newsroom/join', new URLSearchParams(form))).headers.getSetCookie();
  return { Cookie: cookies.map(cookie => cookie.split(';')[0]).join('; ') };
}
