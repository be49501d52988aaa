using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.Unit.Social.Fakes;

/// <summary>One repository, for the faults that the real server cannot be made to show.</summary>
public sealed class FakeBluesky(Func<DateTimeOffset> clock) : FakeNetwork("Bluesky", clock)
{
    private const string Did = "did:plc:paper";

    private readonly Dictionary<string, DateTimeOffset> sessions = [];
    private readonly Dictionary<string, byte[]> blobs = [];

    protected override bool ChangesPost(Received request) => request.Method == "POST" && request["rkey"] is not null;

    protected override Reply Limit(IHeaderDictionary headers, TimeSpan pause)
    {
        headers["RateLimit-Reset"] = $"{(Now + pause).ToUnixTimeSeconds()}";
        return new(429, new { error = "RateLimitExceeded" });
    }

    protected override Reply Answer(Received request)
    {
        var id = CreateId();
        switch (request.Path.Split('.')[^1])
        {
            case "createSession" when request["password"] != AcceptedToken:
                return new(401, new { error = "AuthenticationRequired", message = "Invalid identifier or password" });
            case "createSession":
                sessions["Bearer " + id] = Now.AddHours(2);
                return new(200, new { accessJwt = id });
            case var _ when sessions[request.Authorization!] < Now:
                return new(400, new { error = "ExpiredToken" });
            case "getSession":
                return new(200, new { did = Did, handle = "paper.test" });
            case "uploadBlob":
                blobs[id] = request.File!;
                return new(200, new { blob = new { id } });
            case "putRecord":
                return Put(request["rkey"]!, request.Fields["record"]!);
            case "deleteRecord":
                Posts.TryRemove(request["rkey"]!, out _);
                return new(200, new { });
            case "listRecords":
                return new(
                    200,
                    new { records = ListBefore(request["cursor"], request["limit"]).Select(Describe).ToList() }
                );
            default:
                return Posts.TryGetValue(request["rkey"]!, out var post)
                    ? new(200, Describe(post))
                    : new(400, new { error = "RecordNotFound" });
        }
    }

    private static object Describe(FakePost post) =>
        new
        {
            uri = $"at://{Did}/app.bsky.feed.post/{post.Id}",
            cid = post.Id,
            value = JsonNode.Parse(post.Record!),
        };

    private Reply Put(string key, JsonNode record)
    {
        var text = (string)record["text"]!;
        var picture = blobs.GetValueOrDefault((string?)record["embed"]?["external"]?["thumb"]?["id"] ?? "");
        if (
            new StringInfo(text).LengthInTextElements > 300
            || Encoding.UTF8.GetByteCount(text) > 3000
            || picture?.Length > 1_000_000
        )
            return new(400, new { error = "InvalidRequest" });
        Posts[key] = new(key, Now, text)
        {
            Picture = picture,
            Record = record.ToJsonString(),
            IsReply = record["reply"] is not null,
        };
        return new(200, Describe(Posts[key]));
    }
}
