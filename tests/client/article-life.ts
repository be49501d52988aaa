// An article's life through a client that is generated from /api/openapi.json. GeneratedClientTests runs it.
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { api, inDays, read } from "./client.js";
import type { components } from "./obj/api.js";

export type EarlierSchemas = Pick<
  components["schemas"],
  "Answer" | "Hit" | "SectionCount" | "BroughtPicture" | "FoundFeed" | "TakenArticle"
>;

// Publish under embargo.
const guid = randomUUID();
const accepted = await read(
  api.POST("/api/articles", {
    params: { header: { "If-None-Match": "*" } },
    body: { guid, headline: "Ferry stops", body: `<p>${guid}</p>`, kind: "Live", urgency: 4, embargo: inDays(1) },
  }),
);
assert("receipts" in accepted);
const path = { id: accepted.id };
const params = { path };
const first = await api.GET("/api/articles/{id}", { params });
assert.equal(first.data?.state, "embargoed");

// Lift the embargo. The same ETag does not serve twice.
const change = {
  params: { path, header: { "If-Match": first.response.headers.get("ETag") ?? "" } },
  body: { headline: "Ferry runs", embargo: null, urgency: null },
};
const changed = await read(api.PATCH("/api/articles/{id}", change));
assert.deepEqual([changed.state, changed.article.urgency], ["published", undefined]);
assert.equal((await api.PATCH("/api/articles/{id}", change)).error?.status, 412);

// Correct it, and read its history.
await read(api.POST("/api/articles/{id}/notes", { params, body: { kind: "Correction", text: "It runs." } }));
const versions = await read(api.GET("/api/articles/{id}/versions", { params: { path, query: { limit: 2 } } }));
assert.deepEqual(versions.map(({ version }): number => version), [1, 2]);
const oldest = await read(api.GET("/api/articles/{id}/versions/{item}", { params: { path: { ...path, item: "1" } } }));
assert.equal(oldest.article.headline, "Ferry stops");
const diff = await read(api.GET("/api/articles/{id}/diff", { params: { path, query: { from: 1, to: 2 } } }));
assert(typeof diff !== "string", "HTML comes only with Accept: text/html.");
assert(diff.text.some(({ kind, text }) => kind === "added" && text.includes("runs")));

// Schedule a change, move it and cancel it.
// @ts-expect-error A plan needs a time.
assert.equal((await api.POST("/api/articles/{id}/plans", { params, body: { urgency: 1 } })).response.status, 400);
const { plan } = await read(api.POST("/api/articles/{id}/plans", { params, body: { kind: null, time: inDays(1) } }));
assert(plan);
const time = inDays(2);
await api.PUT("/api/articles/{id}/plans/{plan}", { params: { path: { ...path, plan }, query: { time } } });
const plans = await read(api.GET("/api/articles/{id}/plans", { params }));
assert.deepEqual(plans.map((listed) => Date.parse(listed.time)), [Date.parse(time)]);
assert((await api.DELETE("/api/articles/{id}/plans/{plan}", { params: { path: { ...path, plan } } })).response.ok);

// Report live.
const post = await read(api.POST("/api/articles/{id}/posts", { params, body: { body: "It has left." } }));
assert.deepEqual((await read(api.GET("/api/articles/{id}/posts", { params }))).posts, [post]);

// Kill and revive it.
await read(api.POST("/api/articles/{id}/kill", { params, body: { kind: "Legal" } }));
const killed = await read(api.GET("/api/articles", { params: { query: { state: "killed", text: guid } } }));
assert.deepEqual(killed.articles.map(({ id }) => id), [path.id]);
await read(api.POST("/api/articles/{id}/revive", { params }));
assert.equal((await read(api.GET("/api/articles/{id}", { params }))).state, "published");
