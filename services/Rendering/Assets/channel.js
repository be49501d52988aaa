// The player of live channels. It tries a channel's streams in turn, and then says that the channel is off the air.

/**
 * The part of hls.js that is used here.
 * @typedef {object} Hls
 * @property {(url: string) => void} loadSource
 * @property {(video: HTMLVideoElement) => void} attachMedia
 * @property {(event: string, listener: (event: string, data: HlsEvent) => void) => void} on
 * @property {() => void} destroy
 * @typedef {{ fatal?: boolean, details?: { live?: boolean } }} HlsEvent
 * @typedef {{ new (options: object): Hls, isSupported: () => boolean }} HlsClass
 */

// An encoder that has died leaves its last playlist behind, and no error ever comes.
const stallSeconds = 15;
// After a stream has played this long, its end is a new outage, and the streams before it get another chance.
const healthySeconds = 120;

/**
 * Plays a stream until it ends, fails or stalls. Returns for how many seconds it has played.
 * @param {HTMLVideoElement} video
 * @param {string} url
 * @param {string | null} library The URL of hls.js, or null for the browser's own player.
 */
async function playStream(video, url, library) {
  const ending = new AbortController();
  const end = () => ending.abort();
  const ended = new Promise(resolve => ending.signal.addEventListener('abort', resolve));
  /** @type {Hls | undefined} */
  let hls;
  let hasBeenLive = false;
  if (library === null) {
    video.src = url;
    // A playlist with an end is what remains of a broadcast that is over.
    video.addEventListener('loadedmetadata', () => Number.isFinite(video.duration) && end(), ending);
  } else {
    const { default: Player } = /** @type {{ default: HlsClass }} */ (await import(library));
    if (!Player.isSupported()) return 0;
    // A worker would need another exception in the security policy.
    hls = new Player({ enableWorker: false, liveDurationInfinity: true, backBufferLength: 90 });
    hls.on('hlsError', (_, { fatal }) => fatal && end());
    hls.on('hlsLevelLoaded', (_, { details }) => {
      hasBeenLive ||= details?.live === true;
      if (!hasBeenLive) end();
    });
    hls.loadSource(url);
    hls.attachMedia(video);
  }
  for (const event of ['error', 'ended']) video.addEventListener(event, end, ending);
  // A failure also raises one of those events, and a reader may have paused.
  video.play().catch(() => {});

  let position = 0;
  let played = 0;
  let stalled = 0;
  const watch = setInterval(() => {
    const isMoving = video.currentTime !== position;
    position = video.currentTime;
    played += isMoving ? 1 : 0;
    stalled = isMoving || video.paused ? 0 : stalled + 1;
    if (stalled >= stallSeconds) end();
  }, 1000);
  await ended;
  clearInterval(watch);
  hls?.destroy();
  video.removeAttribute('src');
  video.load();
  return played;
}

/** @param {HTMLElement} figure */
function setUp(figure) {
  const video = figure.querySelector('video');
  const cover = figure.querySelector('div');
  const message = figure.querySelector('p');
  const button = figure.querySelector('button');
  if (!video || !cover || !message || !button) return;
  const streams = [...video.querySelectorAll('source')].map(source => source.src);
  // Chrome's own player fails on some valid streams, so hls.js gets a turn at each before the channel is given up.
  const ownPlayer = video.canPlayType('application/vnd.apple.mpegurl') ? [null] : [];
  const attempts = [...ownPlayer, figure.dataset.hls ?? ''].flatMap(library => streams.map(url => ({ url, library })));
  video.replaceChildren();
  video.load();
  cover.hidden = false;
  button.onclick = async () => {
    message.textContent = '';
    cover.hidden = true;
    video.focus();
    for (let index = 0, failures = 0; failures < attempts.length; index = (index + 1) % attempts.length) {
      const seconds = await playStream(video, attempts[index].url, attempts[index].library).catch(() => 0);
      failures = seconds < healthySeconds ? failures + 1 : 0;
    }
    const hadFocus = document.activeElement === video;
    if (document.fullscreenElement === video) await document.exitFullscreen();
    cover.hidden = false;
    message.textContent = message.dataset.offAir ?? '';
    if (hadFocus) button.focus();
  };
}

for (const figure of document.querySelectorAll('figure')) if (figure.dataset.hls) setUp(figure);
