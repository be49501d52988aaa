// Pages through every list. GeneratedClientTests fills the lists, and compares the output with the description.
import { api, readVariable } from "./client.js";
import { checkList } from "./paging.js";

const articleId = readVariable("BROADSHEET_ARTICLE");
const draftId = readVariable("BROADSHEET_DRAFT");
const importId = readVariable("BROADSHEET_IMPORT");
const pictureId = readVariable("BROADSHEET_PICTURE");
const sendingId = readVariable("BROADSHEET_SENDING");
const webhookId = readVariable("BROADSHEET_WEBHOOK");
const wireId = readVariable("BROADSHEET_WIRE");
const email = readVariable("BROADSHEET_MEMBER");

await checkList(
  (query, link) => api.GET("/api/articles", { params: { query }, ...link }),
  (page) => page.articles.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/articles/{id}/plans", { params: { path: { id: articleId }, query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/articles/{id}/posts", { params: { path: { id: articleId }, query }, ...link }),
  (page) => page.posts.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/articles/{id}/proposals", { params: { path: { id: wireId }, query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/articles/{id}/versions", { params: { path: { id: articleId }, query }, ...link }),
  (page) => page.map((entry) => entry.version),
);
await checkList(
  (query, link) => api.GET("/api/audit", { params: { query }, ...link }),
  (page) => page.entries.map((entry) => entry.id),
  500,
);
await checkList(
  (query, link) => api.GET("/api/comments", { params: { query }, ...link }),
  (page) => page.items.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/comments/bans", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/comments/messages", { params: { query }, ...link }),
  (page) => page.items.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/drafts", { params: { query }, ...link }),
  (page) => page.drafts.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/drafts/{id}/versions", { params: { path: { id: draftId }, query }, ...link }),
  (page) => page.versions.map((entry) => entry.version),
);
await checkList(
  (query, link) => api.GET("/api/failed", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/imports", { params: { query }, ...link }),
  (page) => page.imports.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/imports/{id}/media", { params: { path: { id: importId }, query }, ...link }),
  (page) => page.files.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/imports/{id}/report", { params: { path: { id: importId }, query }, ...link }),
  (page) => page.notes.map((entry) => `${entry.title ?? ""}: ${entry.text}`),
);
await checkList(
  (query, link) => api.GET("/api/keys", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/media", { params: { query }, ...link }),
  (page) => page.items.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/media/{id}/uses", { params: { path: { id: pictureId }, query }, ...link }),
  (page) => page.articles.map((entry) => entry.articleId),
);
await checkList(
  (query, link) => api.GET("/api/members", { params: { query }, ...link }),
  (page) => page.members.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.POST("/api/members/search", { params: { query }, body: { email }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/mirrors", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.host),
);
await checkList(
  (query, link) => api.GET("/api/people", { params: { query }, ...link }),
  (page) => page.people.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/recordings/conversions/held", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/search", { params: { query: { ...query, q: "harbour" } }, ...link }),
  (page) => page.hits.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/sendings", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/sendings/{id}", { params: { path: { id: sendingId }, query }, ...link }),
  (page) => page.failures.map((entry) => entry.email),
);
await checkList(
  (query, link) => api.GET("/api/site/authors", { params: { query }, ...link }),
  (page) => page.items.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/site/fronts", { params: { query }, ...link }),
  (page) => page.fronts.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/site/languages", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.language),
);
await checkList(
  (query, link) => api.GET("/api/site/pages", { params: { query }, ...link }),
  (page) => page.pages.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/site/redirects", { params: { query }, ...link }),
  (page) => page.redirects.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/site/sections", { params: { query }, ...link }),
  (page) => page.items.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/site/settings/versions", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.version),
);
await checkList(
  (query, link) => api.GET("/api/site/sponsors", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.sponsor.id),
);
await checkList(
  (query, link) => api.GET("/api/site/themes", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/site/topics", { params: { query }, ...link }),
  (page) => page.items.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/social/accounts", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/social/articles/{id}", { params: { path: { id: articleId }, query }, ...link }),
  (page) => page.map((entry) => entry.account),
);
await checkList(
  (query, link) => api.GET("/api/sources", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/status/processes", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.process),
);
await checkList(
  (query, link) => api.GET("/api/subscribers", { params: { query }, ...link }),
  (page) => page.subscribers.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/webhooks", { params: { query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
await checkList(
  (query, link) => api.GET("/api/webhooks/{id}/messages", { params: { path: { id: webhookId }, query }, ...link }),
  (page) => page.map((entry) => entry.id),
);
