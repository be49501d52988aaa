// The same generated posts as NDJSON, as a WordPress export and as a Ghost export. Files are written piece by piece.
import { closeSync, openSync, writeSync } from 'node:fs';

const home = 'http://old.invalid';
const syllables = 'ba ke lo mi nu ra se ti vo wa del fen gar hul mor pin ros tan'.split(' ');

function create(number) {
  let state = number * 7919 + 1;
  const next = limit => (state = (state * 48271) % 2147483647) % limit;
  const word = () => Array.from({ length: 1 + next(3) }, () => syllables[next(syllables.length)]).join('');
  const words = count => Array.from({ length: count }, word).join(' ');
  const paragraphs = Array.from({ length: 8 }, () => `<p>The ${words(55)}.</p>`);
  if (number > 1) paragraphs.push(`<p>See <a href="${home}/post-${number - 1}/">the report before</a>.</p>`);
  return {
    number,
    slug: `post-${number}`,
    title: `Report ${number}: ${words(5)}`,
    excerpt: `${words(20)}.`,
    paragraphs,
    time: new Date(Date.UTC(2010, 0, 1) + number * 3_600_000).toISOString(),
    section: next(12),
    tag: next(500),
    author: next(30),
  };
}

const range = count => Array.from({ length: count }, (_, index) => index);
const data = text => `<![CDATA[${text}]]>`;

function* posts(count, write, separator) {
  for (let number = 1; number <= count; number++) yield (number > 1 ? separator : '') + write(create(number));
}

const writers = {
  ndjson: count =>
    posts(
      count,
      post =>
        JSON.stringify({
          guid: post.slug,
          headline: post.title,
          standfirst: post.excerpt,
          language: 'en',
          body: post.paragraphs.join(''),
          section: `Section ${post.section}`,
          topics: [`Tag ${post.tag}`],
          bylines: [`Author ${post.author}`],
          firstPublished: post.time,
        }),
      '\n',
    ),

  *wordpress(count) {
    yield `<?xml version="1.0" encoding="UTF-8"?>
<rss version="2.0" xmlns:excerpt="http://wordpress.org/export/1.2/excerpt/" xmlns:wp="http://wordpress.org/export/1.2/"
 xmlns:content="http://purl.org/rss/1.0/modules/content/" xmlns:dc="http://purl.org/dc/elements/1.1/"><channel>
<title>Bench</title><link>${home}</link><language>en</language><wp:wxr_version>1.2</wp:wxr_version>`;
    for (const n of range(30))
      yield `<wp:author><wp:author_login>a${n}</wp:author_login>
<wp:author_display_name>Author ${n}</wp:author_display_name></wp:author>`;
    const block = html => `<!-- wp:paragraph -->\n${html}\n<!-- /wp:paragraph -->`;
    const item = (post, time = post.time.slice(0, 19).replace('T', ' ')) => `<item><title>${post.title}</title>
<link>${home}/${post.slug}/</link><dc:creator>a${post.author}</dc:creator><guid>${home}/?p=${post.number}</guid>
<content:encoded>${data(post.paragraphs.map(block).join('\n\n'))}</content:encoded>
<excerpt:encoded>${data(post.excerpt)}</excerpt:encoded><wp:post_id>${post.number}</wp:post_id>
<wp:post_date>${time}</wp:post_date><wp:post_date_gmt>${time}</wp:post_date_gmt>
<wp:post_name>${post.slug}</wp:post_name><wp:status>publish</wp:status><wp:post_type>post</wp:post_type>
<category domain="category" nicename="section-${post.section}">Section ${post.section}</category>
<category domain="post_tag" nicename="tag-${post.tag}">Tag ${post.tag}</category></item>`;
    yield* posts(count, item, '\n');
    yield '</channel></rss>\n';
  },

  *ghost(count) {
    const terms = (size, name) =>
      range(size).map(n => ({ id: name + n, name: `${name} ${n}`, slug: `${name.toLowerCase()}-${n}` }));
    const rows = write => posts(count, post => JSON.stringify(write(post)).slice(1, -1), ',');
    yield '{"db":[{"meta":{"version":"5.75.0"},"data":{"posts":[';
    yield* rows(post => [
      {
        id: post.slug,
        title: post.title,
        slug: post.slug,
        html: post.paragraphs.join('').replaceAll(home, '__GHOST_URL__'),
        custom_excerpt: post.excerpt,
        type: 'post',
        status: 'published',
        visibility: 'public',
        published_at: post.time,
      },
    ]);
    yield '],"posts_tags":[';
    yield* rows(post =>
      [`Section${post.section}`, `Tag${post.tag}`].map((id, at) => ({
        post_id: post.slug,
        tag_id: id,
        sort_order: at,
      })),
    );
    yield '],"posts_authors":[';
    yield* rows(post => [{ post_id: post.slug, author_id: `Author${post.author}`, sort_order: 0 }]);
    const tags = [...terms(12, 'Section'), ...terms(500, 'Tag')];
    yield `],"tags":${JSON.stringify(tags)},"users":${JSON.stringify(terms(30, 'Author'))},`;
    yield '"settings":[{"key":"locale","value":"en"}]}}]}\n';
  },
};

export function writePosts(path, format, count) {
  const file = openSync(path, 'w');
  for (const piece of writers[format](count)) writeSync(file, piece);
  closeSync(file);
}
