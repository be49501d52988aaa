// Takes a story from its draft to the kill. csharp/Story.cs has the same steps.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { api, inDays, read } from "./client.js";

function ifMatch(response: Response): { "If-Match": string } {
  const tag = response.headers.get("ETag");
  assert(tag, `${response.url} has no ETag.`);
  return { "If-Match": tag };
}

// Begin a draft. Its check finds that it cannot be published without a text.
const created = await read(api.POST("/api/drafts", { body: { article: { headline: "Bridge closes" } } }));
const draft = { path: { id: created.id } };
const early = await read(api.GET("/api/drafts/{id}/check", { params: draft }));
assert(early.checklist.some(({ target, isRequired }) => target === "body" && isRequired));

// Write the text. The same ETag does not serve twice.
const opened = await api.GET("/api/drafts/{id}", { params: draft });
assert.equal(opened.data?.article?.headline, "Bridge closes");
const edit = {
  params: { ...draft, header: ifMatch(opened.response) },
  body: { ...opened.data.article, body: `<p>It closes on Monday. ${randomUUID()}</p>`, topics: ["Traffic"] },
};
const edited = await read(api.PUT("/api/drafts/{id}/article", edit));
assert.deepEqual(edited.article?.topics, ["Traffic"]);
assert.equal((await api.PUT("/api/drafts/{id}/article", edit)).error?.status, 412);

// Comment on it, check it and publish it.
const comment = { id: randomUUID(), text: "Which Monday?", quote: "Monday" };
const discussed = await read(api.POST("/api/drafts/{id}/comments", { params: draft, body: comment }));
assert.deepEqual(discussed.comments?.map(({ text }) => text), [comment.text]);
const { checklist, version } = await read(api.GET("/api/drafts/{id}/check", { params: draft }));
assert.deepEqual(checklist.filter(({ isRequired }) => isRequired), []);
const { articleId } = await read(api.POST("/api/drafts/{id}/publish", { params: draft, body: { version } }));
assert(articleId);
const params = { path: { id: articleId } };
const published = await api.GET("/api/articles/{id}", { params });
assert.deepEqual([published.data?.state, published.data?.article?.headline], ["published", "Bridge closes"]);

// Correct it.
const corrected = await read(
  api.POST("/api/articles/{id}/notes", {
    params: { ...params, header: ifMatch(published.response) },
    body: { kind: "Correction", text: "It is Tuesday." },
  }),
);
assert.deepEqual(corrected.article.notes?.map(({ kind, text }) => [kind, text]), [["Correction", "It is Tuesday."]]);

// Schedule a change. An error names its cause and its field.
const { error } = await api.POST("/api/articles/{id}/plans", { params, body: { urgency: 1, time: inDays(-1) } });
assert.deepEqual([error?.status, error?.code, error?.field], [400, "timePassed", "time"]);
const time = inDays(1);
const { plan } = await read(api.POST("/api/articles/{id}/plans", { params, body: { headline: "Bridge opens", time } }));
const plans = await read(api.GET("/api/articles/{id}/plans", { params }));
assert.deepEqual(
  plans.map((listed) => [listed.id, listed.headline, Date.parse(listed.time)]),
  [[plan, "Bridge opens", Date.parse(time)]],
);

// Kill it.
await read(api.POST("/api/articles/{id}/kill", { params, body: { kind: "Legal", reason: "A court order" } }));
const killed = await read(api.GET("/api/articles/{id}", { params }));
assert.deepEqual([killed.state, killed.kill?.kind], ["killed", "Legal"]);
