// The desk's work on the present release: a plan, a chart, a front, a retraction and the help.
import assert from 'node:assert/strict';

/** The steps add the `plan`, the `chartStory` and the `retractedStory` to the rehearsal. */
export function listDeskSteps(rehearsal) {
  const steps = [planStory, publishChart, launchBanner, retract, openHelp];
  return steps.map(createStep => ({ isLasting: true, ...createStep(rehearsal) }));
}

function planStory(rehearsal) {
  const { site, administrator } = rehearsal;
  const headline = 'The regatta at fifty';
  const brief = 'Ask the skippers about the first race.';
  const plannedDay = new Date().toISOString().slice(0, 10);
  return {
    name: 'plan a story',
    async act() {
      const { id } = await site.call('POST /api/drafts', { article: { headline }, plannedDay, brief });
      rehearsal.plan = { id, headline };
    },
    async check() {
      const draft = await site.call(`GET /api/drafts/${rehearsal.plan.id}`);
      assert.deepEqual([draft.plannedDay, draft.brief], [plannedDay, brief]);
      (await administrator.browser.open('/newsroom/calendar')).assertHas(headline);
      (await site.visitor.open('/search?q=regatta')).assertStatus(200).assertLacks(headline, brief);
    },
  };
}

function publishChart(rehearsal) {
  const { site } = rehearsal;
  const rows = '<tr><th>Party<th>Votes<tr><td>Harbour list<td>1204<tr><td>Farmers<td>987';
  const body = `<p>The count is over.</p><table data-chart="bars"><caption>Votes in Lowmere</caption>${rows}</table>`;
  return {
    name: 'publish a chart',
    async act() {
      rehearsal.chartStory = await site.publish({ headline: 'Harbour list wins the council', body });
    },
    check: async () => (await site.visitor.open(rehearsal.chartStory.url)).assertHas('class="table-chart"', '987'),
  };
}

function launchBanner(rehearsal) {
  const { site } = rehearsal;
  const front = '/api/site/fronts/home';
  async function change(request, body) {
    const { version } = await site.call(`GET ${front}`);
    await site.call(request, body, site.key, { 'if-match': `"${version}"` });
  }
  return {
    name: 'lead the home page with a banner',
    async act() {
      await change(`PUT ${front}/draft`, { slots: [{ articleId: rehearsal.chartStory.id, shape: 'Banner' }] });
      await change(`POST ${front}/launches`, {});
    },
    check: async () => (await site.visitor.open('/')).assertHas('front-splash front-banner', 'Harbour list wins'),
  };
}

function retract(rehearsal) {
  const { site } = rehearsal;
  const headline = 'Otters found in the reservoir';
  const note = 'The photograph was taken elsewhere.';
  return {
    name: 'retract',
    async act() {
      const story = await site.publish({ headline, body: '<p>A walker saw three otters.</p>' });
      await site.call(`POST /api/articles/${story.id}/notes`, { kind: 'Retraction', text: note });
      rehearsal.retractedStory = { ...story, note };
    },
    async check() {
      (await site.visitor.open(rehearsal.retractedStory.url)).assertHas(`Retraction: ${headline}`, note);
      for (const path of ['/feed.xml', '/search?q=walker']) (await site.visitor.open(path)).assertHas('Retraction: ');
    },
  };
}

function openHelp({ administrator: { browser } }) {
  return {
    name: 'open the help',
    async check() {
      const calendar = await browser.open('/newsroom/calendar');
      (await browser.open(calendar.findUrl('a', 'href', /^\/newsroom\/help\/./))).assertHas('brief');
      (await browser.open('/newsroom/help?q=restore+a+backup')).assertHas('/newsroom/help/deployment/restore');
      const tutorial = await browser.open('/newsroom/help/get-started/tutorial');
      await browser.download(tutorial.findUrl('img', 'src'), 'image/png');
    },
  };
}
