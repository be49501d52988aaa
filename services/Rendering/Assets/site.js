// The script of all pages, which work without it. It shows times in the reader's zone, opens the share sheet, announces
// changes since the page was opened, and registers the worker for offline reading.
(() => {
  'use strict';
  const root = document.documentElement,
    body = document.body,
    { live, version, time, digits, several, show, breaking, updated, gone, saved, moment, close, copied, preview } =
      document.currentScript.dataset,
    { separator } = document.currentScript.dataset;
  const all = (selector, from = document) => [...from.querySelectorAll(selector)];
  const idIn = path => /-([a-z0-9]{16})(\/|$)/.exec(path || '')?.[1];
  const own = idIn(location.pathname);
  const canonical = document.querySelector('link[rel=canonical]')?.href || location.href;

  // Resolves when the browser is idle, or after two seconds: some pages are never idle.
  const idle = () => new Promise(done => (window.requestIdleCallback || setTimeout)(done, { timeout: 2e3 }));

  // Times. Exact times are shown in the reader's zone, all others as an age. Language and format are those of the text
  // around them. Below a minute no unit fits, and the age is shown as "now".
  const units = [
    ['day', 864e5],
    ['hour', 36e5],
    ['minute', 6e4],
    ['second', 6e4],
  ];
  // The digits are those of the server's words.
  const numbers = language =>
    language === 'en' ? 'en-GB' : digits && language === root.lang ? `${language}-u-nu-${digits}` : language;
  // Creating an Intl formatter costs a phone more than all its later use, so only one is created per idle moment.
  const made = {},
    maker = async (kind, language, options) =>
      (made[kind + language + JSON.stringify(options)] ||= (await idle(), new Intl[kind](numbers(language), options)));
  const date = (language, options) => maker('DateTimeFormat', language, options);
  const clock = async (time, language) =>
    (await date(language, { timeStyle: 'short', hourCycle: 'h23' })).format(time);
  // Without a pattern the site has a format of its own, and the server's words stay.
  const written = async (time, language, element) =>
    (moment || (element.written ||= element.textContent))
      .replace('{date}', (await date(language, { dateStyle: 'long' })).format(time))
      .replace(/^1 /, /^fr\b/.test(language) ? '1er ' : '1 ')
      .replace('{time}', await clock(time, language));
  const ago = async (age, language) => {
    const [unit, length] = units.find(([, length]) => age >= length) || units[3];
    return (await maker('RelativeTimeFormat', language, { numeric: 'auto' })).format(-Math.floor(age / length), unit);
  };
  const languageOf = element => element.closest('[lang]').lang;
  const tell = async () => {
    // Times in an article's text are the newsroom's words, and times of day belong to the heading above them.
    for (const element of all('time[datetime]:not(.body *, [data-clock]), .newest-post time')) {
      const time = Date.parse(element.dateTime),
        language = languageOf(element),
        age = Date.now() - time;
      try {
        // After a week the date is more useful than an age. A date that is a heading over articles stays a date,
        // and key events have only their time.
        const near = age >= 0 && age < 6048e5 && !element.closest('h2, nav') && (await ago(age, language));
        // A new post of a live blog needs no date.
        if ('clock' in element.dataset) element.textContent = await clock(time, language);
        else if ('exact' in element.dataset)
          element.textContent =
            (await (age < 864e5 && element.closest('.posts') ? clock : written)(time, language, element)) +
            (near ? ` ${separator} ` + near.replaceAll(' ', '\u00a0') : '');
        else if (near) element.textContent = near;
      } catch {
        // A language that the browser does not know: the server's words stay.
      }
    }
  };
  tell();
  setInterval(() => document.hidden || tell(), 6e4);
  // Another script has added content to the page.
  addEventListener('times', tell);
  // The full date and time as a tooltip.
  document.addEventListener('pointerover', async ({ target }) => {
    const element = target.closest?.('time[datetime]');
    if (element && !element.title && !element.closest('.body'))
      element.title = (await date(languageOf(element), { dateStyle: 'full', timeStyle: 'long' })).format(
        Date.parse(element.dateTime),
      );
  });

  // The current section is in sight, also where the list of sections scrolls.
  const section = document.querySelector('.sections [aria-current]'),
    sections = section?.closest('ul');
  if (sections)
    sections.scrollLeft +=
      section.getBoundingClientRect().left +
      section.offsetWidth / 2 -
      sections.getBoundingClientRect().left -
      sections.clientWidth / 2;

  // Menus over the page close with Escape, and when the reader goes on elsewhere.
  for (const event of ['click', 'keyup'])
    document.addEventListener(event, ({ target, key }) =>
      all('.masthead details[open]').forEach(menu => {
        if (key === 'Escape') menu.firstElementChild.focus();
        else if (menu.contains(target)) return;
        menu.open = false;
      }),
    );

  // Pictures that fill the screen: the arrow keys turn, Escape closes.
  addEventListener('keydown', ({ key }) => {
    const shown = document.querySelector('figure:target'),
      rightToLeft = root.dir === 'rtl';
    const link = {
      Escape: 'a:last-child',
      ArrowLeft: rightToLeft ? '[rel=next]' : '[rel=prev]',
      ArrowRight: rightToLeft ? '[rel=prev]' : '[rel=next]',
    }[key];
    if (shown && link) shown.querySelector('.turn ' + link)?.click();
  });
  const enlarge = () =>
    all('figure:target :is(img, source)').forEach(element => {
      element.sizes = '100vw';
    });
  addEventListener('hashchange', enlarge);
  enlarge();

  // Text in three sizes, kept for the next article.
  const size = document.querySelector('[data-size]'),
    text = document.querySelector('main .body');
  if (size) {
    const steps = ['', '1.375rem', '1.625rem'],
      resize = step => {
        text.style.fontSize = steps[step] || '';
      };
    let step = 0;
    try {
      step = +localStorage.size || 0;
    } catch {
      // Storage is switched off.
    }
    resize(step);
    size.hidden = false;
    size.onclick = () => {
      resize((step = (step + 1) % steps.length));
      try {
        localStorage.size = step;
      } catch {
        // The size holds for this page.
      }
    };
  }

  // The article read aloud, if the device has a voice for its language.
  const listen = document.querySelector('[data-listen]'),
    speech = window.speechSynthesis;
  if (listen && speech) {
    const language = languageOf(text),
      say = pressed => listen.setAttribute('aria-pressed', pressed);
    const find = () => {
      listen.hidden = !speech.getVoices().some(({ lang }) => lang.slice(0, 2) === language.slice(0, 2));
    };
    speech.addEventListener?.('voiceschanged', find);
    find();
    listen.onclick = () => {
      const isReading = listen.getAttribute('aria-pressed') === 'true';
      speech.cancel();
      say(!isReading);
      if (isReading) return;
      // One utterance for each paragraph: browsers stop in long ones.
      const parts = [...all('main h1, main header .standfirst'), ...all('p, h2, h3, h4, li', text)];
      parts.forEach((part, index) => {
        const words = new SpeechSynthesisUtterance(part.textContent);
        words.lang = language;
        if (index === parts.length - 1) words.onend = () => say(false);
        speech.speak(words);
      });
    };
    addEventListener('pagehide', () => speech.cancel());
  }

  // Players, posts and maps of other sites are loaded when the reader asks for them.
  const offerFrame = button => {
    button.hidden = false;
    button.onclick = () => {
      const frame = document.createElement('iframe');
      frame.sandbox = 'allow-scripts allow-same-origin allow-popups';
      frame.allowFullscreen = true;
      Object.assign(frame, { title: button.name, className: button.className, src: button.dataset.frame });
      button.replaceWith(frame);
      frame.focus();
      // Charts tell their height, each in its provider's way.
      addEventListener('message', ({ source, data }) => {
        if (source !== frame.contentWindow) return;
        if (data?.[0] === '{') data = JSON.parse(data);
        const height = data?.context === 'iframe.resize' ? data.height : Object.values(data?.['datawrapper-height'] ?? 0)[0];
        if (height >= 50) Object.assign(frame.style, { aspectRatio: 'auto', blockSize: Math.min(height, 9000) + 'px' });
      });
    };
  };
  const offerFrames = () => all('[data-frame]').forEach(offerFrame);
  offerFrames();
  addEventListener('times', offerFrames);

  // Mirrors have the same pages, and their readers must not be reported to another site.
  for (const analytics of all('template[data-origin]'))
    if (analytics.dataset.origin === location.origin) body.append(document.importNode(analytics.content, true));

  // Saved articles. Each has a cache of its own with its pictures and the list, so that newer pages do not displace it.
  // The cache's name has the article's id. A restricted article can only be removed.
  const save = document.querySelector('[data-save]');
  if (save && window.caches) {
    const mark = isSaved => {
      save.setAttribute('aria-pressed', isSaved);
      save.hidden = !isSaved && !save.dataset.save;
    };
    const listShelves = async () => (await caches.keys()).filter(name => name.includes(own));
    const unsave = async () => {
      await Promise.all((await listShelves()).map(name => caches.delete(name)));
      mark(false);
    };
    mark(false);
    listShelves().then(names => mark(names.length > 0));
    save.onclick = async () => {
      if ((await listShelves()).length) return unsave();
      mark(true);
      const shelf = await caches.open('saved ' + own);
      // Offline, the worker's copies serve.
      const copy = async url => {
        const answer = await fetch(url).catch(() => caches.match(url, { ignoreVary: true, ignoreSearch: true }));
        if (!answer?.ok) throw new Error(url);
        await shelf.put(url, new Response(await answer.blob(), answer));
      };
      await copy(location.pathname).catch(unsave);
      // Pictures further down are loaded now: which file a browser takes is known only then.
      const pictures = all(':is([data-story], .story) img');
      await Promise.all(
        pictures.map(picture => {
          picture.loading = 'eager';
          return picture.decode().catch(() => {});
        }),
      );
      const files = [
        ...all('link[rel=stylesheet]').map(link => link.href),
        ...[...all('script[src]'), ...pictures].map(file => file.currentSrc || file.src),
      ];
      await Promise.allSettled(files.map(copy));
      await copy(save.dataset.save).catch(() => {});
    };
  }

  // The still would show beside a video whose shape differs from its player's.
  all('.film video').forEach(video => video.addEventListener('play', () => (video.style.background = '#000')));

  // Share. A reader who came by a mirror probably shares with somebody behind the same block, but may choose.
  const share = { title: document.title, url: canonical },
    choice = document.querySelector('[data-share-mirror]'),
    field = document.querySelector('.share #address');
  if (choice && new URL(field.value).origin !== location.origin) {
    const main = field.value,
      links = all('.share li a').map(link => [link, link.href]);
    choice.parentElement.hidden = false;
    choice.onchange = () => {
      field.value = choice.checked ? location.origin + new URL(main).pathname : main;
      share.url = choice.checked ? field.value : canonical;
      const [from, to] = [main, field.value].map(url => encodeURIComponent(new URL(url).origin));
      for (const [link, href] of links) link.href = href.replace(from, to);
    };
    choice.onchange();
  }
  all('[data-share-sheet]').forEach(button => {
    const url = button.dataset.shareSheet;
    button.hidden = !navigator.canShare?.(share);
    button.onclick = () => navigator.share(url ? { url } : share).catch(() => {});
  });
  all('[data-copy]').forEach(button => {
    button.hidden = !navigator.clipboard;
    button.onclick = () =>
      navigator.clipboard.writeText(button.dataset.copy || share.url).then(() => {
        button.textContent = copied;
      });
  });

  // The next person at this tab must not find an unsent comment.
  all('[data-sign-out] form').forEach(form => form.addEventListener('submit', () => sessionStorage.clear()));

  // One bar lies over the top of the page, so that no content moves. role=status makes a screen reader finish its
  // sentence first. The bar leaves after a while, unless the reader is at it or it says something about this page.
  const bar = body.appendChild(document.createElement('div'));
  bar.className = 'live';
  bar.setAttribute('role', 'status');
  let timer,
    line,
    weight = 0;
  const hide = () => {
    clearTimeout(timer);
    weight = 0;
    line?.remove();
  };
  const hideLater = () => {
    timer = setTimeout(() => (bar.matches(':hover, :focus-within') ? hideLater() : hide()), 2e4);
  };
  const notice = (importance, before, text, action, language) => {
    if (importance < weight) return;
    hide();
    weight = importance;
    line = document.createElement('p');
    const link = document.createElement(!action ? 'span' : action.call ? 'button' : 'a'),
      button = document.createElement('button');
    link.textContent = text;
    if (action?.call) link.onclick = action;
    else if (action) link.href = action;
    if (language) {
      link.lang = language;
      link.dir = 'auto';
    }
    button.textContent = '×';
    button.className = 'close';
    button.setAttribute('aria-label', close);
    button.onclick = hide;
    line.append(before, ' ', link, button);
    bar.prepend(line);
    if (importance < 3) hideLater();
  };

  // Puts the current content of a list in place. The article that is being read stays where it is on the screen.
  const load = async () =>
    new DOMParser().parseFromString(await (await fetch(location.href, { cache: 'no-cache' })).text(), 'text/html');
  const linkIn = card => card.querySelector(':is(h2, h3) a') || card.querySelector('h2, h3')?.closest('a');
  const cardsIn = page => all('main :is([data-card], .card)', page).filter(linkIn);
  const refresh = async () => {
    const now = await load(),
      place = () => cardsIn(document).find(card => card.getBoundingClientRect().top > 0),
      read = scrollY > 200 && place(),
      top = read && read.getBoundingClientRect().top,
      id = read && idIn(linkIn(read).pathname);
    document.querySelector('main').replaceWith(now.querySelector('main'));
    const same = id && cardsIn(document).find(card => idIn(linkIn(card).pathname) === id);
    if (same) scrollBy({ top: same.getBoundingClientRect().top - top, behavior: 'instant' });
    waiting.clear();
    hide();
    tell();
  };

  // Live updates. data-live names the tags of the page. The server sends changes under these tags, and "sync" if it
  // cannot know what was missed.
  const waiting = new Set(),
    forget = async id => {
      for (const name of (await window.caches?.keys()) ?? []) {
        const cache = await caches.open(name.includes(id) && (await caches.delete(name)) ? 'saved ' + id : name);
        for (const { url } of await cache.keys()) if (url.includes(id)) cache.delete(url);
      }
    },
    // Tells the script of a live blog, and the worker, that this article or one of its posts has changed.
    report = detail => {
      dispatchEvent(new CustomEvent('live', { detail }));
      navigator.serviceWorker?.controller?.postMessage({ changed: own });
    };
  let known = +version,
    last = '',
    source,
    retry;
  const change = ({ id, version, kind, headline, path, language, urgent, note }) => {
    if (kind === 'withdrawn') {
      forget(id);
      if (id === own) notice(4, '', gone, location.pathname);
    } else if (id === own) {
      if (!(version > known)) return;
      known = version;
      report();
      notice(3, updated, note || headline, path, language);
    } else if (kind === 'new' && !document.querySelector(`:is(main, .breaking) a[href$="-${id}"]`)) {
      if (urgent) return notice(2, breaking + ':', headline, path, language);
      waiting.add(id);
      notice(
        1,
        several.replace('{count}', new Intl.NumberFormat(numbers(root.lang)).format(waiting.size)),
        show,
        refresh,
      );
    }
  };
  const sync = async () => {
    // After a restart of the server all open pages reload. A random delay spreads them over four seconds.
    await new Promise(done => setTimeout(done, Math.random() * 4e3));
    dispatchEvent(new CustomEvent('live'));
    const answer = await fetch(location.href, { cache: 'no-cache' }),
      now = new DOMParser().parseFromString(await answer.text(), 'text/html');
    // Somebody else's block page may have the same status.
    if ([410, 451].includes(answer.status) && now.querySelector('script[data-gone]'))
      return change({ id: own, kind: 'withdrawn', path: location.pathname });
    const script = now.querySelector('script[data-live]')?.dataset;
    if (own && script)
      return change({
        id: own,
        // A version with the same update time is no news.
        version: script.time === time ? known : +script.version,
        headline: now.querySelector('h1')?.textContent,
        path: location.pathname,
        language: root.lang,
      });
    // Articles of an archive that was imported meanwhile are not news: the limit is two hours, as on the server.
    for (const card of cardsIn(now))
      if (Date.now() - Date.parse(card.querySelector('time')?.dateTime) < 72e5)
        change({ id: idIn(linkIn(card).pathname), kind: 'new' });
  };
  const stop = () => {
    clearTimeout(retry);
    source?.close();
    source = null;
  };
  const start = () => {
    if (source || document.hidden || !live || !window.EventSource) return;
    source = new EventSource(`/live?topics=${encodeURIComponent(live)}${last && '&since=' + last}`);
    source.onmessage = event => {
      last = event.lastEventId || last;
      change(JSON.parse(event.data));
    };
    // Posts of a live blog, whose page has a script for them.
    source.addEventListener('post', event => {
      last = event.lastEventId;
      report(JSON.parse(event.data));
    });
    source.addEventListener('sync', event => {
      last = event.lastEventId;
      sync().catch(() => {});
    });
    // The server refused the connection, for example because too many pages are open. The browser does not retry by
    // itself.
    source.onerror = () => {
      if (source?.readyState === 2) {
        stop();
        retry = setTimeout(start, 3e4 + Math.random() * 6e4);
      }
    };
  };
  // A hidden page holds no connection. The last event id tells the server what the page has missed.
  document.addEventListener('visibilitychange', () => (document.hidden ? stop() : start()));
  addEventListener('pagehide', stop);
  // The connection is opened after the visible pictures have loaded.
  addEventListener('pageshow', () => idle().then(start));

  // Offline. The worker sends a message if the page on the screen is a saved copy.
  const worker = navigator.serviceWorker;
  if (worker && !preview) {
    worker.addEventListener('message', async ({ data }) => notice(3, saved, await written(data.saved, root.lang)));
    worker.startMessages?.();
    addEventListener('load', () =>
      setTimeout(async () => {
        await idle();
        await worker.register('/sw.js');
        // The first page was loaded before the worker was active, so the worker is told to save it.
        const files = performance
          .getEntriesByType('resource')
          .filter(entry => /^(img|script|css|link)$/.test(entry.initiatorType));
        if (!worker.controller)
          (await worker.ready).active.postMessage({ keep: [location.href, ...files.map(entry => entry.name)] });
      }, 1e3),
    );
  }
})();
